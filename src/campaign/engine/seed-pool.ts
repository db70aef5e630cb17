/** Chooses where the seeds of a campaign run, and in which batches. */
import { swarmOptions } from '../../loading/run-options.ts';
import { type BatchTask, runBatch, type SeedPool, SEEDS, type SeedSpec } from '../workers/batch.ts';
import { BatchSize } from '../workers/batch-size.ts';
import { WorkerPool } from '../workers/pool.ts';
import type { CampaignContext } from './context.ts';
import type { CampaignRequest, CampaignSubject } from './request.ts';

/**
 * The target duration of a batch for workers on other machines. It is longer than usual, so that a thousand
 * workers cause only a thousand batches a second.
 */
const QUEUED_BATCH_MS = 1000;

/** Returns workers of this machine, or of a queue. `failed` is called if the queue stays unavailable. */
export async function openSeedPool(
  request: CampaignRequest,
  subject: CampaignSubject,
  context: CampaignContext,
  failed: (message: string) => void,
): Promise<SeedPool> {
  const { queue: url, seeds = Infinity, commandLine } = request;
  const { source, system } = subject;
  const jobs = Math.min(request.jobs, seeds);
  if (url !== undefined) {
    const { openQueuePool } = await import('../queue/queue-pool.ts');
    const spec = seedSpecOf(request, subject);
    return openQueuePool({ url, spec, threads: jobs, messages: context, commandLine, failed });
  }
  // Only a built-in system can run in this thread. A user's system may never return, or end the process.
  const own = source.type === 'name' ? { items: seeds, run: (task: BatchTask) => runBatch(task, system) } : null;
  return new WorkerPool(SEEDS, { jobs, source, warn: context.warn, reserve: context.reserve }, own);
}

/** Batches for other machines are larger. If runs can't be repeated, each may take as long as its virtual time. */
export function seedBatchSize({ queue }: CampaignRequest, { system }: CampaignSubject): BatchSize {
  return new BatchSize(
    queue === undefined ? undefined : QUEUED_BATCH_MS,
    system.isRepeatable === false ? 1 : undefined,
  );
}

export function seedSpecOf(
  { mutant, nodes, fixed, stopAt }: CampaignRequest,
  { source, profile, known }: CampaignSubject,
): SeedSpec {
  const swarm = swarmOptions(mutant, nodes, fixed);
  return { source, profile: profile.name, stopAt, swarm, measures: true, known: new Set(known.keys()) };
}
