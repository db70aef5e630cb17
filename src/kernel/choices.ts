/**
 * Makes the random decisions of a run (`decisions/`). Nothing else in the world is random. Each link, disk
 * and client, and the timers of each node, have an object that decides for them, which is made once.
 *
 * A decision has a stable name, such as `net/1>2/appendEntries/57/delay`. It consumes the same draws whatever
 * its value is and whatever faults there are; a value from a table consumes the draw that it replaces.
 */
import type { CombinedDecision, Decision } from './decisions/decision.ts';
import type { Json, Ppm } from './plan-parts.ts';

export interface Choices {
  /** Whether decisions are recorded or taken from a table, so that they need their ordinals. */
  readonly named: boolean;
  /** Whether timers with a random delay expire only after `wakeUp`. */
  readonly isStill: boolean;
  /** Decides for a subject, such as `net/1>2`, `disk/1`, `timer/1` or `client/1`. */
  of(subject: string): Chooser;
  /** Draws all later decisions from this seed, even if they were idle or in a table. */
  reseed(seed: string): void;
  /**
   * Lets timers fire again in a world that is still. Returns whether it was: then running timers must be set
   * again.
   */
  wakeUp(): boolean;
  /** A 32-bit hash of all draws so far. */
  drawn(): number;
}

export interface Chooser {
  /**
   * `ordinal` counts from 1 among the decisions of one name, or is 0 if choices are not `named`. `kind` is
   * the name of the timer that the decision is about, or the type of the message. The type is empty
   * unless messages are named.
   */
  decide<Input, Value extends Json>(
    decision: Decision<Input, Value> | CombinedDecision<Input, Value>,
    ordinal: number,
    input: Input,
    kind?: string,
  ): Value;
}

/** What a workload makes an operation from. */
export interface Draw {
  /** A uniform integer in [0, limit). */
  below(limit: number): number;
  /** True with this chance. */
  chance(ppm: Ppm): boolean;
}
