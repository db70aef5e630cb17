/**
 * The task that worker threads execute in a campaign: a batch of seeds. This file imports only the packages
 * that a run needs.
 */
import { assert, at } from '../../base/assert.ts';
import type { CheckerClass } from '../../facts/checker.ts';
import { reaches } from '../../facts/severity.ts';
import { reasonOf } from '../../io/exit.ts';
import type { Plan } from '../../kernel/plan.ts';
import type { SystemSource } from '../../loading/systems.ts';
import type { Case, StopAt } from '../../run/cases/case-type.ts';
import { findProfile } from '../../run/plans/profile.ts';
import { caseOf, drawCase, type SwarmOptions } from '../../run/plans/swarm.ts';
import { run } from '../../run/run.ts';
import { EndlessLoop } from '../../run/time-limit.ts';
import type { System } from '../../system-interface/system.ts';
import { Covered } from '../results/covered.ts';
import type { SeedResult } from '../results/fold.ts';
import { Measured } from '../results/measured.ts';
import { reportedViolation } from '../results/reported.ts';
import { type Pool, runItems, type TaskKind, type TaskResult } from './task.ts';

/** The settings that all seeds of a batch have in common. */
export interface SeedSpec {
  readonly source: SystemSource;
  readonly profile: string;
  readonly swarm: SwarmOptions;
  readonly stopAt: StopAt;
  /** Whether the results include the measures of each run, and the situations that it reached (its coverage). */
  readonly measures?: boolean;
  /** Signatures of known bugs. They do not end a search. */
  readonly known?: ReadonlySet<string>;
}

export interface BatchTask {
  readonly spec: SeedSpec;
  readonly from: number;
  readonly count: number;
  /** Plans to run instead of those of the seeds. The seeds are then only the numbers of these plans. */
  readonly plans?: readonly Plan[];
  /** The batch ends after the first violation of this class or a more severe one, or after any violation. */
  readonly until?: CheckerClass | 'any';
}

/** The results in the order of the seeds. There are fewer than requested if `until` ended the batch. */
export type BatchResult = TaskResult<SeedResult>;

/** A pool of workers that execute such batches. */
export type SeedPool = Pool<BatchTask, SeedResult>;

export const SEEDS: TaskKind<BatchTask, SeedResult> = {
  name: 'workOnSeeds',
  size: ({ count }) => count,
  part: ({ plans, ...task }, from, end) => ({
    ...task,
    from: task.from + from,
    count: end - from,
    ...(plans === undefined ? {} : { plans: plans.slice(from, end) }),
  }),
  broken: ({ from }, item, reason) => ({ type: 'broken', seed: from + item, reason }),
  ends: ({ until, spec }, result) =>
    (until !== undefined && meets(result, until, spec.known)) || isEndless(result, spec.known),
  words: ({ from, count }) => `seeds ${from} to ${from + count - 1}`,
};

/**
 * Whether the code of the system did not return in this run. Such runs take so long that the search ends, unless the
 * bug is known.
 */
export function isEndless(result: SeedResult, known = NONE): boolean {
  return (
    result.type === 'ran' &&
    result.outcome.violations.some(({ signature }) => signature.includes(EndlessLoop.name) && !known.has(signature))
  );
}

/** `record` replaces the usual run for systems whose runs can't be repeated. */
export function runBatch(task: BatchTask, system: System, record?: RecordSeed): BatchResult {
  return runItems(SEEDS, task, (item) => runSeed(task, task.from + item, system, record));
}

export type RecordSeed = (
  testCase: Case,
  system: System,
) => Pick<SeedResult & { readonly type: 'ran' }, 'outcome' | 'recording'>;

/**
 * Runs one seed. If the system throws during the run, the outcome contains a violation. Any other error is a
 * failure of this program; it affects only this seed.
 */
export function runSeed(task: BatchTask, seed: number, system: System, record?: RecordSeed): SeedResult {
  try {
    const testCase = caseOfSeed(task, seed, system);
    if (record !== undefined) return { type: 'ran', seed, ...record(testCase, system) };
    if (task.spec.measures !== true) return { type: 'ran', seed, outcome: run(testCase, system) };
    const [covered, measured] = [new Covered(system), new Measured()];
    const outcome = run(testCase, system, [covered.watch, measured.watch]);
    return { type: 'ran', seed, outcome, ...covered.result(), measured: measured.result() };
  } catch (error) {
    return { type: 'broken', seed, reason: `the run could not be set up: ${reasonOf(error)}` };
  }
}

function caseOfSeed({ spec, plans, from }: BatchTask, seed: number, system: System): Case {
  if (plans !== undefined) return caseOf(at(plans, seed - from), spec.stopAt);
  const profile = findProfile(system, spec.profile);
  assert(profile !== undefined, 'no such profile', spec.profile);
  return drawCase(system, profile, seed, spec.stopAt, spec.swarm);
}

const NONE: ReadonlySet<string> = new Set();

/** Whether this result has a new violation of the class `until` or a more severe one, which ends a search. */
export function meets(result: SeedResult, until: CheckerClass | 'any', known = NONE): boolean {
  if (result.type === 'broken') return false;
  const violation = reportedViolation(result.outcome.violations, known, until === 'any' ? 'end' : until);
  return violation !== undefined && !known.has(violation.signature) && (until === 'any' || reaches([violation], until));
}
