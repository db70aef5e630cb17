/**
 * Chooses the events after which a bisection counts continuations. It begins with a coarse grid over the run.
 * Then it repeatedly halves the interval in which the probability of the violation rises most, until this
 * interval is a single event or all points are used. The caller runs the continuations.
 */
import { assert } from '../../base/assert.ts';
import { lengthOf, steepest } from './rise.ts';
import type { Tally } from './tally.ts';

/** The grid gets this many tenths of all points, but at least `LEAST_GRID` points if there are so many. */
const GRID_TENTHS = 4;
const LEAST_GRID = 5;

export class BisectPlan {
  /** The maximum number of events that it proposes. */
  readonly most: number;
  private readonly grid: readonly number[];
  /** Sorted by event. */
  tallies: readonly Tally[] = [];

  /**
   * The events range from 0, before the first event, to `last`, at which the violation is reported. `points`
   * must be at least 2.
   */
  constructor(last: number, points: number) {
    assert(points >= 2, 'a jump has two ends', points);
    this.most = Math.min(points, last + 1);
    const coarse = Math.max(LEAST_GRID, Math.ceil((points * GRID_TENTHS) / 10));
    this.grid = gridOf(last, this.most === last + 1 ? this.most : Math.min(coarse, points));
  }

  /** Returns the next event after which to count continuations, or null if the bisection is complete. */
  next(): number | null {
    const ofGrid = this.grid[this.tallies.length];
    if (ofGrid !== undefined) return ofGrid;
    if (this.tallies.length >= this.most) return null;
    const rise = steepest(this.tallies);
    if (rise === null || lengthOf(rise) <= 1) return null;
    return rise.after.event + Math.floor(lengthOf(rise) / 2);
  }

  learn(tally: Tally): void {
    assert(tally.event === this.next(), 'this was not asked for', tally.event);
    this.tallies = [...this.tallies, tally].sort((one, other) => one.event - other.event);
  }
}

/**
 * Returns events at equal distances over the run. The two ends come first, so that a bisection that is
 * interrupted early has measured both.
 */
function gridOf(last: number, points: number): readonly number[] {
  if (last === 0) return [0];
  const inner = Array.from({ length: points - 2 }, (_, i) => Math.round(((i + 1) * last) / (points - 1)));
  return [0, last, ...inner];
}
