/** The consistency levels, and the result of judging a history. */
import type { Operation } from './history.ts';

export const LEVELS = [
  'linearizable',
  'sequential',
  'session',
  'monotonic-reads',
  'monotonic-writes',
  'read-your-writes',
  'writes-follow-reads',
  'eventual',
] as const;
export type Level = (typeof LEVELS)[number];

export interface Judgement<Input = unknown, Output = unknown> {
  readonly verdict: 'ok' | 'violation' | 'unknown';
  /** The bound that was reached, or null if the verdict is not `unknown`. */
  readonly unknown: string | null;
  /** Null unless the verdict is `violation`. */
  readonly counterexample: Counterexample<Input, Output> | null;
  /** The number of steps of the model that were tried. */
  readonly steps: number;
}

/**
 * Operations that have no valid order, even if the results of all others are treated as unknown: a write may
 * have taken effect or not, and a read may have returned anything. At levels that ignore real time, the write
 * may take effect at any time after its call.
 */
export interface Counterexample<Input = unknown, Output = unknown> {
  /**
   * The key of the operations. Null if the model has only one key, or if the level covers all keys together.
   */
  readonly key: string | number | null;
  /**
   * In the order of their calls. If clients may read old values, this includes operations on other keys that
   * restrict what they may read.
   */
  readonly operations: readonly Operation<Input, Output>[];
  /**
   * Whether no operation can be removed from the counterexample. False if a bound was reached before this was
   * known.
   */
  readonly isMinimal: boolean;
}
