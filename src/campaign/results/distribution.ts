/**
 * The distribution of a whole number over the runs of a campaign. The minimum, the maximum and the mean are
 * exact. Everything else is accurate to three per cent, because values are counted in steps. The memory is
 * limited, and merging distributions gives the same result in any order.
 */
import { assert } from '../../base/assert.ts';
import type { DistributionState } from './fold-schema.ts';
import type { DistributionFigures } from './record.ts';

/** Each power of two is divided into this number of steps. Smaller numbers are exact. */
const STEPS = 32;

export class Distribution {
  /** The number of values in each step. */
  private readonly counts = new Map<number, number>();
  private count = 0;
  private sum = 0;
  private min = Infinity;
  private max = 0;

  /** Adds a value, which must be a whole number of at least 0. */
  add(value: number): void {
    assert(Number.isSafeInteger(value) && value >= 0, 'a whole number is counted', value);
    const step = stepOf(value);
    this.counts.set(step, (this.counts.get(step) ?? 0) + 1);
    this.count++;
    this.sum += value;
    this.min = Math.min(this.min, value);
    this.max = Math.max(this.max, value);
  }

  merge({ count, sum, min, max, steps }: DistributionState): void {
    if (count === 0) return;
    for (const [step, inStep] of steps) this.counts.set(step, (this.counts.get(step) ?? 0) + inStep);
    this.count += count;
    this.sum += sum;
    this.min = Math.min(this.min, min);
    this.max = Math.max(this.max, max);
  }

  state(): DistributionState {
    const { count, sum, min, max } = this;
    return { count, sum, min: count === 0 ? 0 : min, max, steps: [...this.counts] };
  }

  /** Returns null if the distribution is empty. */
  figures(): DistributionFigures | null {
    if (this.count === 0) return null;
    const { count, min, max } = this;
    const bars = [...this.counts]
      .sort(([a], [b]) => a - b)
      .map(([step, inStep]) => ({ from: startOf(step), to: startOf(step + 1), count: inStep }));
    const quantile = (percent: number): number => clamp(quantileOf(bars, Math.ceil((count * percent) / 100)), min, max);
    return {
      count,
      min,
      max,
      mean: Math.round(this.sum / count),
      median: quantile(50),
      p90: quantile(90),
      p99: quantile(99),
      bars,
    };
  }
}

/**
 * Returns the step of a number. The number is halved until it is less than twice `STEPS`. The step consists
 * of the number of halvings and the result.
 */
function stepOf(value: number): number {
  let [halvings, left] = [0, value];
  for (; left >= 2 * STEPS; halvings++) left = Math.floor(left / 2);
  return halvings * STEPS + left;
}

/** Returns the smallest number of a step. */
function startOf(step: number): number {
  if (step < 2 * STEPS) return step;
  const halvings = Math.floor(step / STEPS) - 1;
  let start = step - halvings * STEPS;
  for (let i = 0; i < halvings; i++) start *= 2;
  return start;
}

/** Returns the largest number that the value of this rank (from 1) can be. */
function quantileOf(bars: DistributionFigures['bars'], rank: number): number {
  let seen = 0;
  for (const { to, count } of bars) {
    seen += count;
    if (seen >= rank) return to - 1;
  }
  return Infinity;
}

function clamp(value: number, min: number, max: number): number {
  return Math.min(Math.max(value, min), max);
}
