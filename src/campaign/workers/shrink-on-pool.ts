/**
 * Runs a shrinker on a pool of workers. The result does not depend on their number, unless a time limit ends
 * the search.
 */
import { sizeOf } from '../../debug/shrink/measure.ts';
import { Shrinker } from '../../debug/shrink/shrinker.ts';
import type { ProgressState } from '../../io/progress.ts';
import { trapped } from '../../io/trap.ts';
import type { SystemSource } from '../../loading/systems.ts';
import type { ViolatingRun } from '../../run/target.ts';
import type { System } from '../../system-interface/system.ts';
import { BatchSize } from './batch-size.ts';
import { type CasesTask, type CaseTrial, firstShown } from './case-trials.ts';
import type { WorkerPool } from './pool.ts';

/**
 * The target duration of a batch. It is short, because many proposals are accepted, and the remaining
 * attempts of the batch are then wasted.
 */
const BATCH_MS = 25;

export type Shrinking = ReturnType<typeof shrinkingOf>;

/** Prepares to shrink a case. The workers load the system from `source`. */
export function shrinkingOf(found: ViolatingRun, system: System, source: SystemSource, mostAttempts: number) {
  const shrinker = new Shrinker(found, system);
  /** Whether nothing more can be removed, or the attempts are used up. */
  const isOver = (): boolean => shrinker.proposal === null || shrinker.attempts >= mostAttempts;
  /** Runs until it is over, or `stop` returns true. `stop` is called before each batch. */
  const run = async (pool: WorkerPool<CasesTask, CaseTrial>, stop: () => boolean): Promise<void> => {
    const search = { source, aim: shrinker.aim, size: new BatchSize(BATCH_MS) };
    while (shrinker.proposal !== null && !isOver()) {
      const shown = await firstShown(pool, shrinker.proposal, search, stop);
      if (shown === 'stopped') return;
      trapped(() => {
        shrinker.answer(shown);
      });
    }
  };
  const progress = (): ProgressState => {
    const { best, attempts, proposal } = shrinker;
    const { faults, operations, decisions, nodes } = sizeOf(best.testCase);
    const left = `${faults} faults, ${operations} operations, ${decisions} decisions, ${nodes} nodes`;
    return { part: attempts / mostAttempts, text: `${left} | ${attempts} attempts | ${proposal?.pass ?? 'done'}` };
  };
  return { source, shrinker, isOver, run, progress };
}
