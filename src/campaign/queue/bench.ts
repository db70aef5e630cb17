/**
 * Executes the jobs that a worker takes from a queue. It validates each job, runs it, and sends the results
 * to the campaign.
 */
import type { Messages } from '../../io/messages.ts';
import { type BatchResult, type BatchTask, SEEDS } from '../workers/batch.ts';
import { WorkerPool } from '../workers/pool.ts';
import { answersKey, specKey } from './names.ts';
import type { Redis } from './redis.ts';
import { type Answer, type Job, packAnswer, parseJob, taskOf, unpackSpec } from './wire.ts';

/** Results that no campaign fetches expire after this time. */
const KEPT_SECONDS = 3600;
const MOST_WARNINGS = 5;

/** Counts of the jobs that a worker has executed. */
export interface WorkerResult {
  readonly batches: number;
  readonly seeds: number;
  /** Jobs that were invalid, or that this program cannot run. */
  readonly refused: number;
}

export type Bench = ReturnType<typeof openBench>;

export function openBench(redis: Redis, threads: number, { warn }: Messages) {
  const pool = new WorkerPool(SEEDS, { jobs: threads, source: null, warn });
  /** The batches that are running in threads. Batches that only wait for Redis are not included. */
  const computing = new Set<Promise<unknown>>();
  let result: WorkerResult = { batches: 0, seeds: 0, refused: 0 };
  let underWay = 0;
  let idleSinceMs = performance.now();

  const refuse = (reason: string): void => {
    result = { ...result, refused: result.refused + 1 };
    if (result.refused <= MOST_WARNINGS) warn(`refused: ${reason}`);
  };

  const compute = async (task: BatchTask): Promise<BatchResult> => {
    const batch = pool.run(task);
    computing.add(batch);
    return batch.finally(() => {
      computing.delete(batch);
    });
  };

  const carryOut = async (data: unknown): Promise<void> => {
    const job = parseJob(data);
    if (job === null) {
      refuse('a job in the queue is not valid; only campaigns may write to this queue');
      return;
    }
    const json = await redis.get(specKey(job.campaign));
    // The campaign has ended, so the results are not needed.
    if (json === null) return;
    const spec = unpackSpec(json);
    const task = spec === null ? null : taskOf(job, spec);
    if (task === null) {
      refuse(`campaign ${job.campaign} needs a system, profile, mutant or plan that this program does not have`);
      return;
    }
    const { results, wallMs } = await compute(task);
    if (results.length === 0) throw new Error('the worker is ending');
    await sendAnswer(redis, job, { from: job.from, results, wallMs });
    result = { ...result, batches: result.batches + 1, seeds: result.seeds + results.length };
  };

  return {
    /** Executes a job. `data` can be anything that is in the queue. */
    workOn: async (data: unknown): Promise<void> => {
      underWay++;
      await carryOut(data).finally(() => {
        underWay--;
        idleSinceMs = performance.now();
      });
    },
    /** The time since the last job ended, or 0 while there are jobs. */
    idleSeconds: () => (underWay > 0 ? 0 : (performance.now() - idleSinceMs) / 1000),
    isComputing: () => computing.size > 0,
    untilComputed: async () => {
      while (computing.size > 0) await Promise.allSettled(computing);
    },
    result: () => result,
    close: async () => pool.close(),
  };
}

async function sendAnswer(redis: Redis, { campaign }: Job, answer: Answer): Promise<void> {
  const key = answersKey(campaign);
  const replies = await redis.multi().rpush(key, packAnswer(answer)).expire(key, KEPT_SECONDS).exec();
  const refusal = replies?.find(([error]) => error !== null)?.[0];
  if (refusal !== undefined && refusal !== null) throw refusal;
}
