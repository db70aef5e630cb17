/**
 * Stored campaigns as text: the list of campaigns, and the comparison of two.
 */
import { printable } from '../../base/printable.ts';
import type { Frequency } from '../../base/statistics.ts';
import type { CampaignComparison, ComparedSignature } from '../../campaign/results/compare.ts';
import type { CampaignSummary } from '../../campaign/results/summary-type.ts';
import { type Advice, adviceLines } from '../terminal/advice.ts';
import type { Paint } from '../terminal/paint.ts';
import { percent } from '../terminal/percent.ts';
import { counted, grouped, table } from '../terminal/table.ts';
import { indented, wrap } from '../terminal/wrap.ts';

/** A campaign in the list. `list --json` prints the same object. */
export interface ListedCampaign extends Pick<CampaignSummary, Listed> {
  readonly id: number;
  /** In ISO 8601 format, in UTC. */
  readonly begun: string;
  /** The time at which data of the campaign was last stored. */
  readonly updated: string;
  /** A campaign that was killed also has the status `running`. */
  readonly status: 'running' | 'interrupted' | 'failed' | 'ended';
  /** The shard as in `2/5`, or null if the campaign is not a shard. */
  readonly shard: string | null;
  readonly merged: boolean;
  readonly programVersion: string;
}

type Listed =
  | 'system'
  | 'profile'
  | 'mutant'
  | 'guided'
  | 'firstSeed'
  | 'seeds'
  | 'passed'
  | 'failed'
  | 'knownFailures'
  | 'unknown'
  | 'digest';

const STATES: { readonly [status in ListedCampaign['status']]: string } = {
  running: 'unfinished',
  interrupted: 'interrupted',
  failed: 'failed',
  ended: 'finished',
};

/** The most recent campaigns come last, where a terminal shows them. */
export function campaignsText(campaigns: readonly ListedCampaign[], next: Advice, width: number, paint: Paint): string {
  const rows = campaigns.map((campaign) => {
    const { id, begun, status, seeds, failed, unknown } = campaign;
    return [
      String(id),
      timeText(begun),
      STATES[status],
      grouped(seeds),
      grouped(failed),
      grouped(unknown),
      subjectText(campaign),
    ];
  });
  return [
    table(['id', 'started (UTC)', 'status', 'seeds', 'violations', 'unknown', 'campaign'], rows, [0, 3, 4, 5]),
    ...(campaigns.some(({ status }) => status === 'running')
      ? wrap(
          'An unfinished campaign is still running, or was killed. To continue a killed one: campaign --resume ID',
          width,
        ).map(paint.dim)
      : []),
    ...(next.length === 0 ? [] : ['', ...adviceLines(next, width, paint)]),
  ].join('\n');
}

export function subjectText({ system, profile, mutant, guided, shard, merged }: ListedCampaign): string {
  return printable(
    [
      `${system}${mutant === null ? '' : ` broken by ${mutant}`}, ${profile}`,
      ...(guided ? ['guided'] : []),
      ...(shard === null ? [] : [`shard ${shard}`]),
      ...(merged ? ['merged'] : []),
    ].join(', '),
  );
}

/** Formats a time as `2026-12-17 06:05`. */
function timeText(iso: string): string {
  return iso.slice(0, 16).replace('T', ' ');
}

/** The line above the results of a stored campaign. */
export function storedHeading(campaign: ListedCampaign, paint: Paint): string {
  const { id, begun, status, programVersion } = campaign;
  return paint.dim(`campaign ${id}, started ${timeText(begun)} UTC with version ${programVersion}, ${STATES[status]}`);
}

/**
 * Describes one round of an endless campaign in a line. `today` says how long the campaign has run on this
 * day.
 */
