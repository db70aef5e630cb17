/**
 * A pool of worker threads that executes tasks of one kind, such as batches of seeds or cases. A thread can
 * fail: the user's code calls process.exit, memory runs out, or a step never returns. Its task is then
 * repeated one item at a time in a separate thread. If an item makes the thread fail again, it is reported as
 * broken.
 *
 * Starting threads takes longer than a short task. The first items can therefore run in the main thread, and
 * threads start only if enough work remains. This does not affect any result.
 */
import { setMaxListeners } from 'node:events';
import { setImmediate } from 'node:timers/promises';
import type { Piscina } from 'piscina';
import { reasonOf } from '../../io/exit.ts';
import { mayCrash, type SystemSource } from '../../loading/systems.ts';
import { Processes } from './processes.ts';
import type { Pool, TaskKind, TaskResult, Workers } from './task.ts';
import { startThreads, type ThreadReserve } from './threads.ts';

/** Tasks normally take a fraction of a second. After this time, a task is considered stuck. */
const TASK_LIMIT_MS = 120_000;
const ITEM_LIMIT_MS = 60_000;
/** After Ctrl-C, running tasks are stopped after this time. */
const HURRY_MS = 2000;
const MOST_WARNINGS = 5;
/** The initial estimate of the time for one item in the main thread. */
const FIRST_ITEM_MS = 20;
/** The highest estimate of the time in which threads start. A process may be old before it creates a pool. */
const LONGEST_START_MS = 2000;

export interface PoolSetup {
  /** The number of workers. */
  readonly jobs: number;
  /** The system of all tasks. If it may crash, the workers are processes. Null: only built-in systems. */
  readonly source: SystemSource | null;
  /** Called when a worker has failed. */
  readonly warn: (message: string) => void;
  /** Provides threads, and receives them when the pool closes. Absent: the pool starts and ends its own. */
  readonly reserve?: ThreadReserve;
}

/** Runs tasks in the main thread. Only for code that always returns and never ends the process. */
export interface OwnThread<Task, Result> {
  readonly run: (task: Task) => TaskResult<Result>;
  /** The number of items in all tasks together. */
  readonly items: number;
}

export class WorkerPool<Task, Result> implements Pool<Task, Result> {
  readonly jobs: number;
  private readonly kind: TaskKind<Task, Result>;
  private readonly setup: PoolSetup;
  /** Null after threads have been started. */
  private own: OwnThread<Task, Result> | null;
  private readonly ownRun = { items: 0, ms: 0 };
  /** Settles when the last task in the main thread ends. These tasks run one after the other. */
  private ownTurn: Promise<unknown> = Promise.resolve();
  private threads: Promise<Piscina<Task, TaskResult<Result>> | Processes<Task, TaskResult<Result>>> | null = null;
  private underWay = 0;
  private closed = false;
  /** Aborted to stop all running tasks. */
  private readonly abandoned = new AbortController();
  private hurryTimer: NodeJS.Timeout | undefined;
  /** The warnings so far. Equal ones are given once. */
  private readonly warnings = new Set<string>();

  /** Without `own`, all tasks run in workers. */
  constructor(kind: TaskKind<Task, Result>, setup: PoolSetup, own: OwnThread<Task, Result> | null = null) {
    this.kind = kind;
    this.jobs = setup.jobs;
    this.setup = setup;
    this.own = own;
    setMaxListeners(0, this.abandoned.signal);
  }

  /** Returns a result for every item of the task, or fewer if `hurry` or `close` stopped it. */
  async run(task: Task): Promise<TaskResult<Result>> {
    if (this.own !== null) {
      const turn = this.ownTurn.then(async () => this.runHere(task));
      this.ownTurn = turn;
      const result = await turn;
      if (result !== null) return result;
    }
    return this.runInThread(task);
  }

  /** Stops all tasks that take longer than two more seconds. Stopped tasks have no results. */
  hurry(): void {
    this.hurryTimer ??= setTimeout(() => {
      this.abandoned.abort();
    }, HURRY_MS);
  }

  /** Stops all running tasks, and releases the threads. */
  async close(): Promise<void> {
    clearTimeout(this.hurryTimer);
    this.closed = true;
    const threads = await this.threads;
    this.threads = null;
    if (threads === null) return;
    const { reserve } = this.setup;
    const isIdle = this.underWay === 0 && !this.abandoned.signal.aborted;
    if (isIdle && reserve !== undefined && !(threads instanceof Processes)) reserve.keep(threads);
    else await threads.destroy();
  }

  private async startWorkers(): Promise<Piscina<Task, TaskResult<Result>> | Processes<Task, TaskResult<Result>>> {
    const { jobs, source, reserve } = this.setup;
    if (source !== null && mayCrash(source)) return new Processes(jobs);
    return reserve === undefined ? startThreads(jobs) : reserve.take(jobs);
  }

