/**
 * A version of the simulator that is being measured. It runs in its own process, because two versions in one
 * process slow each other down.
 */
import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import type { Answers } from './answers.ts';

export type Job =
  /** Lists the mutants of Raft. */
  | { readonly type: 'mutants' }
  /** Runs seeds until one shows the damage of this mutant. */
  | { readonly type: 'search'; readonly mutant: string; readonly from: number; readonly seeds: number }
  /** Runs seeds of the default profile, with the plans of this version or of the older one. */
  | { readonly type: 'run'; readonly from: number; readonly seeds: number; readonly plans: Plans }
  /** Runs seeds of the default profile with five nodes, and records the answers of the checkers. */
  | { readonly type: 'checked'; readonly from: number; readonly seeds: number }
  /** Runs these seeds again without checkers. */
  | { readonly type: 'bare'; readonly from: number; readonly answers: readonly Answers[] };

export type Plans = 'own' | 'older';

export interface Measured {
  readonly mutants?: readonly string[];
  readonly answers?: readonly Answers[];
  readonly events: number;
  /** The processor time of a search, and the elapsed time of other jobs. */
  readonly seconds: number;
  readonly isFound: boolean;
}

/**
 * How many events a process runs before it is measured, so that its code is compiled. With 2 million, V8's compiler
 * still takes a fifth of the measured time.
 */
export const WARM_UP_EVENTS = 6_000_000;
const WARM_UP_STEP = 50;

export class MeasuredVersion {
  private readonly child: ChildProcess;

  /** `folder` contains the compiled version, and `older` the older one of the two that are compared. */
  constructor(folder: string, older: string) {
    const file = fileURLToPath(new URL('./version.js', import.meta.url));
    this.child = fork(file, [folder, older], { execArgv: ['--max-semi-space-size=128'] });
    this.child.once('exit', (code) => {
      if (code !== 0) process.exit(1);
    });
  }

  async warmUp(plans: Plans = 'own'): Promise<void> {
    for (let events = 0, from = 1_000_000; events < WARM_UP_EVENTS; from += WARM_UP_STEP) {
      events += (await this.do({ type: 'run', from, seeds: WARM_UP_STEP, plans })).events;
    }
  }

  async do(job: Job): Promise<Measured> {
    this.child.send(job);
    const [measured] = (await once(this.child, 'message')) as [Measured];
    return measured;
  }

  stop(): void {
    this.child.disconnect();
  }
}

export function median(values: readonly number[]): number {
  const sorted = [...values].sort((one, other) => one - other);
  return ((sorted[(sorted.length - 1) >> 1] ?? NaN) + (sorted[sorted.length >> 1] ?? NaN)) / 2;
}

/** Of two values in the middle, it returns the lower one, so the result is always one of the values. */
export function lowerMedian(values: readonly number[]): number {
  return [...values].sort((one, other) => one - other)[(values.length - 1) >> 1] ?? NaN;
}

export function geometricMean(values: readonly number[]): number {
  return Math.exp(values.reduce((sum, value) => sum + Math.log(value), 0) / values.length);
}
