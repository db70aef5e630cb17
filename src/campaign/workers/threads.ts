/**
 * Starts worker threads. A pool that closes passes its idle threads on to the next pool, because a new thread
 * has to load the simulator and compile its critical code first.
 */
import type { Piscina } from 'piscina';
import { packagePath } from '../../io/package-files.ts';

const WORKER = packagePath('dist/campaign/workers/worker.js');
/**
 * The size of the young generation of the garbage collector. A run keeps most of its memory until it ends,
 * and a large young generation avoids copying it.
 */
const YOUNG_MB = 384;

/** The released threads. They do not keep the process alive while they are idle. */
let idle: Piscina | null = null;

export async function takeThreads<Task, Result>(count: number): Promise<Piscina<Task, Result>> {
  const released = idle;
  if (released?.maxThreads === count) {
    idle = null;
    return released;
  }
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

/** Keeps idle threads for the next pool. */
export function releaseThreads(threads: Piscina): void {
  if (idle !== null) void idle.destroy();
  idle = threads;
}
