/** Starts worker threads, and keeps idle ones for the next pool. */
import type { Piscina } from 'piscina';
import { packagePath } from '../../io/package-files.ts';

const WORKER = packagePath('dist/campaign/workers/worker.js');
/**
 * The size of the young generation of the garbage collector. A run keeps most of its memory until it ends,
 * and a large young generation avoids copying it.
 */
const YOUNG_MB = 384;

export async function startThreads<Task, Result>(count: number): Promise<Piscina<Task, Result>> {
  const { Piscina: Threads } = await import('piscina');
  const threads = new Threads<Task, Result>({
    filename: WORKER,
    minThreads: count,
    maxThreads: count,
    recordTiming: false,
    resourceLimits: { maxYoungGenerationSizeMb: YOUNG_MB },
  });
  // A thread that is being stopped can still send a result, which piscina reports as an error of the pool.
  // Errors of tasks reject `run`, and do not come here.
  threads.on('error', () => undefined);
  return threads;
}

/**
 * Passes the threads of a closed pool on to the next pool, because a new thread has to load the simulator and compile
 * its critical code first. Idle threads do not keep the process alive.
 */
export class ThreadReserve {
  private idle: Piscina | null = null;

  /** Returns the idle threads if their number fits, otherwise new ones. */
  async take<Task, Result>(count: number): Promise<Piscina<Task, Result>> {
    const { idle } = this;
    if (idle?.maxThreads !== count) return startThreads(count);
    this.idle = null;
    return idle;
  }

  keep(threads: Piscina): void {
    void this.idle?.destroy();
    this.idle = threads;
  }

  /** Ends the idle threads, with the systems that they have loaded. */
  async close(): Promise<void> {
    const { idle } = this;
    this.idle = null;
    await idle?.destroy();
  }
}