export function roundText(
  { id, profile, seeds, firstSeed, failed, knownFailures, unknown }: ListedCampaign,
  today: string,
): string {
  const range = seeds === 0 ? 'no seeds' : `${counted(seeds, 'seed')} (${firstSeed} to ${firstSeed + seeds - 1})`;
  const undecided = unknown === 0 ? '' : `, ${grouped(unknown)} without a verdict`;
  const what =
    failed === 0
      ? unknown === 0
        ? 'passed'
        : 'no violation'
      : failed === knownFailures
        ? counted(failed, 'known violation')
        : 'NEW VIOLATION';
  return `campaign ${id}, ${printable(profile)}: ${range}: ${what}${undecided}; ${today}`;
}

/** The maximum number of signatures in each table. */
const MOST_LISTED = 20;

/** A stored campaign with its name, which includes the store. */
export interface NamedCampaign {
  readonly name: string;
  readonly campaign: ListedCampaign;
}

/** A comparison, with the settings in which the two campaigns differ. */
export interface NamedComparison extends CampaignComparison {
  /** Each as in `profile: default, crashes`. */
  readonly differentSettings: readonly string[];
}

export function comparisonText(
  comparison: NamedComparison,
  before: NamedCampaign,
  after: NamedCampaign,
  width: number,
  paint: Paint,
): string {
  const { differentSettings, new: fresh, gone, rarer, moreFrequent, same, goalsLost, goalsGained } = comparison;
  const verdict = fresh.length > 0 ? paint.bad(`${fresh.length} NEW`) : paint.good('NOTHING NEW');
  const describe = ({ name, campaign }: NamedCampaign): string =>
    `${name}: ${counted(campaign.seeds, campaign.guided ? 'run' : 'seed')} of ${subjectText(campaign)}, ` +
    `version ${campaign.programVersion}`;
  const list = (title: string, signatures: readonly ComparedSignature[], isDoubtful: boolean): readonly string[] =>
    signatures.length === 0 ? [] : ['', paint.bold(title), ...signatureTable(signatures, isDoubtful)];
  return [
    paint.bold(verdict),
    `before  ${describe(before)}`,
    `after   ${describe(after)}`,
    ...(differentSettings.length === 0
      ? []
      : wrap(`The settings differ: ${differentSettings.map(printable).join('; ')}`, width)
    ).map(paint.doubtful),
    ...list('New', fresh, false),
    ...fresh
      .flatMap(({ replay }) => (replay === null ? [] : [`  replay: ${paint.command(replay)}`]))
      .slice(0, MOST_LISTED),
    ...list('Gone', gone, true),
    ...list('Slower to find', rarer, true),
    ...list('Faster to find', moreFrequent, true),
    ...(same.length === 0
      ? []
      : ['', `${counted(same.length, 'signature')} in both campaigns, without a significant difference in frequency`]),
    ...goalLines('no longer reached', goalsLost, width, paint),
    ...goalLines('reached only in the later campaign', goalsGained, width, paint),
  ].join('\n');
}

function signatureTable(signatures: readonly ComparedSignature[], isDoubtful: boolean): readonly string[] {
  const rows = signatures
    .slice(0, MOST_LISTED)
    .map(({ signature, class: checkerClass, before, after, chance }) => [
      frequencyText(before),
      frequencyText(after),
      ...(isDoubtful ? [percent(chance)] : []),
      checkerClass,
      printable(signature),
    ]);
  const more = signatures.length - rows.length;
  return [
    table(['before', 'after', ...(isDoubtful ? ['by chance'] : []), 'class', 'signature'], rows, []),
    ...(more > 0 ? [`... and ${counted(more, 'more signature')}`] : []),
  ];
}

/** Formats a frequency as `1 in 12`, which is the average number of seeds until the violation is found. */
function frequencyText({ count, seeds }: Frequency): string {
  return count === 0
    ? `0 in ${grouped(seeds)}`
    : `1 in ${seeds / count < 9.5 ? String(Number((seeds / count).toPrecision(2))) : grouped(seeds / count)}`;
}

function goalLines(what: string, goals: readonly string[], width: number, paint: Paint): readonly string[] {
  return goals.length === 0
    ? []
    : ['', ...indented(`Goals ${what}: ${goals.map(printable).join(', ')}`, width, '').map(paint.doubtful)];
}
