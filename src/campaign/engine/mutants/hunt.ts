/**
 * Runs many searches in parallel, starting with the longest, and saves each one as soon as it is finished.
 */
import { join } from 'node:path';
import { printable } from '../../../base/printable.ts';
import { WhitewaterError, failure, reasonOf } from '../../../io/exit.ts';
import type { Messages } from '../../../io/messages.ts';
import { type ProgressState, spanText } from '../../../io/progress.ts';
import { trapped } from '../../../io/trap.ts';
import type { SystemSource } from '../../../loading/systems.ts';
import type { System } from '../../../system-interface/system.ts';
import { runSeed, type SeedPool } from '../../workers/batch.ts';
import { search, seedSpec } from './search.ts';
import { keyOf, openSearchLog, type SearchEnd, type SearchLog, type SearchTask } from './search-log.ts';

export interface HuntRequest {
  readonly out: string;
  readonly resume: boolean;
  readonly jobs: number;
}

/** The finished searches by the key of their task, including those of an earlier run. */
export type Hunted = ReadonlyMap<string, SearchEnd>;

export interface Hunt {
  /** Some searches are missing until `run` has ended, and afterwards if it was stopped. */
  readonly ends: Hunted;
  /** The number of workers that the remaining searches can use. 0: all searches are finished. */
  readonly jobs: number;
  readonly progress: () => ProgressState;
  readonly run: (pool: SeedPool, isStopped: () => boolean) => Promise<void>;
}

/** Opens the log of searches, and prepares those that are not finished yet. */
export function prepareHunt(
  tasks: readonly SearchTask[],
  source: SystemSource,
  system: System,
  request: HuntRequest,
  messages: Messages,
): Hunt {
  const log = openLog(request);
  const ends = new Map<string, SearchEnd>();
  for (const task of tasks) {
    const end = log.known.get(keyOf(task));
    if (end !== undefined && stillHolds(task, end, source, system)) ends.set(keyOf(task), end);
  }
  if (request.resume) messages.note(`${ends.size} of ${tasks.length} searches were already finished`);
  const waiting = tasks.filter((task) => !ends.has(keyOf(task)));
  waiting.sort((one, other) => other.seeds - one.seeds);
  const seedsBefore = seedsOf(ends);
  const startMs = performance.now();
  const progress = (): ProgressState => {
    const seeds = seedsOf(ends);
    const seconds = (performance.now() - startMs) / 1000;
    const rate = Math.round((seeds - seedsBefore) / Math.max(seconds, 0.001));
    const text = `${ends.size} of ${tasks.length} searches | ${seeds} seeds, ${rate}/s | ${spanText(seconds)}`;
    return { part: ends.size / tasks.length, text };
  };
  const jobs = Math.min(request.jobs, waiting.length);
  const run = async (pool: SeedPool, isStopped: () => boolean): Promise<void> => {
    const huntOn = async (): Promise<void> => {
      for (let task = waiting.shift(); task !== undefined && !isStopped(); task = waiting.shift()) {
        const end = await search(task, source, pool, isStopped, messages.warn);
        if (end === undefined) return;
        ends.set(keyOf(task), end);
        log.add(task, end);
      }
    };
    await Promise.all(Array.from({ length: jobs }, huntOn));
  };
  return { ends, jobs, progress, run };
}

export function seedsOf(ends: Hunted): number {
  return [...ends.values()].reduce((sum, { seeds }) => sum + seeds, 0);
}

function openLog({ out, resume }: HuntRequest): SearchLog {
  try {
    return openSearchLog(join(out, 'mutants-searches.jsonl'), resume);
  } catch (error) {
    if (error instanceof WhitewaterError) throw error;
    throw failure(`--out ${printable(out)}: cannot save finished searches there (${printable(reasonOf(error))})`);
  }
}

/** Whether the last run of a finished search still has the same result. */
function stillHolds(task: SearchTask, { last }: SearchEnd, source: SystemSource, system: System): boolean {
  if (last === null) return false;
  const again = { spec: seedSpec(task, source), from: last.seed, count: 1 };
  const result = trapped(() => runSeed(again, last.seed, system));
  return result.type === 'ran' && result.outcome.digest === last.digest;
}
