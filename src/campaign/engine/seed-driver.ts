/**
 * Runs seeds on a pool of workers, and returns the results in the order of the seeds, in whatever order they
 * arrive. The batch size depends on the speed of the runs, but does not affect the results. The
 * number of running batches and of waiting results is limited.
 */
import type { SeedResult } from '../results/fold.ts';
import { type BatchResult, type BatchTask, type SeedPool, SEEDS } from '../workers/batch.ts';
import type { BatchSize } from '../workers/batch-size.ts';

/**
 * Runs the seeds of a task, and yields their results in order: each time, all that are available. It ends
 * after the first seed that ends the task. Lower seeds are still completed, and the results of higher ones are
 * discarded. `stop` is called before each batch; if it returns true, running batches are completed, and no new
 * ones start. `size` can be shared with other calls, which then learn from each other.
 */
export async function* resultsInOrder(
  pool: SeedPool,
  task: BatchTask,
  size: BatchSize,
  stop: () => boolean,
): AsyncGenerator<readonly SeedResult[]> {
  const underWay = new Set<Promise<void>>();
  /** Results that wait for those of lower seeds, by the number of their first seed in the task. */
  const arrived = new Map<number, BatchResult>();
  /** The number of seeds that were given to workers, and of those whose results were yielded. */
  let given = 0;
  let yielded = 0;
  /** The lowest seed that ends the task. */
  let last = Infinity;

  const mayDispatch = (): boolean =>
    given < task.count &&
    task.from + given < last &&
    underWay.size < 2 * pool.jobs &&
    underWay.size + arrived.size < 8 * pool.jobs &&
    !stop();

  const dispatch = (): void => {
    const first = given;
    given += size.next(Math.ceil((task.count - first) / (2 * pool.jobs)));
    const running = pool.run(SEEDS.part(task, first, given)).then((batch) => {
      underWay.delete(running);
      arrived.set(first, batch);
      const ending = batch.results.find((result) => SEEDS.ends(task, result));
      if (ending !== undefined) last = Math.min(last, ending.seed);
    });
    underWay.add(running);
  };

  while (task.from + yielded <= last) {
    while (mayDispatch()) dispatch();
    if (underWay.size === 0) return;
    await Promise.race(underWay);
    const results: SeedResult[] = [];
    while (task.from + yielded <= last) {
      const batch = arrived.get(yielded);
      if (batch === undefined) break;
      arrived.delete(yielded);
      size.learn(batch);
      results.push(...batch.results);
      yielded += batch.results.length;
    }
    if (results.length > 0) yield results;
  }
}
