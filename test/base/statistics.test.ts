// Statistics, compared with known answers and with counting all possibilities.

import { fc, test } from '@fast-check/vitest';
import { describe, expect } from 'vitest';
import { Stream } from '../../src/base/random.ts';
import {
  ascending,
  chanceOfFewer,
  cumulative,
  deviationOf,
  distributionOf,
  type Frequency,
  medianInterval,
  percentile,
  rankOf,
  ranksBelow,
  wilson,
} from '../../src/base/statistics.ts';

describe('figures of a sample', () => {
  test('are those of its values, in whatever order they come', () => {
    const values = Array.from({ length: 1000 }, (_, i) => 1000 - i);
    expect(distributionOf(values)).toEqual({ count: 1000, p50: 500, p90: 900, p99: 990, max: 1000, mean: 501 });
    expect(distributionOf([7])).toEqual({ count: 1, p50: 7, p90: 7, p99: 7, max: 7, mean: 7 });
    expect(distributionOf([])).toBeNull();
    expect(percentile(ascending([3, 1, 2]), 500)).toBe(2);
    expect(deviationOf([2, 4, 4, 4, 5, 5, 7, 9])).toBe(2);
  });

  test('make a cumulative distribution that only rises, and ends at all of them', () => {
    const stream = new Stream('cumulative');
    const values = Array.from({ length: 5000 }, () => stream.between(0, 800));
    const points = cumulative(values, 200);
    expect(points).toHaveLength(200);
    for (const [i, [value, share]] of points.entries()) {
      const [valueBefore, shareBefore] = points[i - 1] ?? [0, 0];
      expect(value).toBeGreaterThanOrEqual(valueBefore);
      expect(share).toBeGreaterThan(shareBefore);
    }
    expect(points.at(-1)).toEqual([Math.max(...values), 1]);
    expect(cumulative([])).toEqual([]);
    expect(cumulative([5])).toEqual([[5, 1]]);
  });
});

describe('how far two samples of one kind differ', () => {
  test('is counted exactly where one can count it by hand', () => {
    // Of one own value and one other, either is the lower one with a chance of a half; of 19 others below the greatest
    // 19 of 20.
    expect(ranksBelow(1, 1, 1, 0.9)).toEqual({ low: 0, high: 1 });
    expect(ranksBelow(1, 19, 19, 0.89)).toEqual({ low: 1, high: 1 });
    expect(ranksBelow(1, 19, 19, 0.95)).toEqual({ low: 0, high: 1 });
  });

  test('lies around the same rank, and is narrower for more values', () => {
    const few = ranksBelow(100, 100, 50, 0.95);
    const many = ranksBelow(10_000, 10_000, 5000, 0.95);
    expect([few.low, few.high]).toEqual([36, 63]);
    // By the normal distribution: 1.96 times the root of 1/4 (1/n + 1/m).
    expect(many.low / 10_000).toBeCloseTo(0.5 - 1.96 * Math.sqrt(0.25 * 0.0002), 3);
    expect(many.high / 10_000).toBeCloseTo(0.5 + 1.96 * Math.sqrt(0.25 * 0.0002), 3);
  });

  test('holds in as many cases as it says, whatever the distribution', () => {
    const stream = new Stream('exceedances');
    const draw = (): number => Math.floor(1e9 / (1 + stream.below(1_000_000)));
    const sample = (count: number): readonly number[] => ascending(Array.from({ length: count }, draw));
    const { low, high } = ranksBelow(60, 40, rankOf(900, 40), 0.9);
    let inside = 0;
    for (let i = 0; i < 2000; i++) {
      const theirs = percentile(sample(40), 900);
      const below = sample(60).filter((value) => value < theirs).length;
      if (below >= low && below <= high) inside++;
    }
    // At least 0.9, as ranks are whole; 2000 cases know it to 0.02.
    expect(inside / 2000).toBeGreaterThan(0.88);
    expect(inside / 2000).toBeLessThan(0.97);
  });

  test('is a matter of large samples too, where single chances are too small for a number', () => {
    const { low, high } = ranksBelow(5000, 5000, 5000, 0.99);
    expect(low).toBeGreaterThan(4980);
    expect(high).toBe(5000);
  });
});

