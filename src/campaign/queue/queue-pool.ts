/**
 * A pool whose workers are other processes, possibly on other machines. Batches of seeds go into a queue in
 * Redis, and the results return through a list. Each batch counts once, even if several workers ran it. If a
 * worker fails, another one runs its batch. If Redis loses a batch, it is queued again.
 */
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Queue } from 'bullmq';
import type { CommandLine } from '../../io/invocation.ts';
import type { Messages } from '../../io/messages.ts';
import type { SeedResult } from '../results/fold.ts';
import { type BatchResult, type BatchTask, type SeedPool, SEEDS, type SeedSpec } from '../workers/batch.ts';
import { WorkerPool } from '../workers/pool.ts';
import { answersKey, CAMPAIGNS, queueName, specKey, workersOf } from './names.ts';
import { type Presence, presenceIn, SIGN_MS } from './presence.ts';
import { programFingerprint } from './program-fingerprint.ts';
import { QueueHealth } from './queue-health.ts';
import {
  CONNECT_MS,
  connectTwice,
  FAREWELL_MS,
  isPassing,
  libraries,
  PREFIX,
  type Redis,
  redisError,
  within,
} from './redis.ts';
import { type Answer, type Job, jobOf, packSpec, unpackAnswer } from './wire.ts';

/** A batch is lost if it has no result, and has not been in the queue for this time. */
const LOST_MS = 5000;
/** After this many attempts, a batch runs in this process. */
const MOST_TRIES = 5;
/** After an interruption, the campaign waits this long for running batches. */
const HURRY_MS = 2000;
/** If a campaign stops renewing its settings, they expire after this time, and workers ignore its batches. */
const KEPT_SECONDS = 60;
/**
 * Limits for the threads of one worker and of all workers together. They also limit the number of queued
 * batches if a worker reports a wrong number.
 */
const MOST_THREADS = 1024;
const MOST_JOBS = 16_384;
const NOTHING: BatchResult = { results: [], wallMs: 0 };

interface UnderWay {
  readonly task: BatchTask;
  readonly answer: (result: BatchResult) => void;
  /** The last time when the batch was added to the queue or found there. */
  seenMs: number;
  tries: number;
}

export interface QueueSetup {
  readonly url: string;
  readonly spec: SeedSpec;
  /** The number of threads in this process, for batches that no worker could complete. */
  readonly threads: number;
  readonly messages: Messages;
  readonly commandLine: CommandLine;
  /** Called if Redis stays unavailable. There will be no more results. */
  readonly failed: (message: string) => void;
}

/** Opens the pool. Throws if Redis does not answer, so that a wrong address is reported at once. */
export async function openQueuePool(setup: QueueSetup): Promise<SeedPool> {
  const all = await libraries();
  const [redis, answers] = await connectTwice(setup.url, all);
  const name = queueName(programFingerprint());
  const queue = new all.bullmq.Queue<Job>(name, {
    connection: redis,
    prefix: PREFIX,
    streams: { events: { maxLen: 100 } },
  });
  queue.on('error', () => undefined);
  const pool = new QueuePool(setup, queue, redis, answers);
  try {
    await pool.start();
    return pool;
  } catch (error) {
    await pool.close();
    throw redisError(setup.url, error);
  }
}

class QueuePool implements SeedPool {
  /**
   * The number of threads of all workers. It is at least 1, so that there is work in the queue for the first
   * worker that starts.
   */
  jobs = 1;
  private readonly id = randomUUID();
  private readonly setup: QueueSetup;
  private readonly queue: Queue<Job>;
  private readonly redis: Redis;
  /** The connection that waits for results. It cannot be used for anything else. */
  private readonly answers: Redis;
  private readonly campaigns: Presence;
  private readonly workers: Presence;
  private readonly health: QueueHealth;
  /** The batches without a result, by their first seed. */
  private readonly underWay = new Map<number, UnderWay>();
  /** Batches whose results are not needed any more. */
  private readonly givenUp = new Set<number>();
  private here: SeedPool | null = null;
  private timer: NodeJS.Timeout | undefined;
  private hurryTimer: NodeJS.Timeout | undefined;
  private closed = false;
  private lookingAfter: Promise<void> | null = null;

  constructor(setup: QueueSetup, queue: Queue<Job>, redis: Redis, answers: Redis) {
    this.setup = setup;
    this.queue = queue;
    this.redis = redis;
    this.answers = answers;
    this.campaigns = presenceIn(redis, CAMPAIGNS);
    this.workers = presenceIn(redis, workersOf(queue.name));
    this.health = new QueueHealth(setup.url, setup.messages, setup.commandLine);
  }

  /** Registers the campaign, and starts to receive results. */
  async start(): Promise<void> {
    if (
      (await within(
        CONNECT_MS,
        this.lookAfter().then(() => true),
      )) === null
    ) {
      throw new Error('it has stopped answering');
    }
    this.timer = setInterval(() => {
      const problem = this.health.noteConnection(this.redis.status === 'ready');
      if (problem !== null) this.fail(problem);
      // Only one check at a time, because a check waits while Redis is unavailable.
      this.lookingAfter ??= this.lookAfter()
        .catch((error: unknown) => {
          this.note(error);
        })
        .finally(() => {
          this.lookingAfter = null;
        });
    }, SIGN_MS);
    void this.listen();
  }

