/**
 * Divides a campaign into shards, which can run on different machines. Each shard has a contiguous range of
 * seeds, so that the results can be joined.
 */
import { assert } from '../../base/assert.ts';

export interface Shard {
  /** From 1. */
  readonly index: number;
  readonly of: number;
}

export interface Seeds {
  readonly from: number;
  readonly seeds: number;
}

/**
 * Returns the seeds of one shard. There must be at least one seed for each shard. The sizes of the shards
 * differ by at most one.
 */
export function seedsOfShard({ from, seeds }: Seeds, { index, of }: Shard): Seeds {
  assert(index >= 1 && index <= of && of <= seeds, 'a shard of so many seeds', index, of, seeds);
  const start = (part: number): number => Math.floor(seeds / of) * part + Math.min(part, seeds % of);
  return { from: from + start(index - 1), seeds: start(index) - start(index - 1) };
}
