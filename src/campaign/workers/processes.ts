/**
 * Worker processes for systems that may crash, such as shared libraries. Each process runs one task at a time, in a
 * thread of its own (`process-worker.ts`). If a process dies, only its task fails.
 */
import { type ChildProcess, fork } from 'node:child_process';
import { packagePath } from '../../io/package-files.ts';
import type { Workers } from './task.ts';

const WORKER = packagePath('dist/campaign/workers/process-worker.js');

/** A task with the name of the function of `worker.ts` that executes it. */
export interface ProcessTask {
  readonly name: string;
  readonly task: unknown;
}

export type ProcessResult<Result = unknown> =
  { readonly type: 'done'; readonly result: Result } | { readonly type: 'failed'; readonly reason: string };

export class Processes<Task, Result> implements Workers<Task, Result> {
  readonly count: number;
  private readonly idle: ChildProcess[] = [];
  private readonly all = new Set<ChildProcess>();
  private isDestroyed = false;
  /** Tasks that wait for a process. */
  private readonly waiting: {
    readonly resolve: (child: ChildProcess) => void;
    readonly reject: (reason: Error) => void;
  }[] = [];

  constructor(count: number) {
    this.count = count;
    for (let i = 0; i < count; i++) this.start();
  }

  async run(task: Task, { name, signal }: { readonly name: string; readonly signal: AbortSignal }): Promise<Result> {
    const child =
      this.idle.pop() ??
      (await new Promise<ChildProcess>((resolve, reject) => {
        this.waiting.push({ resolve, reject });
      }));
    return new Promise<Result>((resolve, reject) => {
      const settle = (act: () => void): void => {
        child.off('message', answered).off('exit', died);
        signal.removeEventListener('abort', abort);
        act();
      };
      const answered = (answer: ProcessResult<Result>): void => {
        this.free(child);
        settle(() => {
          if (answer.type === 'done') resolve(answer.result);
          else reject(new Error(answer.reason));
        });
      };
      const died = (code: number | null, ended: string | null): void => {
        settle(() => {
          reject(
            new Error(
              ended === null ? `its process ended with exit code ${code ?? 0}` : `its process was ended by ${ended}`,
            ),
          );
        });
      };
      const abort = (): void => {
        child.kill('SIGKILL');
      };
      child.on('message', answered).on('exit', died);
      signal.addEventListener('abort', abort);
      if (signal.aborted) abort();
      else child.send({ name, task } satisfies ProcessTask);
    });
  }

  destroy(): Promise<void> {
    this.isDestroyed = true;
    for (const { reject } of this.waiting.splice(0)) reject(new Error('the processes have been ended'));
    for (const child of this.all) child.kill('SIGKILL');
    return Promise.resolve();
  }

  private start(): void {
    const child = fork(WORKER, {
      serialization: 'advanced',
      execArgv: [],
      // What a library prints would disturb the results of this process.
      stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
    });
    this.all.add(child);
    child.once('exit', () => {
      this.all.delete(child);
      const place = this.idle.indexOf(child);
      if (place >= 0) this.idle.splice(place, 1);
      if (!this.isDestroyed) this.start();
    });
    this.free(child);
  }

  private free(child: ChildProcess): void {
    const next = this.waiting.shift();
    if (next === undefined) this.idle.push(child);
    else next.resolve(child);
  }
}
