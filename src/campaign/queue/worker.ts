/**
 * `worker`: runs batches of seeds from a queue in Redis, for all campaigns that use this queue, until it is
 * stopped.
 */
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Worker } from 'bullmq';
import { printable } from '../../base/printable.ts';
import { WhitewaterError, failure, usageError } from '../../io/exit.ts';
import type { Messages } from '../../io/messages.ts';
import { counted } from '../../report/terminal/table.ts';
import { type Bench, openBench, type WorkerResult } from './bench.ts';
import { CAMPAIGNS, queueName, workersOf } from './names.ts';
import { presenceIn, SIGN_MS } from './presence.ts';
import { programFingerprint } from './program-fingerprint.ts';
import {
  AWAY_MS,
  connectTwice,
  FAREWELL_MS,
  isRefusal,
  libraries,
  PREFIX,
  type Redis,
  redisError,
  shownUrl,
  within,
} from './redis.ts';

export interface WorkerRequest {
  readonly url: string;
  /** The number of threads. */
  readonly jobs: number;
  /** The worker ends after this time without work. Undefined: never. */
  readonly idleSeconds: number | undefined;
  /** Called at the end if Redis does not answer. BullMQ then keeps trying to connect, which keeps the process alive. */
  readonly onStuck: () => void;
}

/** A worker that does not renew its locks for this time counts as dead, and its batches as failed. */
const LOCK_MS = 5000;
/** BullMQ does not repeat the batches of dead workers. The campaign itself adds them again. */
const MOST_STALLED = 0;
/** How long BullMQ waits for a batch at a time. An idle worker can take this long to end. */
const WAIT_SECONDS = 1;

/** Works until `stop` is aborted or the worker has been idle for too long. Aborts `stop` itself after an error. */
export async function workUntil(
  stop: AbortController,
  request: WorkerRequest,
  messages: Messages,
): Promise<WorkerResult> {
  const { url, jobs } = request;
  const all = await libraries();
  const [redis, blocking] = await connectTwice(url, all);
  const queue = queueName(programFingerprint());
  const bench = openBench(redis, jobs, messages);
  const attendance = attend(stop, request, redis, queue, bench);
  const worker = new all.bullmq.Worker(queue, async ({ data }: { readonly data: unknown }) => bench.workOn(data), {
    // One more than the number of threads, so that the next batch is ready when a thread becomes free.
    connection: blocking,
    prefix: PREFIX,
    concurrency: jobs + 1,
    lockDuration: LOCK_MS,
    stalledInterval: LOCK_MS / 2,
    maxStalledCount: MOST_STALLED,
    drainDelay: WAIT_SECONDS,
    autorun: false,
  });
  worker.on('error', (error) => {
    attendance.note(error);
  });
  worker.on('failed', (_job, error) => {
    attendance.note(error);
  });
  const running = worker.run().catch((error: unknown) => {
    attendance.note(error);
  });
  messages.note(
    `running seeds from ${shownUrl(url)} with ${counted(jobs, 'thread')}; ` +
      'press Ctrl-C to stop after the current batches',
  );
  try {
    await attendance.untilOver();
  } finally {
    if (!(await finish(worker, Promise.all([running, attendance.leave()]), bench))) request.onStuck();
    redis.disconnect();
    blocking.disconnect();
  }
  return bench.result();
}

/**
 * Completes the running batches, and accepts no new ones. The batches have no time limit, but waiting for
 * Redis is limited to `FAREWELL_MS`. The normal `close` of BullMQ could wait for Redis forever. Returns whether
 * Redis has answered.
 */
async function finish(worker: Worker, farewell: Promise<unknown>, bench: Bench): Promise<boolean> {
  const answered = farewell.then(() => 'answered');
  await worker.pause(true);
  let answer: string | null;
  do {
    await bench.untilComputed();
    answer = await within(FAREWELL_MS, answered);
  } while (answer === null && bench.isComputing());
  await worker.close(true);
  await bench.close();
  return answer !== null;
}

/**
 * Registers this worker, so that campaigns can count it, and detects reasons to end. It never waits for
 * Redis, which can be unavailable.
 */
function attend(stop: AbortController, request: WorkerRequest, redis: Redis, queue: string, bench: Bench) {
  const { url, jobs, idleSeconds = Infinity } = request;
  const member = `${randomUUID()} ${jobs}`;
  const workers = presenceIn(redis, workersOf(queue));
  let signing: Promise<void> | null = null;
  let ending: WhitewaterError | null = null;
  let seenMs = performance.now();

  /** Ends the worker if Redis refused a command. After other errors, the batch or the command is repeated. */
  const note = (error: unknown): void => {
    if (error instanceof WhitewaterError) ending ??= error;
    else if (isRefusal(error)) ending ??= redisError(url, error);
    else return;
    stop.abort();
  };
  const sign = async (): Promise<void> => {
    try {
      await workers.sign(member);
      if (bench.idleSeconds() > 0) await refuseOtherPrograms(redis, queue);
    } catch (error) {
      note(error);
    }
  };
  const checkConnection = (): void => {
    const now = performance.now();
    if (redis.status === 'ready') seenMs = now;
    else if (now - seenMs > AWAY_MS) {
      note(
        failure(
          `--queue ${shownUrl(url)}: Redis has not answered for ${AWAY_MS / 60_000} minutes; ` +
            'start the worker again when it does',
        ),
      );
    }
  };
  /** Waits until the worker must end. Throws the error that caused this, if there is one. */
  const untilOver = async (): Promise<void> => {
    while (!stop.signal.aborted && bench.idleSeconds() < idleSeconds) {
      checkConnection();
      signing ??= sign().finally(() => {
        signing = null;
      });
      await sleep(SIGN_MS, undefined, { signal: stop.signal }).catch(() => undefined);
    }
    if (ending !== null) throw ending;
  };
  return { note, untilOver, leave: async () => workers.leave(member).catch(() => undefined) };
}

/** Throws if all waiting campaigns use other programs, because this worker would never have work. */
async function refuseOtherPrograms(redis: Redis, queue: string): Promise<void> {
  const queues = (await presenceIn(redis, CAMPAIGNS).members()).map((member) => member.split(' ')[1] ?? '');
  const [other] = queues;
  if (other === undefined || queues.includes(queue)) return;
  throw usageError(
    'this worker and the waiting campaign have different versions, systems or mutants ' +
      `(${queue} here, ${printable(other)} there); install the same program on both machines`,
  );
}
