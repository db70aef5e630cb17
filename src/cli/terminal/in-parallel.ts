/**
 * Runs work on a pool of threads while the user sees its progress and can interrupt it.
 */
import { BatchSize } from '../../campaign/workers/batch-size.ts';
import { WorkerPool } from '../../campaign/workers/pool.ts';
import type { Pool, TaskKind } from '../../campaign/workers/task.ts';
import type { SystemSource } from '../../loading/systems.ts';
import { handleInterrupt } from './interrupt.ts';
import type { Output } from './output.ts';
import { type ProgressState, showProgress } from './progress.ts';

interface Setup {
  /** The number of threads. */
  readonly jobs: number;
  /** The system of all tasks. Null: only built-in systems. */
  readonly source: SystemSource | null;
  readonly output: Output;
  readonly progress: () => ProgressState;
  /** The message after Ctrl-C. Running tasks may then take two more seconds. */
  readonly stopping: string;
}

/** Calls `work` with a pool, and with a function that returns whether the user wants to stop. */
export async function withWorkers<Task, Result, Value>(
  kind: TaskKind<Task, Result>,
  setup: Setup,
  work: (pool: WorkerPool<Task, Result>, isStopped: () => boolean) => Promise<Value>,
): Promise<Value> {
  const { jobs, source, output, progress, stopping } = setup;
  const pool = new WorkerPool(kind, { jobs, source, warn: output.warn });
  let isStopped = false;
  const ignoreInterrupt = handleInterrupt(() => {
    isStopped = true;
    output.note(stopping);
    pool.hurry();
  });
  const hideProgress = showProgress(output, progress);
  try {
    return await work(pool, () => isStopped);
  } finally {
    hideProgress();
    await pool.close();
    ignoreInterrupt();
  }
}

/**
 * Runs all items of a task on all workers, and returns the results in the order of the items. Returns null if
 * not all results are available, because `stop` returned true or the pool was told to hurry. `stop` is called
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
