/**
 * Finds the stored campaigns that `merge` combines, and checks that they fit together: they must be complete,
 * have the same settings, and have consecutive seeds. Otherwise it throws an error that says what is missing.
 */
import { usageError } from '../../../io/exit.ts';
import { type CommandLine, shown } from '../../../io/invocation.ts';
import type { StoredPart } from '../../store/store.ts';
import type { CampaignRow } from '../../store/stored-campaign.ts';
import type { StoreOptions } from '../request.ts';
import { campaignName, findCampaign } from './references.ts';
import { differences } from './what-ran.ts';

export interface Part extends StoredPart {
  readonly row: CampaignRow;
}

/**
 * Returns the parts in the order of their seeds. `given` contains folders of stores or single campaigns, as
 * on the command line.
 */
export function findParts(given: readonly string[], place: StoreOptions): readonly Part[] {
  return neededOf(
    given.flatMap((each) => partsIn(each, place)),
    place.commandLine,
  );
}

/**
 * Finds the campaigns that a folder stands for: its latest campaign. If that is a shard, all shards of the
 * same campaign are included.
 */
function partsIn(given: string, place: StoreOptions): readonly Part[] {
  const { store, id, isExact } = findCampaign(given, place);
  const rows = store.rows();
  // Skip the results of earlier merges, unless there is nothing else.
  const last = isExact ? store.row(id) : (rows.findLast(({ settings }) => !settings.merged) ?? store.row(id));
  const { shard } = last.settings;
  if (shard === null || isExact) return [{ store, id: last.id, row: last }];
  const newest = new Map<number, Part>();
  for (const row of rows) {
    const own = row.settings.shard;
    if (own === null || own.of !== shard.of || difference(last, row) !== null) continue;
    // If a shard was started again but is unfinished, use the complete one.
    if (row.status === 'ended' || newest.get(own.index)?.row.status !== 'ended') {
      newest.set(own.index, { store, id: row.id, row });
    }
  }
  return [...newest.values()];
}

/**
 * Checks that the parts fit together, and sorts them by their seeds. If `--stop-on-first` ended a part, the
 * later parts are left out.
 */
function neededOf(parts: readonly Part[], commandLine: CommandLine): readonly Part[] {
  const sorted = [...parts].sort((a, b) => a.row.first_seed - b.row.first_seed || a.id - b.id);
  const needed: Part[] = [];
  for (const part of sorted) {
    const before = needed.at(-1);
    if (before?.row.stopped === true) break;
    refuseNoPart(part);
    if (part.row.status !== 'ended') {
      throw usageError(
        `${campaignName(part)} is unfinished; continue it first: ` +
          commandLine('campaign', '--resume', part.id, '--out', shown(part.store.folder)),
      );
    }
    if (before !== undefined) checkNeighbours(before, part);
    needed.push(part);
  }
  checkShards(needed);
  return needed;
}

function refuseNoPart(part: Part): void {
  const {
    settings: { guided },
    series,
  } = part.row;
  if (guided) {
    throw usageError(`${campaignName(part)} is guided: its runs depend on each other, so it cannot be merged`);
  }
  if (series !== null) {
    throw usageError(
      `${campaignName(part)} is a round of an endless campaign. ` +
        'The store keeps only its results, so it cannot be merged',
    );
  }
}

function checkNeighbours(before: Part, part: Part): void {
  const other = difference(before.row, part.row);
  if (other !== null) {
    throw usageError(
      `${campaignName(before)} and ${campaignName(part)} cannot be merged, because their settings differ (${other})`,
    );
  }
  const [end, start] = [before.row.first_seed + before.row.seeds, part.row.first_seed];
  if (start < end) {
    throw usageError(`${partName(before)} and ${partName(part)} overlap: both ran seed ${start}; name each shard once`);
  }
  if (start > end && part.row.settings.shard === null) {
    throw usageError(
      `seeds ${end} to ${start - 1} are missing between ${campaignName(before)} and ${campaignName(part)}; ` +
        'add the folder that contains them',
    );
  }
}

/** All shards must be present, up to the one that `--stop-on-first` ended. */
function checkShards(parts: readonly Part[]): void {
  const shard = parts[0]?.row.settings.shard ?? null;
  if (shard === null) return;
  const there = new Set(parts.map(({ row }) => row.settings.shard?.index));
  const wanted = parts.at(-1)?.row.stopped === true ? Math.max(...[...there].map((index) => index ?? 0)) : shard.of;
  const missing = Array.from({ length: wanted }, (_, i) => i + 1)
    .filter((index) => !there.has(index))
    .map((index) => `${index}/${shard.of}`);
  if (missing.length === 0) return;
  throw usageError(
    `${missing.length === 1 ? `shard ${missing.join('')} is` : `shards ${missing.join(', ')} are`} missing; ` +
      `add the folder that contains ${missing.length === 1 ? 'it' : 'them'}`,
  );
}

/** Returns the first setting that differs between two campaigns and prevents a merge, or null. */
function difference(one: CampaignRow, other: CampaignRow): string | null {
  const more = ({ program_version: version, settings }: CampaignRow): readonly (readonly [string, string])[] => [
    ['version', version],
    ['--stop-on-first', String(settings.stopOnFirst)],
    ['--shrink-attempts', String(settings.setup.shrinkAttempts)],
    ['known bugs', Object.keys(settings.knownSignatures).sort().join(' ')],
    [
      'seeds of all shards',
      settings.shard === null ? 'no shards' : `${settings.shard.seeds} from ${settings.shard.from}`,
    ],
  ];
  const others = new Map(more(other));
  const [first] = differences(one, other);
  const found = more(one).find(([name, value]) => value !== others.get(name));
  return first ?? (found === undefined ? null : `${found[0]}: ${found[1]}, ${others.get(found[0]) ?? ''}`);
}

function partName(part: Part): string {
  const { shard } = part.row.settings;
  return `${shard === null ? '' : `shard ${shard.index}/${shard.of}, `}${campaignName(part)}`;
}