describe('Wilson’s interval', () => {
  // Known values: Newcombe, "Two-sided confidence intervals for the single proportion", Statistics in Medicine 17
  // (1998), table I, method 3.
  test.each([
    [81, 263, 0.2553, 0.3662],
    [15, 148, 0.0624, 0.1605],
    [0, 20, 0, 0.1611],
    [1, 29, 0.0061, 0.1718],
  ])('of %i in %i is that of the literature', (shown, runs, low, high) => {
    const interval = wilson(shown, runs);
    expect(interval.low).toBeCloseTo(low, 4);
    expect(interval.high).toBeCloseTo(high, 4);
  });

  test('is the same from the other side, and ends at 1 exactly where all have shown it', () => {
    for (const [shown, runs] of [
      [3, 10],
      [50, 100],
      [0, 7],
    ] as const) {
      const [one, other] = [wilson(shown, runs), wilson(runs - shown, runs)];
      expect(one.low).toBeCloseTo(1 - other.high, 12);
      expect(one.high).toBeCloseTo(1 - other.low, 12);
    }
    expect(wilson(20, 20).high).toBe(1);
    expect(wilson(0, 20).low).toBe(0);
  });

  test('of no runs is all there is', () => {
    expect(wilson(0, 0)).toEqual({ low: 0, high: 1 });
  });
});

/** Of all ways in which `count` coins fall, the share with at least `rank` on each side. */
function share(count: number, rank: number): number {
  let inside = 0;
  for (let coins = 0; coins < 1 << count; coins++) {
    let heads = 0;
    for (let i = 0; i < count; i++) heads += (coins >> i) & 1;
    if (heads >= rank && count - heads >= rank) inside++;
  }
  return inside / (1 << count);
}

describe('the interval of confidence of a median', () => {
  test('is the textbook one: of ten values from the second to the ninth, at 97.8 %', () => {
    expect(medianInterval(10)).toEqual({ low: 2, high: 9, confidence: 0.978 });
    expect(medianInterval(20)).toEqual({ low: 6, high: 15, confidence: 0.958 });
  });

  test('spans all values where they are too few for 95 %, and says how sure that is', () => {
    expect(medianInterval(1)).toEqual({ low: 1, high: 1, confidence: 0 });
    expect(medianInterval(3)).toEqual({ low: 1, high: 3, confidence: 0.75 });
    expect(medianInterval(5)).toEqual({ low: 1, high: 5, confidence: 0.937 });
  });

  test.prop([fc.integer({ min: 1, max: 14 })])(
    'holds as often as it says, counted out; the next narrower one holds less than 95 % of the time',
    (count) => {
      const { low, high, confidence } = medianInterval(count);
      expect(high).toBe(count + 1 - low);
      expect(confidence).toBe(Math.floor(1000 * share(count, low) + 1e-9) / 1000);
      if (low < Math.ceil(count / 2)) expect(share(count, low + 1)).toBeLessThan(0.95);
    },
  );

  test('has an answer for many values', () => {
    const { low, high, confidence } = medianInterval(1000);
    expect([low, high]).toEqual([469, 532]);
    expect(confidence).toBeGreaterThanOrEqual(0.95);
  });
});

describe('the chance of fewer', () => {
  /** All ways to choose the seeds that show it, one by one. */
  function counted(before: Frequency, after: Frequency): number {
    const all = before.seeds + after.seeds;
    let [fewer, total] = [0, 0];
    for (let chosen = 0; chosen < 2 ** all; chosen++) {
      const bits = chosen.toString(2).padStart(all, '0').split('').map(Number);
      if (bits.reduce((sum, bit) => sum + bit, 0) !== before.count + after.count) continue;
      total++;
      if (bits.slice(before.seeds).reduce((sum, bit) => sum + bit, 0) <= after.count) fewer++;
    }
    return fewer / total;
  }

  const frequency = fc
    .tuple(fc.integer({ min: 1, max: 6 }), fc.nat(6))
    .map(([seeds, count]) => ({ seeds, count: Math.min(seeds, count) }));

  test('is that of counting every way in which it may have come', () => {
    fc.assert(
      fc.property(frequency, frequency, (before, after) => {
        expect(chanceOfFewer(before, after)).toBeCloseTo(counted(before, after), 10);
      }),
    );
  });

  test('is a number between 0 and 1 for large campaigns too', () => {
    for (const [was, is] of [
      [1_000_000, 999_000],
      [500_000, 400_000],
      [3, 0],
      [0, 0],
    ] as const) {
      const chance = chanceOfFewer({ count: was, seeds: 1_000_000 }, { count: is, seeds: 1_000_000 });
      expect(chance >= 0 && chance <= 1).toBe(true);
    }
  });
});
