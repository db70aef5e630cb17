/**
 * The confidence interval of a measured probability: Wilson's score interval at 95 %. It is also valid for
 * few runs, and if none or all of them show the violation.
 */

/** The number of continuations after an event that showed the violation. */
export interface Tally {
  /** The run is the same up to and including this event. 0 means that the whole run was drawn again. */
  readonly event: number;
  readonly shown: number;
  readonly runs: number;
}

export interface Interval {
  readonly low: number;
  readonly high: number;
}

/** The quantile of the normal distribution that leaves 2.5 % on each side. */
const Z = 1.959964;

export function probabilityOf({ shown, runs }: Tally): number {
  return runs === 0 ? 0 : shown / runs;
}

/** Returns the confidence interval of a probability. Without any runs, it is from 0 to 1. */
export function wilson(shown: number, runs: number): Interval {
  if (runs === 0) return { low: 0, high: 1 };
  const share = shown / runs;
  const square = Z * Z;
  const centre = share + square / (2 * runs);
  const reach = Z * Math.sqrt((share * (1 - share)) / runs + square / (4 * runs * runs));
  const scale = 1 + square / runs;
  return { low: shown === 0 ? 0 : (centre - reach) / scale, high: shown === runs ? 1 : (centre + reach) / scale };
}

/** Whether the probability has risen significantly between the two events: their intervals do not overlap. */
export function hasRisen(before: Tally, after: Tally): boolean {
  return wilson(before.shown, before.runs).high < wilson(after.shown, after.runs).low;
}
