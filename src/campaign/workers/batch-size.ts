/**
 * Chooses the number of seeds or cases in a batch, so that each batch takes about the same time. It learns
 * from earlier batches. The size does not affect any result.
 */
import type { TaskResult } from './task.ts';

/**
 * The target duration of a batch. It is long compared with the cost of sending a batch to a worker, and short
 * enough to react to Ctrl-C immediately.
 */
const BATCH_MS = 150;
const FIRST_BATCH = 8;
const LARGEST_BATCH = 2000;

export class BatchSize {
  private readonly batchMs: number;
  private msPerItem: number;

  constructor(batchMs = BATCH_MS, firstBatch = FIRST_BATCH) {
    this.batchMs = batchMs;
    this.msPerItem = batchMs / firstBatch;
  }

  /** Returns the size of the next batch, from 1 to `most`. */
  next(most: number): number {
    return Math.max(1, Math.min(Math.round(this.batchMs / this.msPerItem), LARGEST_BATCH, most));
  }

  learn({ results, wallMs }: TaskResult<unknown>): void {
    const measured = wallMs / Math.max(1, results.length);
    this.msPerItem = Math.max(0.01, 0.7 * this.msPerItem + 0.3 * measured);
  }
}
