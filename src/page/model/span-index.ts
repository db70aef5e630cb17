/**
 * Finds the time spans that overlap a given range. Most spans are short, but a few can be very long. The
 * spans are sorted by their start and divided into blocks, and each block stores its latest end.
 */
import { at } from '../../base/assert.ts';
import type { Micros } from '../../protocol.ts';

const BLOCK = 128;

export class SpanIndex<T> {
  /** All spans, sorted by their start. */
  readonly items: readonly T[];
  private readonly starts: Float64Array;
  private readonly ends: Float64Array;
  /** The latest end in each block. */
  private readonly reach: Float64Array;

  constructor(items: readonly T[], fromUs: (item: T) => Micros, toUs: (item: T) => Micros) {
    const ordered = items.every((item, i) => i === 0 || fromUs(at(items, i - 1)) <= fromUs(item));
    this.items = ordered ? items : [...items].sort((a, b) => fromUs(a) - fromUs(b));
    this.starts = Float64Array.from(this.items, fromUs);
    this.ends = Float64Array.from(this.items, toUs);
    this.reach = new Float64Array(Math.ceil(items.length / BLOCK)).fill(-Infinity);
    this.ends.forEach((end, i) => {
      const block = Math.floor(i / BLOCK);
      this.reach[block] = Math.max(at(this.reach, block), end);
    });
  }

  /** Calls `visit` for each span that overlaps the range (both ends included), ordered by start. */
  visit(fromUs: Micros, toUs: Micros, visit: (item: T, index: number) => void): void {
    const stop = firstAfter(this.starts, toUs);
    for (let block = 0; block * BLOCK < stop; block++) {
      if (at(this.reach, block) < fromUs) continue;
      const end = Math.min(stop, (block + 1) * BLOCK);
      for (let i = block * BLOCK; i < end; i++) if (at(this.ends, i) >= fromUs) visit(at(this.items, i), i);
    }
  }

  /** Returns all spans that overlap the range (both ends included), ordered by start. */
  between(fromUs: Micros, toUs: Micros): readonly T[] {
    const found: T[] = [];
    this.visit(fromUs, toUs, (item) => {
      found.push(item);
    });
    return found;
  }

  /** Returns all spans that contain this time. */
  at(timeUs: Micros): readonly T[] {
    return this.between(timeUs, timeUs);
  }

  /** Returns the span that contains this time and started last, or null. */
  lastAt(timeUs: Micros): T | null {
    return this.at(timeUs).at(-1) ?? null;
  }

  /** Returns the number of spans that start in this range. */
  startsIn(fromUs: Micros, toUs: Micros): number {
    return firstAfter(this.starts, toUs) - firstNotBefore(this.starts, fromUs);
  }
}

/** Returns the first position with a value greater than `limit`. `values` must be in ascending order. */
export function firstAfter(values: ArrayLike<number>, limit: number): number {
  return firstWhere(values, (value) => value > limit);
}

/** Returns the first position with a value of at least `limit`. `values` must be in ascending order. */
export function firstNotBefore(values: ArrayLike<number>, limit: number): number {
  return firstWhere(values, (value) => value >= limit);
}

/** Searches for the first value that passes the test. All later values must pass it too. */
function firstWhere(values: ArrayLike<number>, test: (value: number) => boolean): number {
  let low = 0;
  let high = values.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (test(at(values, middle))) high = middle;
    else low = middle + 1;
  }
  return low;
}
