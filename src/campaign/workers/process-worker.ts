/**
 * The main thread of a worker process. It passes each task to a worker thread, and ends the process if the thread does
 * not return or uses too much memory. The task is then repeated in a way that shows which event is the cause.
 */
import { reasonOf } from '../../io/exit.ts';
import { ANSWER_LIMIT_S, MEMORY_LIMIT_MB } from '../../runtimes/process/watchdog.ts';
import type { ProcessResult, ProcessTask } from './processes.ts';
import { startThreads } from './threads.ts';

const LOOK_MS = 250;
/** A task consists of several runs, so it may take longer than a single answer. */
const TASK_LIMIT_MS = 3 * ANSWER_LIMIT_S * 1000;

const threads = startThreads<unknown, unknown>(1);
let startedMs = Infinity;

process.on('message', (message: ProcessTask) => {
  startedMs = performance.now();
  void work(message).then((answer) => {
    startedMs = Infinity;
    process.send?.(answer);
  });
});

/** This process may crash, so it uses the functions of `worker.ts` that call a library directly. */
async function work({ name, task }: ProcessTask): Promise<ProcessResult> {
  try {
    return { type: 'done', result: await (await threads).run(task, { name: `${name}Directly` }) };
  } catch (error) {
    return { type: 'failed', reason: reasonOf(error) };
  }
}

// Ctrl-C in a terminal reaches all processes, but the main process decides when the work ends.
process.on('SIGINT', () => undefined);
process.on('SIGTERM', () => undefined);
// `process.exit` would wait for the library to return.
process.on('disconnect', () => process.kill(process.pid, 'SIGKILL'));

setInterval(() => {
  const usedMb = process.memoryUsage.rss() / 2 ** 20;
  if (performance.now() - startedMs > TASK_LIMIT_MS || usedMb > MEMORY_LIMIT_MB) process.kill(process.pid, 'SIGKILL');
}, LOOK_MS).unref();
