/**
 * The interface between a pool and its tasks. A task consists of several items. All tasks of a pool are of
 * one kind, which says which function of `worker.ts` executes them, and how to split a task if a worker
 * fails.
 */
import { trapped } from '../../io/trap.ts';

export interface TaskKind<Task, Result> {
  /** The name of the function in `worker.ts`. */
  readonly name: 'workOnSeeds' | 'workOnCases' | 'workOnTrials';
  /** Returns the number of items in a task. */
  readonly size: (task: Task) => number;
  /** Returns a task with the items from `from` up to, but not including, `end`. The first item is 0. */
  readonly part: (task: Task, from: number, end: number) => Task;
  /** Returns the result for an item that made a worker fail twice. */
  readonly broken: (task: Task, item: number, reason: string) => Result;
  /** Whether the task ends with this result, even if items remain. */
  readonly ends: (task: Task, result: Result) => boolean;
  /** Describes the items in messages, for example `seeds 1 to 8`. */
  readonly words: (task: Task) => string;
}

/** Runs tasks by the names of the functions in `worker.ts`. */
export interface Workers<Task, Result> {
  run(task: Task, options: { readonly name: string; readonly signal: AbortSignal }): Promise<Result>;
  destroy(): Promise<void>;
}

/** Executes tasks, in threads of this process or in processes on any machine. */
export interface Pool<Task, Result> {
  /** The number of tasks that run in parallel. It can change. */
  readonly jobs: number;
  /** Returns a result for every item. There are fewer, or none, only if `hurry` stopped the task. */
  run(task: Task): Promise<TaskResult<Result>>;
  /** Stops tasks that do not end soon. */
  hurry(): void;
  close(): Promise<void>;
}

export interface TaskResult<Result> {
  /** One result for each item, in order. There are fewer if one of them ended the task. */
  readonly results: readonly Result[];
  readonly wallMs: number;
}

/** Runs the items of a task in this thread, until one of them ends it. */
export function runItems<Task, Result>(
  kind: TaskKind<Task, Result>,
  task: Task,
  run: (item: number) => Result,
): TaskResult<Result> {
  const startMs = performance.now();
  const results: Result[] = [];
  trapped(() => {
    for (let item = 0; item < kind.size(task); item++) {
      const result = run(item);
      results.push(result);
      if (kind.ends(task, result)) break;
    }
  });
  return { results, wallMs: performance.now() - startMs };
}
