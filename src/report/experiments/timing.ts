/** Presents `timing`: whether a heartbeat interval and election timeouts are sensible. */
import {
  askedRows,
  MUCH_LESS,
  neighboursOf,
  type TimingResult,
  type TimingRow,
  type TimingAssessment,
  verdictOn,
} from '../../experiments/timing.ts';
import type { Tone } from '../html/parts.ts';
import { barChart } from '../svg/bar-chart.ts';
import { counted, grouped, numberColumns, textColumns } from '../terminal/table.ts';
import {
  type Chart,
  chartOf,
  distributionCells,
  msText,
  plainMs,
  type Presentation,
  type PresentedTable,
  usText,
} from './presentation.ts';

export function presentTiming(result: TimingResult): Presentation {
  const { request, rows } = result;
  const verdicts = askedRows(result).map((asked) => ({ asked, verdict: verdictOn(result, asked) }));
  return {
    name: 'timing',
    title:
      `Is a heartbeat interval of ${plainMs(request.heartbeatMs)} ms ` +
      `with election timeouts of ${settingText(request)} sensible?`,
    verdict: overall(verdicts.map(({ verdict }) => verdict)),
    conditions: conditionsOf(result),
    tables: request.rttsMs.map((rttMs, i) => tableOf(rttMs, rows, i === 0)),
    words: verdicts.flatMap(({ asked, verdict }) => paragraphs(result, asked, verdict)),
    charts: request.rttsMs.map((rttMs) => plotOf(rttMs, rows)),
    data: dataOf(rows),
  };
}

function settingText({ electionMinMs, electionMaxMs }: Pick<TimingRow, 'electionMinMs' | 'electionMaxMs'>): string {
  return `${plainMs(electionMinMs)} to ${plainMs(electionMaxMs)} ms`;
}

const WORDS: { readonly [sense in TimingAssessment['sense']]: { readonly word: string; readonly tone: Tone } } = {
  sensible: { word: 'SENSIBLE', tone: 'good' },
  slow: { word: 'SLOWER THAN NECESSARY', tone: 'doubtful' },
  tight: { word: 'LITTLE MARGIN', tone: 'doubtful' },
  unworkable: { word: 'DOES NOT WORK', tone: 'bad' },
};

/** Returns a single verdict if it is the same for all round-trip times. */
function overall(verdicts: readonly TimingAssessment[]): { readonly word: string; readonly tone: Tone } {
  const senses = [...new Set(verdicts.map(({ sense }) => sense))];
  const [only] = senses;
  return senses.length === 1 && only !== undefined ? WORDS[only] : { word: 'DEPENDS ON THE NETWORK', tone: 'doubtful' };
}

function conditionsOf({ request, rows }: TimingResult): readonly string[] {
  const { nodes, diskMs, lossPercent, mtbfSeconds, seeds } = request;
  const [first] = rows;
  return [
    `${nodes} nodes. A disk sync takes ${plainMs(diskMs)} ms (median), ${lossPercent} % of messages are lost, ` +
      `and a leader fails once in ${spanText(mtbfSeconds)}.`,
    `${counted(seeds, 'trial')} ` +
      `for each setting${first === undefined ? '' : `, with ${first.hours.toFixed(1)} hours of virtual time in all`}. No node fails until the end of a trial, when the leader crashes at a random moment.`,
  ];
}

export function spanText(seconds: number): string {
  if (seconds >= 2 * 86_400) return `${grouped(seconds / 86_400)} days`;
  if (seconds >= 7200) return `${grouped(seconds / 3600)} hours`;
  return seconds >= 120 ? `${grouped(seconds / 60)} minutes` : `${grouped(seconds)} s`;
}

const COLUMNS =
  'p50 and p99: milliseconds without a leader after a crash. Split: crashes after which the first election had no ' +
  'winner. Needless: elections that replaced a working leader. Leaderless: all time without a leader. Commit: ' +
  'milliseconds until a write is committed. Heartbeats/s: heartbeat messages and their replies per second.';

/** The changes as a table shows them. The JSON and CSV output keep the names of the experiment. */
const CHANGES: ReadonlyMap<string | null, string> = new Map([
  [null, 'your setting'],
  ['half as long timeouts', 'timeouts half as long'],
  ['twice as long timeouts', 'timeouts twice as long'],
  ['all twice as fast', 'everything twice as fast'],
  ['all five times as fast', 'everything 5 times as fast'],
  ['timeouts a quarter as spread', 'timeout range 1/4 as wide'],
  ['timeouts twice as spread', 'timeout range twice as wide'],
]);

function changeText({ change }: Pick<TimingRow, 'change'>): string {
  return CHANGES.get(change) ?? change ?? '';
}

