/**
 * The task that worker threads execute in an experiment: a list of trials. This file imports only the
 * packages that a trial needs.
 */
import { at } from '../../base/assert.ts';
import { runTrial, type Sample, type Trial } from '../../experiments/trial.ts';
import { reasonOf } from '../../io/exit.ts';
import { runItems, type TaskKind, type TaskResult } from './task.ts';

export interface TrialsTask {
  readonly trials: readonly Trial[];
}

export type TrialEnd =
  { readonly type: 'ran'; readonly sample: Sample } | { readonly type: 'broken'; readonly reason: string };

export const TRIALS: TaskKind<TrialsTask, TrialEnd> = {
  name: 'workOnTrials',
  size: ({ trials }) => trials.length,
  part: ({ trials }, from, end) => ({ trials: trials.slice(from, end) }),
  broken: (_task, _item, reason) => ({ type: 'broken', reason }),
  ends: () => false,
  words: ({ trials }) => `${trials.length} trials`,
};

export function runTrials(task: TrialsTask): TaskResult<TrialEnd> {
  return runItems(TRIALS, task, (item) => tryTrial(at(task.trials, item)));
}

function tryTrial(trial: Trial): TrialEnd {
  try {
    return { type: 'ran', sample: runTrial(trial) };
  } catch (error) {
    return { type: 'broken', reason: reasonOf(error) };
  }
}
