/** Describes a stored campaign for `list`, `show` and `compare`. */
import type { ListedCampaign } from '../../../report/campaigns/campaigns-text.ts';
import type { CampaignRow } from '../../store/stored-campaign.ts';

/** Converts a stored campaign to a line of the list. */
export function listed(row: CampaignRow): ListedCampaign {
  const {
    id,
    started: begun,
    updated,
    status,
    system,
    profile,
    mutant,
    program_version: programVersion,
    first_seed: firstSeed,
  } = row;
  const {
    seeds,
    passed,
    failed,
    known_failures: knownFailures,
    unknown,
    digest,
    settings: { guided, shard, merged },
  } = row;
  return {
    id,
    begun,
    updated,
    status,
    system,
    profile,
    mutant,
    guided,
    shard: shard === null ? null : `${shard.index}/${shard.of}`,
    merged,
    programVersion,
    firstSeed,
    seeds,
    passed,
    failed,
    knownFailures,
    unknown,
    digest,
  };
}
