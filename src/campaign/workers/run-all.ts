/** Distributes the items of one task among all workers of a pool. */
import { BatchSize } from './batch-size.ts';
import type { Pool, TaskKind } from './task.ts';

/**
 * Runs all items of a task on all workers, and returns the results in the order of the items. Returns null if
 * not all results are available, because `stop` returned true or `hurry` was called. `stop` is called
 * before each batch. `size` can be shared with other calls. `results` receives each result by the number of
 * its item.
 */
export async function runAll<Task, Result>(
  pool: Pool<Task, Result>,
  kind: TaskKind<Task, Result>,
  task: Task,
  stop: () => boolean,
  size = new BatchSize(),
  results = new Map<number, Result>(),
): Promise<readonly Result[] | null> {
  const count = kind.size(task);
  let next = 0;
  const workOn = async (): Promise<void> => {
    while (next < count && !stop()) {
      const from = next;
      next += size.next(Math.ceil((count - from) / (2 * pool.jobs)));
      const done = await pool.run(kind.part(task, from, next));
      if (done.results.length > 0) size.learn(done);
      done.results.forEach((result, i) => results.set(from + i, result));
    }
  };
  await Promise.all(Array.from({ length: 2 * pool.jobs }, workOn));
  if (results.size < count) return null;
  return [...results].sort(([one], [other]) => one - other).map(([, result]) => result);
}