function tableOf(rttMs: number, rows: readonly TimingRow[], isFirst: boolean): PresentedTable {
  return {
    caption: `Round trip ${plainMs(rttMs)} ms.${isFirst ? ` ${COLUMNS}` : ''}`,
    columns: [
      ...textColumns('setting'),
      ...numberColumns(
        'heartbeat',
        'timeouts',
        'p50',
        'p99',
        'split',
        'needless',
        'leaderless',
        'commit p50',
        'commit p99',
        'heartbeats/s',
      ),
    ],
    rows: rows
      .filter((row) => row.rttMs === rttMs)
      .map((row) => [
        changeText(row),
        plainMs(row.heartbeatMs),
        `${plainMs(row.electionMinMs)}-${plainMs(row.electionMaxMs)}`,
        usText(row.leaderlessUs?.p50),
        usText(row.leaderlessUs?.p99),
        splitText(row),
        String(row.needless),
        shareText(row.leaderlessShare),
        usText(row.commitUs?.p50),
        usText(row.commitUs?.p99),
        grouped(row.heartbeatsPerSecond),
      ]),
  };
}

function splitText({ splits, failures }: TimingRow): string {
  return failures === 0 ? '-' : `${((100 * splits) / failures).toFixed(1)} %`;
}

/** A share of all time: in percent, or as seconds per month if it is small. */
function shareText(share: number): string {
  const secondsPerMonth = share * 30 * 86_400;
  if (share >= 0.01) return `${(100 * share).toFixed(1)} %`;
  return secondsPerMonth >= 100 ? `${grouped(secondsPerMonth)} s/month` : `${secondsPerMonth.toFixed(2)} s/month`;
}

const OPENING: { readonly [sense in TimingAssessment['sense']]: string } = {
  sensible: 'the setting is sensible',
  slow: 'the setting works, but a new leader takes longer than necessary',
  tight: 'the setting works, but with little margin',
  unworkable: 'the setting does not work',
};

function paragraphs(result: TimingResult, asked: TimingRow, verdict: TimingAssessment): readonly string[] {
  const { mtbfSeconds } = result.request;
  const { timeoutInBroadcasts, mtbfInTimeouts, spareHeartbeats } = verdict;
  const rule = `The rule is broadcast time ≪ election timeout ≪ time between failures (Raft §5.6). Here a request to all nodes took ${usText(
    asked.broadcastUs,
  )} ms until the last reply, the shortest timeout is ${times(timeoutInBroadcasts)} as long, and the time between failures is ${times(mtbfInTimeouts)} the longest timeout.`;
  const lost =
    spareHeartbeats === 0
      ? 'A single lost heartbeat can start an election.'
      : `${spareHeartbeats === 1 ? 'One heartbeat' : `${grouped(spareHeartbeats)} heartbeats in a row`} ` +
        'can be lost without an election.';
  const failure =
    asked.leaderlessUs === null
      ? 'No trial elected a new leader.'
      : `After a crash, the median time without a leader was ${usText(asked.leaderlessUs.p50)} ms; in 99 % of cases it was at most ${usText(asked.leaderlessUs.p99)} ms. With one failure in ${spanText(
          mtbfSeconds,
        )}, and with the needless elections, the total time without a leader is ${shareText(asked.leaderlessShare)}.`;
  return [
    `Round trip ${plainMs(asked.rttMs)} ms: ${OPENING[verdict.sense]}. ${rule} ${lost}`,
    `${failure} ${needlessWords(asked)}`,
    betterWords(asked, verdict, neighboursOf(result, asked)),
  ];
}

function times(factor: number): string {
  return factor >= 1e6
    ? `${factor.toExponential(0).replace('e+', ' x 10^')} times`
    : `${factor >= 10 ? grouped(factor) : factor.toFixed(1)} times`;
}

function needlessWords({ needless, hours, needlessPerHourMost }: TimingRow): string {
  const most = `at most ${needlessPerHourMost.toFixed(1)} per hour, with 95 % confidence`;
  return needless === 0
    ? `No working leader was replaced in ${hours.toFixed(1)} hours (${most}).`
    : `Working leaders were replaced ${counted(needless, 'time')} in ${hours.toFixed(1)} hours (${most}).`;
}

function betterWords(
  asked: TimingRow,
  { better, sense, timeoutInBroadcasts, spareHeartbeats }: TimingAssessment,
  neighbours: readonly TimingRow[],
): string {
  if (better !== null) {
    const cost =
      better.heartbeatsPerSecond > asked.heartbeatsPerSecond
        ? `It needs ${grouped(better.heartbeatsPerSecond - asked.heartbeatsPerSecond)} ` +
          'more heartbeat messages per second.'
        : 'It has less margin: the shortest timeout is then ' +
          `${times((1000 * better.electionMinMs) / (better.broadcastUs ?? 1))} the broadcast time.`;
    return `Better: ${changedTo(better)}. In 99 % of cases there is then a new leader within ${usText(better.leaderlessUs?.p99)} ms instead of ${usText(
      asked.leaderlessUs?.p99,
    )} ms. ${cost}`;
  }
  if (sense !== 'tight' && sense !== 'unworkable')
    return 'No similar setting is clearly better and still follows the rule.';
  if (timeoutInBroadcasts >= MUCH_LESS) {
    if (asked.needless > 0) return calmerWords(asked, neighbours);
    return spareHeartbeats === 0
      ? 'More frequent heartbeats would give more margin.'
      : 'Shorter timeouts would give more margin.';
  }
  const longer = neighbours.find(({ change }) => change === 'twice as long timeouts');
  const wanted =
    'The rule needs a shortest timeout of at least ten broadcast times, ' +
    `which is ${msText((10 * asked.electionMinMs) / Math.max(timeoutInBroadcasts, 1e-9))} ms here.`;
  return longer === undefined
    ? wanted
    : `${wanted} With timeouts twice as long, ${splitText(longer)} of the first elections had no winner instead of ${splitText(
        asked,
      )}, and the median time without a leader was ${usText(longer.leaderlessUs?.p50)} ms instead of ${usText(asked.leaderlessUs?.p50)} ms.`;
}

