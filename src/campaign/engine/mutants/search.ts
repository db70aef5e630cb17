/**
 * Searches for violations in a range of seeds. Each search runs its batches one after the other, so its
 * result does not depend on the number of parallel searches.
 */
import { printable } from '../../../base/printable.ts';
import type { Violation } from '../../../facts/checker.ts';
import { swarmOptions } from '../../../loading/run-options.ts';
import type { SystemSource } from '../../../loading/systems.ts';
import { firstOf, type Kill } from '../../mutants/kills.ts';
import type { SeedResult } from '../../results/fold.ts';
import { meets, type SeedPool, type SeedSpec } from '../../workers/batch.ts';
import { BatchSize } from '../../workers/batch-size.ts';
import type { SearchEnd, SearchTask } from './search-log.ts';

export function seedSpec(task: SearchTask, source: SystemSource): SeedSpec {
  const { id, profile, nodes, stopAt } = task;
  return { source, profile, stopAt, swarm: swarmOptions(id, nodes ?? undefined) };
}

/** Returns undefined if the user interrupted the search. */
export async function search(
  task: SearchTask,
  source: SystemSource,
  pool: SeedPool,
  isStopped: () => boolean,
  warn: (message: string) => void,
): Promise<SearchEnd | undefined> {
  const spec = seedSpec(task, source);
  const size = new BatchSize();
  let isOver = false;
  let end: SearchEnd = {
    trial: { rule: null, outcome: null, client: null },
    first: null,
    seeds: 0,
    events: 0,
    shown: 0,
    tookEffect: null,
    seconds: 0,
    last: null,
  };
  while (end.seeds < task.seeds && !isOver) {
    if (isStopped()) return undefined;
    const count = size.next(task.seeds - end.seeds);
    const batch = await pool.run({ spec, from: task.from + end.seeds, count, until: task.until });
    size.learn(batch);
    for (const result of batch.results) {
      if (result.type === 'broken') warn(`seed ${result.seed}: ${printable(result.reason)}`);
      end = withResult(end, result, task.goal);
      isOver = meets(result, task.until);
    }
    end = { ...end, seconds: (end.seconds ?? 0) + batch.wallMs / 1000 };
  }
  return end;
}

/** Adds the result of the next seed. */
function withResult(end: SearchEnd, result: SeedResult, goal: string | null): SearchEnd {
  const seeds = end.seeds + 1;
  if (result.type === 'broken') return { ...end, seeds };
  const {
    seed,
    outcome: { violations, goals, tookEffect, digest, events: ran },
  } = result;
  const events = end.events + ran;
  const { rule, outcome, client } = end.trial;
  const kill = (violation: Violation | undefined): Kill | null =>
    violation === undefined ? null : { seeds, events, seed, by: violation.checker };
  return {
    trial: {
      rule: rule ?? kill(firstOf(violations, 'rule')),
      outcome: outcome ?? kill(firstOf(violations, 'outcome')),
      client: client ?? kill(firstOf(violations, 'client')),
    },
    first: end.first ?? kill(violations[0]),
    seeds,
    events,
    shown: end.shown + (goal === null ? 0 : (goals[goal] ?? 0)),
    tookEffect: tookEffect === undefined ? end.tookEffect : (end.tookEffect ?? 0) + tookEffect,
    seconds: end.seconds,
    last: { seed, digest },
  };
}