  async run(task: BatchTask): Promise<BatchResult> {
    if (this.closed) return NOTHING;
    return new Promise((answer) => {
      this.underWay.set(task.from, { task, answer, seenMs: performance.now(), tries: 1 });
      this.ask(task);
    });
  }

  hurry(): void {
    this.here?.hurry();
    this.hurryTimer ??= setTimeout(() => {
      this.answerAll();
    }, HURRY_MS);
  }

  /** Removes batches that no worker has started, and all other data of the campaign in Redis. */
  async close(): Promise<void> {
    if (this.closed) return;
    this.closed = true;
    clearInterval(this.timer);
    clearTimeout(this.hurryTimer);
    await this.here?.close();
    this.answerAll();
    this.answers.disconnect();
    // Redis may be unavailable or refuse the commands. The remaining data then expires.
    if (this.redis.status === 'ready') {
      await within(
        FAREWELL_MS,
        this.leave().catch(() => undefined),
      );
    }
    this.redis.disconnect();
  }

  private async leave(): Promise<void> {
    await Promise.all([...this.givenUp].map(async (from) => this.queue.remove(this.jobId(from)).catch(() => 0)));
    await this.redis.del(specKey(this.id), answersKey(this.id));
    await this.campaigns.leave(this.member());
    await this.queue.close();
  }

  private ask(task: BatchTask): void {
    const options = { jobId: this.jobId(task.from), removeOnComplete: true, removeOnFail: true };
    this.queue.add('seeds', jobOf(this.id, task), options).catch((error: unknown) => {
      this.note(error);
    });
  }

  /** Receives results. Each batch counts only once. */
  private async listen(): Promise<void> {
    while (!this.closed) {
      try {
        const [, bytes] = (await this.answers.blpopBuffer(answersKey(this.id), 5)) ?? [];
        if (bytes !== undefined) this.take(unpackAnswer(bytes));
      } catch (error) {
        this.note(error);
        await sleep(SIGN_MS, undefined, { ref: false });
      }
    }
  }

  private take(answer: Answer | null): void {
    if (answer === null) {
      this.setup.messages.warn('a result in the queue is not valid; its seeds are run again');
      return;
    }
    const waiting = this.underWay.get(answer.from);
    if (waiting === undefined || !isWhole(answer, waiting.task)) return;
    this.underWay.delete(answer.from);
    waiting.answer(answer);
  }

  /** Renews the registration of the campaign, counts the workers, and searches for lost batches. */
  private async lookAfter(): Promise<void> {
    await this.redis.set(specKey(this.id), packSpec(this.setup.spec), 'EX', KEPT_SECONDS);
    await this.campaigns.sign(this.member());
    const threads = (await this.workers.members())
      .map((member) => Number(member.split(' ')[1]))
      .filter((each) => each >= 1 && each <= MOST_THREADS);
    this.jobs = Math.min(
      MOST_JOBS,
      Math.max(
        1,
        threads.reduce((sum, each) => sum + Math.floor(each), 0),
      ),
    );
    this.health.noteWorkers(threads.length);
    for (const waiting of this.underWay.values()) {
      if (performance.now() - waiting.seenMs > LOST_MS) await this.lookFor(waiting);
    }
  }

  private async lookFor(waiting: UnderWay): Promise<void> {
    const { task } = waiting;
    const state = await this.queue.getJobState(this.jobId(task.from));
    const isAnswered = !this.underWay.has(task.from);
    waiting.seenMs = performance.now();
    if (isAnswered || this.closed || (state !== 'unknown' && state !== 'failed')) return;
    // The job failed, for example because its worker ended.
    if (state === 'failed') await this.queue.remove(this.jobId(task.from));
    if (++waiting.tries <= MOST_TRIES) this.ask(task);
    else this.runHere(waiting);
  }

  /** Runs a batch in this process, because no worker could complete it. */
  private runHere({ task, answer }: UnderWay): void {
    const { threads, messages } = this.setup;
    messages.warn(`no worker has finished ${SEEDS.words(task)}; running them here`);
    this.underWay.delete(task.from);
    this.here ??= new WorkerPool<BatchTask, SeedResult>(SEEDS, { jobs: threads, source: null, warn: messages.warn });
    void this.here.run(task).then(answer);
  }

  /** Ignores temporary errors, because the command or the batch is repeated later. */
  private note(error: unknown): void {
    if (!isPassing(error)) this.fail(redisError(this.setup.url, error).message);
  }

  private fail(message: string): void {
    if (this.closed) return;
    this.setup.failed(`${message}; the results so far are stored: continue with --resume when Redis works again`);
    this.answerAll();
  }

  private answerAll(): void {
    for (const [from, { answer }] of this.underWay) {
      this.givenUp.add(from);
      answer(NOTHING);
    }
    this.underWay.clear();
  }

  private jobId(from: number): string {
    return `${this.id}-${from}`;
  }

  private member(): string {
    return `${this.id} ${this.queue.name}`;
  }
}

/** Whether the answer contains all seeds of the batch, or ends with one that ends the batch. */
function isWhole({ results }: Answer, task: BatchTask): boolean {
  const last = results.at(-1);
  return results.length === task.count || (results.length < task.count && last !== undefined && SEEDS.ends(task, last));
}
