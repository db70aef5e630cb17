/** Completes the options of a new campaign with the defaults, which the command and `runCampaign` share. */
import { availableParallelism } from 'node:os';
import { usageError } from '../../io/exit.ts';
import { readValues } from '../../loading/fixed-values.ts';
import { DEFAULT_STOP_AT } from '../../loading/run-options.ts';
import { seedsOfShard } from '../results/shard.ts';
import type { Caller } from './context.ts';
import type { CampaignOptions } from './options.ts';
import { type CampaignRequest, DEFAULT_OUT } from './request.ts';

/** Throws if options contradict each other, or if a fixed value is invalid. */
export function newRequest(options: CampaignOptions, { commandLine, calledAs }: Caller): CampaignRequest {
  const { system, seconds, profile, mutant, known, shrinkAttempts, queue } = options;
  const { guided = false, stopAt = DEFAULT_STOP_AT, stopOnFirst = false } = options;
  const { out = DEFAULT_OUT, html = false, force = false, jobs = availableParallelism() } = options;
  return {
    ...partOf(options),
    ...readValues(wordsOf(options.set), options.nodes),
    system,
    seconds,
    profile,
    mutant: mutant === 'none' ? undefined : mutant,
    known,
    shrinkAttempts,
    queue,
    guided,
    stopAt,
    stopOnFirst,
    out,
    html,
    force,
    jobs,
    continues: options.continue ?? false,
    commandLine,
    calledAs,
  };
}

/** Returns the fixed values as values of `--set`. */
function wordsOf(set: CampaignOptions['set'] = []): readonly string[] {
  if (Array.isArray(set)) return set.map(String);
  return Object.entries(set).map(
    ([name, value]) => `${name}=${typeof value === 'string' ? value : JSON.stringify(value)}`,
  );
}

/** Returns the seeds to run. For a shard, these are only the seeds of this shard. */
function partOf({
  shard,
  seeds,
  from = 0,
  guided = false,
  seconds,
}: CampaignOptions): Pick<CampaignRequest, 'seeds' | 'from' | 'shard'> {
  if (shard === undefined) return { seeds, from, shard };
  const { index, of } = shard;
  if (seeds === undefined) {
    throw usageError(`--shard ${index}/${of} needs --seeds N: the number of seeds of all shards together`);
  }
  if (seconds !== undefined) {
    throw usageError(`--shard ${index}/${of}: a shard must run all of its seeds; remove --time`);
  }
  if (guided) {
    throw usageError(
      `--shard ${index}/${of}: a guided campaign learns from its own runs and cannot be split; ` +
        'remove --shard or --guided',
    );
  }
  if (seeds < of) throw usageError(`--shard ${index}/${of}: ${seeds} seeds are too few for ${of} shards`);
  return { ...seedsOfShard({ from, seeds }, shard), shard: { ...shard, from, seeds } };
}
