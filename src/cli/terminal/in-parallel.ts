/**
 * Runs work on a pool of threads while the user sees its progress and can interrupt it.
 */
import { WorkerPool } from '../../campaign/workers/pool.ts';
import type { TaskKind } from '../../campaign/workers/task.ts';
import { ThreadReserve } from '../../campaign/workers/threads.ts';
import type { ProgressState } from '../../io/progress.ts';
import type { SystemSource } from '../../loading/systems.ts';
import { handleInterrupt } from './interrupt.ts';
import type { Output } from './output.ts';
import { showProgress } from './progress.ts';

/** The idle threads of the command line. All its pools share them, until the process ends. */
export const commandThreads = new ThreadReserve();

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
  const pool = new WorkerPool(kind, { jobs, source, warn: output.warn, reserve: commandThreads });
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
