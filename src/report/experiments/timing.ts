/** Presents `timing`: whether a heartbeat interval and election timeouts are sensible. */
import {
  askedRows,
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
import { timingAdvice } from './timing-advice.ts';
import { changeText, settingText, shareText, spanText, splitText } from './timing-words.ts';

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
    words: verdicts.flatMap(({ asked, verdict }) => timingAdvice(result, asked, verdict)),
    charts: request.rttsMs.map((rttMs) => plotOf(rttMs, rows)),
    data: dataOf(rows),
  };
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
  const inAll = first === undefined ? '' : `, with ${first.hours.toFixed(1)} hours of virtual time in all`;
  return [
    `${nodes} nodes. A disk sync takes ${plainMs(diskMs)} ms (median), ${lossPercent} % of messages are lost, ` +
      `and a leader fails once in ${spanText(mtbfSeconds)}.`,
    `${counted(seeds, 'trial')} for each setting${inAll}. ` +
      'No node fails until the end of a trial, when the leader crashes at a random moment.',
  ];
}

const COLUMNS =
  'p50 and p99: milliseconds without a leader after a crash. Split: crashes after which the first election had no ' +
  'winner. Needless: elections that replaced a working leader. Leaderless: all time without a leader. Commit: ' +
  'milliseconds until a write is committed. Heartbeats/s: heartbeat messages and their replies per second.';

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