  /**
   * Runs a task in the main thread, or returns null if it should run in another thread. Pauses between two
   * items, so that signals and the progress bar are handled.
   */
  private async runHere(task: Task): Promise<TaskResult<Result> | null> {
    const { own, kind } = this;
    if (own === null || this.isWorthThreads(own)) {
      this.own = null;
      return null;
    }
    const done = await oneByOne(kind, task, async (item) => {
      await setImmediate();
      if (this.closed || this.abandoned.signal.aborted) return null;
      return own.run(kind.part(task, item, item + 1)).results[0] ?? null;
    });
    this.ownRun.items += done.results.length;
    this.ownRun.ms += done.wallMs;
    return done;
  }

  /**
   * Whether threads would save more time than they need to start. The estimate for the start is the age of
   * this process, because a new thread also has to load the simulator and runs slowly at first. After that,
   * items take about half as long.
   */
  private isWorthThreads({ items }: OwnThread<Task, Result>): boolean {
    const { items: done, ms } = this.ownRun;
    const nextMs = (done === 0 ? FIRST_ITEM_MS : ms / done) / 2;
    const parallel = Math.max(0.1, 1 - 1 / this.jobs);
    return (items - done) * nextMs * parallel > Math.min(performance.now(), LONGEST_START_MS);
  }

  private async runInThread(task: Task): Promise<TaskResult<Result>> {
    this.underWay++;
    try {
      this.threads ??= this.startWorkers();
      return await within(await this.threads, this.kind, task, TASK_LIMIT_MS, this.abandoned.signal);
    } catch (error) {
      if (this.closed || this.abandoned.signal.aborted) return { results: [], wallMs: 0 };
      this.warnOnce(
        `a worker thread failed on ${this.kind.words(task)} (${reasonOf(error)}); they are run again one by one`,
      );
      return await isolate(this.kind, task, this.abandoned.signal);
    } finally {
      this.underWay--;
    }
  }

  private warnOnce(message: string): void {
    if (this.warnings.has(message) || this.warnings.size >= MOST_WARNINGS) return;
    this.warnings.add(message);
    this.setup.warn(message);
  }
}

/** Runs the items of a task one after the other, until `run` returns null. */
async function oneByOne<Task, Result>(
  kind: TaskKind<Task, Result>,
  task: Task,
  run: (item: number) => Promise<Result | null>,
): Promise<TaskResult<Result>> {
  const startMs = performance.now();
  const results: Result[] = [];
  for (let item = 0; item < kind.size(task); item++) {
    const result = await run(item);
    if (result === null) break;
    results.push(result);
    if (kind.ends(task, result)) break;
  }
  return { results, wallMs: performance.now() - startMs };
}

/** Runs the items of a task one by one in a separate thread. */
async function isolate<Task, Result>(
  kind: TaskKind<Task, Result>,
  task: Task,
  abandoned: AbortSignal,
): Promise<TaskResult<Result>> {
  const alone = await startThreads<Task, TaskResult<Result>>(1);
  try {
    return await oneByOne(kind, task, async (item) => {
      const result = await runAlone(alone, kind, task, item, abandoned);
      return abandoned.aborted ? null : result;
    });
  } finally {
    await alone.destroy();
  }
}

async function runAlone<Task, Result>(
  alone: Workers<Task, TaskResult<Result>>,
  kind: TaskKind<Task, Result>,
  task: Task,
  item: number,
  abandoned: AbortSignal,
): Promise<Result> {
  const broken = (reason: string): Result => kind.broken(task, item, `a worker thread failed on it twice: ${reason}`);
  try {
    const part = kind.part(task, item, item + 1);
    const {
      results: [result],
    } = await within(alone, kind, part, ITEM_LIMIT_MS, abandoned);
    return result ?? broken('it gave no result');
  } catch (error) {
    return broken(reasonOf(error));
  }
}

/** Runs a task with a time limit. Aborting a task ends its thread, and piscina starts a new one. */
async function within<Task, Result>(
  threads: Workers<Task, TaskResult<Result>>,
  { name }: TaskKind<Task, Result>,
  task: Task,
  limitMs: number,
  abandoned: AbortSignal,
): Promise<TaskResult<Result>> {
  const abort = new AbortController();
  const giveUp = (): void => {
    abort.abort();
  };
  const timer = setTimeout(giveUp, limitMs);
  abandoned.addEventListener('abort', giveUp);
  if (abandoned.aborted) giveUp();
  try {
    return await threads.run(task, { name, signal: abort.signal });
  } catch (error) {
    throw abort.signal.aborted && !abandoned.aborted
      ? new Error(`it did not end within ${limitMs / 1000} seconds`)
      : error;
  } finally {
    clearTimeout(timer);
    abandoned.removeEventListener('abort', giveUp);
  }
}
