/** The event at which a violation became inevitable, as plain JSON. `bisect --json` prints it. */
import type { Interval } from '../../base/statistics.ts';
import type { Violation } from '../../facts/checker.ts';
import type { Tally } from './tally.ts';

/** `low` and `high` are the limits of the 95 % confidence interval of `probability`. */
export interface BisectPoint extends Tally, Interval {
  readonly virtualMs: number;
  /** The probability of the violation: `shown` divided by `runs`. */
  readonly probability: number;
  /** A description of what happened at this event. */
  readonly text: string;
}

export interface BisectJump {
  readonly event: number;
  readonly virtualMs: number;
  /**
   * The last measured event before the rise. If the jump is located exactly, this is the event directly
   * before `event`.
   */
  readonly afterEvent: number;
  readonly from: number;
  readonly to: number;
  /** A description of what happened at this event, or between the two events. */
  readonly text: string;
}

export interface BisectResult {
  readonly system: string;
  readonly mutant: string | null;
  /** The violation that was bisected, or null if the run has none. */
  readonly violation: Violation | null;
  /** The number of continuations of each point. */
  readonly runs: number;
  /** Sorted by event. */
  readonly points: readonly BisectPoint[];
  /** The largest rise of the probability, or null if no rise is statistically significant. */
  readonly jump: BisectJump | null;
  /** The first point from which every continuation showed the violation, at this and all later points. */
  readonly inevitableFrom: { readonly event: number; readonly virtualMs: number } | null;
  readonly interrupted: boolean;
}
