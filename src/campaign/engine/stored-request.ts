/**
 * Converts the options of a campaign to the form in the store, and back.
 */
import { resolve } from 'node:path';
import { shown } from '../../io/invocation.ts';
import { systemSource } from '../../loading/systems.ts';
import type { StoredSettings } from '../store/settings.ts';
import type { CampaignRequest, LocalOptions, StoreOptions } from './request.ts';

/** Returns all settings that are stored, except those that depend on the system. */
export function keptRequest(request: CampaignRequest): Omit<StoredSettings, 'setup' | 'knownSignatures' | 'merged'> {
  const {
    seeds = null,
    seconds = null,
    from,
    guided,
    shard = null,
    mutant = null,
    profile = null,
    nodes = null,
    stopAt,
    stopOnFirst,
  } = request;
  const { known, shrinkAttempts = null, system, fixed } = request;
  const source = systemSource(system);
  return {
    seeds,
    seconds,
    from,
    guided,
    shard,
    mutant,
    profile,
    nodes,
    stopAt,
    stopOnFirst,
    known: known === undefined ? null : resolve(known),
    shrinkAttempts,
    system: source.type !== 'name' ? source.file : (system ?? null),
    ...(fixed === undefined ? {} : { fixed }),
  };
}

/**
 * Returns the options of a stored campaign. `place` contains the options that do not affect the result, such
 * as the output folder.
 */
export function requestOf(settings: StoredSettings, place: Partial<LocalOptions> & StoreOptions): CampaignRequest {
  const { out, html = false, force = false, commandLine, queue, jobs = 1 } = place;
  const {
    seeds,
    seconds,
    from,
    guided,
    shard,
    mutant,
    profile,
    nodes,
    stopAt,
    stopOnFirst,
    known,
    shrinkAttempts,
    system,
    fixed,
  } = settings;
  return {
    seeds: seeds ?? undefined,
    seconds: seconds ?? undefined,
    from,
    guided,
    shard: shard ?? undefined,
    mutant: mutant ?? undefined,
    profile: profile ?? undefined,
    nodes: nodes ?? undefined,
    fixed,
    stopAt,
    stopOnFirst,
    known: known === null ? undefined : shown(known),
    shrinkAttempts: shrinkAttempts ?? undefined,
    system: system === null ? undefined : shown(system),
    out,
    continues: false,
    html,
    force,
    commandLine,
    queue,
    jobs,
  };
}
