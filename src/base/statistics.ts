/** Statistics of a sample. They are exact, because all values are kept. */
import { at } from './assert.ts';
import { rankOf } from '../experiments/two-samples.ts';

/** Percentiles, maximum and mean of a sample of durations in microseconds. */
export interface Distribution {
  readonly count: number;
  readonly p50: number;
  readonly p90: number;
  readonly p99: number;
  readonly max: number;
  readonly mean: number;
}

export function ascending(values: readonly number[]): readonly number[] {
  return [...values].sort((one, other) => one - other);
}

/** Returns a percentile of values in ascending order. There must be at least one value. */
export function percentile(sorted: readonly number[], permille: number): number {
  return at(sorted, rankOf(permille, sorted.length) - 1);
}

/** Returns null if there are no values. */
export function distributionOf(values: readonly number[]): Distribution | null {
  if (values.length === 0) return null;
  const sorted = ascending(values);
  return {
    count: sorted.length,
    p50: percentile(sorted, 500),
    p90: percentile(sorted, 900),
    p99: percentile(sorted, 990),
    max: percentile(sorted, 1000),
    mean: Math.round(meanOf(sorted)),
  };
}

export function meanOf(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}

/** Returns the standard deviation. */
export function deviationOf(values: readonly number[]): number {
  const mean = meanOf(values);
  return Math.sqrt(values.reduce((sum, value) => sum + (value - mean) * (value - mean), 0) / values.length);
}

/**
 * Returns the cumulative distribution as points [value, share of the values up to it], ordered by value. If
 * there are more than `most` values, it returns `most` points at evenly spaced ranks, including the first and
 * the last value.
 */
export function cumulative(values: readonly number[], most = 400): readonly (readonly [number, number])[] {
  const sorted = ascending(values);
  const count = Math.min(sorted.length, most);
  return Array.from({ length: count }, (_, i) => {
    const rank = count === 1 ? sorted.length : 1 + Math.round((i * (sorted.length - 1)) / (count - 1));
    return [at(sorted, rank - 1), rank / sorted.length] as const;
  });
}
