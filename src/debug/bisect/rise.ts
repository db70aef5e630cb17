/**
 * Finds the event at which the probability of a violation jumps, and the event from which the violation is
 * inevitable. Works only on counts and runs nothing.
 */
import { hasRisen, probabilityOf, type Tally } from './tally.ts';

/**
 * A rise of the probability between two measured events. If they are adjacent, `until` is the event that
 * caused it.
 */
export interface Rise {
  readonly after: Tally;
  readonly until: Tally;
}

/**
 * Returns the largest significant rise between neighbouring points, or null if there is none. Of equal rises,
 * it returns the first. `tallies` must be sorted by event.
 */
export function steepest(tallies: readonly Tally[]): Rise | null {
  let best: Rise | null = null;
  for (const [i, until] of tallies.entries()) {
    const after = tallies[i - 1];
    if (after === undefined || !hasRisen(after, until)) continue;
    if (best === null || heightOf({ after, until }) > heightOf(best)) best = { after, until };
  }
  return best;
}

/**
 * Returns the largest significant rise between neighbouring points. If there is none because the probability
 * rises slowly, returns the shortest interval over which the rise is significant.
 */
export function jumpOf(tallies: readonly Tally[]): Rise | null {
  const steep = steepest(tallies);
  if (steep !== null) return steep;
  let best: Rise | null = null;
  for (const [i, until] of tallies.entries()) {
    for (const after of tallies.slice(0, i)) {
      const rise = { after, until };
      if (hasRisen(after, until) && (best === null || isShorter(rise, best))) best = rise;
    }
  }
  return best;
}

/**
 * Returns the first event after which every continuation showed the violation, at this and all later points.
 * Returns null if there is none.
 */
export function inevitableFrom(tallies: readonly Tally[]): Tally | null {
  const doubtful = tallies.findLastIndex(({ shown, runs }) => shown < runs || runs === 0);
  return tallies[doubtful + 1] ?? null;
}

function heightOf({ after, until }: Rise): number {
  return probabilityOf(until) - probabilityOf(after);
}

function isShorter(one: Rise, other: Rise): boolean {
  const lengths = lengthOf(one) - lengthOf(other);
  return lengths < 0 || (lengths === 0 && heightOf(one) > heightOf(other));
}

export function lengthOf({ after, until }: Rise): number {
  return until.event - after.event;
}
