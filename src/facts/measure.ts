/**
 * A number that is measured in each run. A campaign shows its distribution over all runs.
 */
import type { Moment } from '../kernel/observer.ts';
import type { Facts } from './facts.ts';
import type { Ghosts } from './ghosts.ts';

export interface Measure {
  /** For people, in lower case, such as `time without a leader`. */
  readonly name: string;
  /** Virtual microseconds, or a plain count. */
  readonly unit: 'us' | 'times';
  /** A whole number, at least 0. */
  readonly value: number;
}

/** Measures one run from its facts. */
export interface Gauge extends Partial<Facts> {
  /** For the message that reports an error in this gauge. */
  readonly name: string;
  /** The current values. Every run has the same measures in the same order. */
  measures(): readonly Measure[];
}

export type GaugeClass = new (moment: Moment, ghosts: Ghosts) => Gauge;
