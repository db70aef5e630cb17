/**
 * Tests which of several cases show a certain violation. Contains the task for worker threads, and
 * distributes cases among them. This file imports only the packages that a run needs.
 */
import { at } from '../../base/assert.ts';
import { type Aim, violationIn } from '../../debug/shrink/aim.ts';
import type { Proposal, Shown } from '../../debug/shrink/conversation.ts';
import { reasonOf } from '../../io/exit.ts';
import type { SystemSource } from '../../loading/systems.ts';
import type { Case } from '../../run/cases/case-type.ts';
import type { System } from '../../system-interface/system.ts';
import type { BatchSize } from './batch-size.ts';
import type { WorkerPool } from './pool.ts';
import { runItems, type TaskKind, type TaskResult } from './task.ts';

export interface CasesTask {
  readonly source: SystemSource;
  readonly aim: Aim;
  /** Whether the task ends with the first case that shows the violation. */
  readonly untilShown?: boolean;
  readonly cases: readonly Case[];
}

/** `shown`: the violation occurred. `broken`: the case could not be run. */
export type CaseTrial =
  | { readonly type: 'shown'; readonly seen: Omit<Shown, 'index'> }
  | { readonly type: 'absent' }
  | { readonly type: 'broken'; readonly reason: string };

export const CASES: TaskKind<CasesTask, CaseTrial> = {
  name: 'workOnCases',
  size: ({ cases }) => cases.length,
  part: (task, from, end) => ({ ...task, cases: task.cases.slice(from, end) }),
  broken: (_task, _item, reason) => ({ type: 'broken', reason }),
  ends: ({ untilShown }, { type }) => untilShown === true && type === 'shown',
  words: () => 'a batch of cases',
};

export function runCases(task: CasesTask, system: System): TaskResult<CaseTrial> {
  return runItems(CASES, task, (item) => tryCase(at(task.cases, item), task.aim, system));
}

function tryCase(testCase: Case, aim: Aim, system: System): CaseTrial {
  try {
    const seen = violationIn(testCase, system, aim);
    return seen === null ? { type: 'absent' } : { type: 'shown', seen };
  } catch (error) {
    return { type: 'broken', reason: `the run could not be set up: ${reasonOf(error)}` };
  }
}

/** What the proposed cases are tested for. */
export interface Search {
  readonly source: SystemSource;
  readonly aim: Aim;
  readonly size: BatchSize;
}

/**
 * Returns the first of the proposed cases that shows the violation, or null if none does. The result does not
 * depend on the number of workers: cases before a hit are still tried, and hits after it are discarded.
 * Returns 'stopped' if `stop` returned true or `hurry` was called before the result was certain.
 */
export async function firstShown(
  pool: WorkerPool<CasesTask, CaseTrial>,
  proposal: Proposal,
  { source, aim, size }: Search,
  stop: () => boolean,
): Promise<Shown | null | 'stopped'> {
  const seen: Shown[] = [];
  let next = 0;
  let known = 0;
  const isWorthIt = (index: number): boolean => index < proposal.count && seen.every((shown) => index < shown.index);
  const workOn = async (): Promise<void> => {
    while (isWorthIt(next) && !stop()) {
      const from = next;
      const end = Math.min(proposal.count, from + size.next(Math.ceil((proposal.count - from) / (2 * pool.jobs))));
      next = end;
      const made = casesOf(proposal, from, end);
      const done = await pool.run({ source, aim, untilShown: true, cases: made.map(({ testCase }) => testCase) });
      if (done.results.length > 0) size.learn(done);
      if (done.results.length > 0 || made.length === 0) known += end - from;
      done.results.forEach((trial, i) => {
        const index = made[i]?.index;
        if (trial.type === 'shown' && index !== undefined) seen.push({ index, ...trial.seen });
      });
    }
  };
  await Promise.all(Array.from({ length: pool.jobs }, workOn));
  if (seen.length === 0) return known < proposal.count ? 'stopped' : null;
  return seen.reduce((lowest, shown) => (shown.index < lowest.index ? shown : lowest));
}

/** Creates the proposed cases with these numbers. Some numbers have no case. */
function casesOf(
  { make }: Proposal,
  from: number,
  end: number,
): readonly { readonly index: number; readonly testCase: Case }[] {
  return Array.from({ length: end - from }, (_, i) => from + i).flatMap((index) => {
    const testCase = make(index);
    return testCase === null ? [] : [{ index, testCase }];
  });
}
