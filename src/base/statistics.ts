/**
 * Statistics: the figures of a sample, confidence intervals, and comparisons of two samples. The figures are exact,
 * because all values are kept. Campaigns have too many values for that, and use `campaign/results/distribution.ts`.
 */
import { assert, at } from './assert.ts';

// ---- The figures of a sample ----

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

/** Returns the rank of a percentile, from 1. `permille` is 500 for the median and 1000 for the maximum. */
export function rankOf(permille: number, count: number): number {
  return Math.max(1, Math.ceil((permille * count) / 1000));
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
  return sumOf(values) / values.length;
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

// ---- Confidence intervals ----

export interface Interval {
  readonly low: number;
  readonly high: number;
}

/** The quantile of the normal distribution that leaves 2.5 % on each side. */
const Z = 1.959964;

/**
 * Returns the confidence interval of a measured probability: Wilson's score interval at 95 %. It is also valid for
 * few runs, and if none or all of them have shown the result. Without any runs, it is from 0 to 1.
 */
export function wilson(shown: number, runs: number): Interval {
  if (runs === 0) return { low: 0, high: 1 };
  const share = shown / runs;
  const square = Z * Z;
  const centre = share + square / (2 * runs);
  const reach = Z * Math.sqrt((share * (1 - share)) / runs + square / (4 * runs * runs));
  const scale = 1 + square / runs;
  return { low: shown === 0 ? 0 : (centre - reach) / scale, high: shown === runs ? 1 : (centre + reach) / scale };
}

export interface RankInterval {
  /** Ranks of the limits among the sorted values, from 1. */
  readonly low: number;
  readonly high: number;
  /** The probability that the true median is in the interval, from 0 to 1, rounded down to thousandths. */
  readonly confidence: number;
}

const WANTED_CONFIDENCE = 0.95;

/**
 * Returns the narrowest confidence interval of the median of `count` values with a confidence of at least 95 %, or
 * the widest one if there are too few values for that. It assumes nothing about their distribution.
 *
 * The true median lies between the k-th smallest and the k-th largest value, unless fewer than k values are on one
 * side of it. The number of values on a side is distributed like the heads of fair coins. (W. R. Thompson, 1936;
 * David and Nagaraja, Order Statistics, §7.1.)
 */
export function medianInterval(count: number): RankInterval {
  let best: RankInterval = { low: 1, high: count, confidence: chanceInside(count, 1) };
  for (let rank = 2; rank <= Math.ceil(count / 2); rank++) {
    const confidence = chanceInside(count, rank);
    if (confidence < WANTED_CONFIDENCE) break;
    best = { low: rank, high: count + 1 - rank, confidence };
  }
  return best;
}

/** The probability that `count` fair coins show at least `rank` heads and at least `rank` tails. */
function chanceInside(count: number, rank: number): number {
  let outside = 0;
  // The probability of exactly `heads` heads, beginning with none.
  let chance = 1;
  for (let coin = 0; coin < count; coin++) chance /= 2;
  for (let heads = 0; heads < rank; heads++) {
    outside += chance;
    chance = (chance * (count - heads)) / (heads + 1);
  }
  return Math.max(0, Math.floor(1000 * (1 - 2 * outside)) / 1000);
}

// ---- Comparisons of two samples ----

/** A range for the number of our values that lie below a percentile, both ends included. */
export interface RankRange {
  readonly low: number;
  readonly high: number;
}

/**
 * Returns the range for the number of our `own` values below the `rank`-th smallest (from 1) of `others`
 * values. Each side of the range is exceeded with a probability of at most (1 - confidence) / 2.
 *
 * This compares a sample with a published percentile of another one. If both have the same distribution, every order
 * of their values is equally likely. So this number has a known distribution, whatever that of the values is (David
 * and Nagaraja, Order Statistics, §2.5: exceedances).
 */
export function ranksBelow(own: number, others: number, rank: number, confidence: number): RankRange {
  assert(rank >= 1 && rank <= others && own >= 1, 'a rank among the others', own, others, rank);
  // The probability of k own values below is proportional to C(k + rank - 1, k) C(own - k + others - rank, own - k).
  const ratio = (k: number): number => ((k + rank) / (k + 1)) * ((own - k) / (own - k + others - rank));
  const weights = weightsOf(0, Math.min(own, Math.floor((own * rank) / (others + 1))), own, ratio);
  const tail = ((1 - confidence) / 2) * sumOf(weights);
  let low = 0;
  for (let below = at(weights, 0); below <= tail; below += at(weights, low)) low++;
  let high = own;
  for (let above = at(weights, own); above <= tail; above += at(weights, high)) high--;
  return { low, high: Math.max(low, high) };
}

/** The number of seeds that showed a result, such as a violation, out of all seeds. */
export interface Frequency {
  readonly count: number;
  readonly seeds: number;
}

/**
 * Fisher's exact test, one-sided (R. A. Fisher, 1935). Returns the probability that the later sample has at
 * most the count that it has, if both samples have the same frequency.
 */
export function chanceOfFewer(before: Frequency, after: Frequency): number {
  const all = before.count + after.count;
  assert(
    before.count <= before.seeds && after.count <= after.seeds,
    'no more seeds show it than there are',
    before,
    after,
  );
  if (all === 0) return 1;
  const least = Math.max(0, all - before.seeds);
  const most = Math.min(all, after.seeds);
  const ratio = (k: number): number => ((after.seeds - k) / (k + 1)) * ((all - k) / (before.seeds - all + k + 1));
  const mode = Math.floor(((all + 1) * (after.seeds + 1)) / (before.seeds + after.seeds + 2));
  const weights = weightsOf(least, Math.min(most, Math.max(least, mode)), most, ratio);
  return sumOf(weights.slice(0, after.count - least + 1)) / sumOf(weights);
}

/**
 * Returns the probabilities of the numbers from `least` to `most`, up to a constant factor. `ratio(k)` is the
 * probability of k + 1 divided by that of k. It starts at the most likely number and goes in both directions, so that
 * no weight overflows, and no relevant one underflows.
 */
function weightsOf(least: number, likeliest: number, most: number, ratio: (k: number) => number): readonly number[] {
  const weights = new Array<number>(most - least + 1).fill(0);
  weights[likeliest - least] = 1;
  for (let k = likeliest; k < most; k++) weights[k + 1 - least] = at(weights, k - least) * ratio(k);
  for (let k = likeliest; k > least; k--) weights[k - 1 - least] = at(weights, k - least) / ratio(k - 1);
  return weights;
}

function sumOf(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0);
}
