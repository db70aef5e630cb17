/** Chooses where tasks run: in threads of this process, or in processes of their own. */
import type { Piscina } from 'piscina';
import { Processes } from './processes.ts';
import { releaseThreads, takeThreads } from './threads.ts';

/** Whether the system under test may crash the process that runs it. */
let mayCrash = false;

export function expectCrashes(): void {
  mayCrash = true;
}

type ThreadsOrProcesses<Task, Result> = Piscina<Task, Result> | Processes<Task, Result>;

/** Returns threads, or processes if the system may crash. */
export async function takeWorkers<Task, Result>(count: number): Promise<ThreadsOrProcesses<Task, Result>> {
  return mayCrash ? new Processes(count) : takeThreads(count);
}

/** Threads wait for the next pool. Processes end. */
export async function releaseWorkers<Task, Result>(workers: ThreadsOrProcesses<Task, Result>): Promise<void> {
  if (workers instanceof Processes) await workers.destroy();
  else releaseThreads(workers);
}
