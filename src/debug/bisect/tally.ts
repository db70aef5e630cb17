/** Counts how often a violation follows an event, and decides whether its probability has risen. */
import { wilson } from '../../base/statistics.ts';

/** The number of continuations after an event that showed the violation. */
export interface Tally {
  /** The run is the same up to and including this event. 0 means that the whole run was drawn again. */
  readonly event: number;
  readonly shown: number;
  readonly runs: number;
}

export function probabilityOf({ shown, runs }: Tally): number {
  return runs === 0 ? 0 : shown / runs;
}

/** Whether the probability has risen significantly between the two events: their intervals do not overlap. */
export function hasRisen(before: Tally, after: Tally): boolean {
  return wilson(before.shown, before.runs).high < wilson(after.shown, after.runs).low;
}