/** Timeouts are long enough, but working leaders are replaced. */
function calmerWords(asked: TimingRow, neighbours: readonly TimingRow[]): string {
  const calmest = [...neighbours].sort(
    (one, other) =>
      one.needless - other.needless || (one.leaderlessUs?.p99 ?? Infinity) - (other.leaderlessUs?.p99 ?? Infinity),
  )[0];
  if (calmest === undefined || calmest.needless >= asked.needless)
    return 'No similar setting has fewer needless elections.';
  return `Fewer needless elections: ${changedTo(calmest)}. There were ${grouped(calmest.needless)} instead of ${grouped(
    asked.needless,
  )}. In 99 % of cases there was a new leader within ${usText(calmest.leaderlessUs?.p99)} ms instead of ${usText(
    asked.leaderlessUs?.p99,
  )} ms, with ${grouped(calmest.heartbeatsPerSecond)} heartbeat messages per second instead of ${grouped(
    asked.heartbeatsPerSecond,
  )}.`;
}

function changedTo(row: TimingRow): string {
  return (
    `${changeText(row)}, ` +
    `which is a heartbeat interval of ${plainMs(row.heartbeatMs)} ms with timeouts of ${settingText(row)}`
  );
}

function plotOf(rttMs: number, rows: readonly TimingRow[]): Chart {
  const shown = rows.filter((row) => row.rttMs === rttMs);
  const name = `rtt-${String(rttMs).replace('.', '_')}`;
  const caption =
    'The bar is the median. The thin line ends at p99, which is also in brackets: ' +
    '99 % of crashes had a new leader within this time.';
  return chartOf(name, caption, (width) =>
    barChart({
      title: `Time without a leader after a crash, round trip ${plainMs(rttMs)} ms`,
      width,
      subtitle: 'median and p99 in milliseconds',
      description: shown
        .map(
          (row) =>
            `${nameOf(row)}: ` +
            `half within ${usText(row.leaderlessUs?.p50)} ms, 99 % within ${usText(row.leaderlessUs?.p99)} ms.`,
        )
        .join(' '),
      bars: shown.map((row) => ({
        name: nameOf(row),
        value: (row.leaderlessUs?.p50 ?? 0) / 1000,
        isFaint: row.change !== null,
        range: [(row.leaderlessUs?.p50 ?? 0) / 1000, (row.leaderlessUs?.p99 ?? 0) / 1000],
        note: `(${usText(row.leaderlessUs?.p99)})`,
      })),
      format: msText,
    }),
  );
}

function nameOf(row: TimingRow): string {
  return `${changeText(row)}: ${plainMs(row.heartbeatMs)}, ${plainMs(row.electionMinMs)}-${plainMs(row.electionMaxMs)}`;
}

function dataOf(rows: readonly TimingRow[]): Presentation['data'] {
  return {
    head: [
      'rtt_ms',
      'setting',
      'heartbeat_ms',
      'election_min_ms',
      'election_max_ms',
      'failures',
      'unfinished',
      'leaderless_p50_us',
      'leaderless_p90_us',
      'leaderless_p99_us',
      'leaderless_max_us',
      'leaderless_mean_us',
      'splits',
      'split_chance_closed_form',
      'needless',
      'hours',
      'leaderless_share',
      'commits',
      'commit_p50_us',
      'commit_p99_us',
      'heartbeats_per_second',
      'broadcast_us',
    ],
    rows: rows.map((row) => [
      row.rttMs,
      row.change ?? 'as asked',
      row.heartbeatMs,
      row.electionMinMs,
      row.electionMaxMs,
      row.failures,
      row.unfinished,
      ...distributionCells(row.leaderlessUs),
      row.splits,
      row.splitChance,
      row.needless,
      row.hours,
      row.leaderlessShare,
      row.commitUs?.count ?? 0,
      row.commitUs?.p50 ?? null,
      row.commitUs?.p99 ?? null,
      row.heartbeatsPerSecond,
      row.broadcastUs,
    ]),
  };
}
