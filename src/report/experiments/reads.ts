/** Presents `reads`: the cost and the freshness of each way to read, compared with the theory. */
import type { ReadsResult, ReadsRow } from '../../experiments/reads.ts';
import { barChart } from '../svg/bar-chart.ts';
import { lineChart } from '../svg/line-chart.ts';
import { grouped, numberColumns, textColumns } from '../terminal/table.ts';
import {
  type Chart,
  chartOf,
  distributionCells,
  msText,
  type Presentation,
  type PresentedTable,
  usText,
} from './presentation.ts';

export function presentReads(result: ReadsResult): Presentation {
  const { rows } = result;
  return {
    name: 'reads',
    title: 'Five ways to read: what they cost, and how often they return stale data',
    verdict: rows.every(({ asPromised }) => asPromised)
      ? { word: 'MATCHES THE THEORY', tone: 'good' }
      : { word: 'DIFFERS FROM THE THEORY', tone: 'bad' },
    conditions: conditionsOf(result),
    tables: [costs(rows), freshness(rows)],
    words: wordsOf(rows),
    charts: [latencies(rows), staleShares(rows)],
    data: dataOf(rows),
  };
}

function conditionsOf({ world, rows }: ReadsResult): readonly string[] {
  const { nodes, oneWay, sync } = world;
  const [first] = rows;
  return [
    `Costs: ${nodes} nodes without faults, ` +
      `with ${msText((2 * oneWay.medianUs) / 1000)} ms for a round trip and ${msText(sync.medianUs / 1000)} ms ` +
      'for a disk sync. One client reads; another reads and writes through the log. The messages and syncs ' +
      'of a read are those that it caused, or that its answer waited for. Heartbeats belong to no read.',
    `Stale data: ${grouped(first?.runs ?? 0)} runs of the profile reads for each way, with the same seeds. ` +
      'Leaders are partitioned, paused and replaced, and clocks drift. ' +
      'A read is stale if a client had already seen a later state before the read was requested.',
  ];
}

function costs(rows: readonly ReadsRow[]): PresentedTable {
  return {
    caption:
      'Without faults. Round trips and syncs: what most reads waited for, with the theory in brackets. ' +
      'Messages and all syncs: the average for one read in the whole cluster. ' +
      'p50 and p99: milliseconds at the node that was asked.',
    columns: [...textColumns('way'), ...numberColumns('round trips', 'syncs', 'messages', 'all syncs', 'p50', 'p99')],
    rows: rows.map((row) => [
      row.title,
      `${row.roundTrips} (${tripsText(row)})`,
      `${row.syncs} (${row.promised.syncs})`,
      row.messages.toFixed(1),
      row.allSyncs.toFixed(1),
      usText(row.latencyUs?.p50),
      usText(row.latencyUs?.p99),
    ]),
  };
}

function tripsText({
  promised: {
    roundTrips: [least, most],
  },
}: ReadsRow): string {
  return least === most ? String(least) : `${least} to ${most}`;
}

function freshness(rows: readonly ReadsRow[]): PresentedTable {
  return {
    caption:
      'With faults. Share: the share of stale reads, with 95 % confidence if reads are independent. ' +
      "Not linearizable: runs whose history can't be explained if every read returns the latest value.",
    columns: [
      ...textColumns('way'),
      ...numberColumns('reads', 'stale', 'share', 'runs', 'not linearizable'),
      ...textColumns('theory'),
    ],
    rows: rows.map((row) => [
      row.title,
      grouped(row.chaosReads),
      grouped(row.stale),
      shareText(row),
      grouped(row.runs),
      grouped(row.runsNotLinearizable),
      row.promised.words,
    ]),
  };
}

function shareText({ stale, staleShare: { low, high } }: ReadsRow): string {
  if (stale === 0) return `below ${(100 * high).toPrecision(1)} %`;
  return `${(100 * low).toFixed(1)} to ${(100 * high).toFixed(1)} %`;
}

function wordsOf(rows: readonly ReadsRow[]): readonly string[] {
  const fresh = rows.filter(({ promised }) => promised.isFresh);
  const reads = fresh.reduce((sum, { chaosReads }) => sum + chaosReads, 0);
  const stale = fresh.reduce((sum, row) => sum + row.stale, 0);
  const notFresh = rows.filter(({ promised }) => !promised.isFresh);
  return [
    `Of ${grouped(reads)} reads in the ${fresh.length} ways that guarantee the latest state, ` +
      `${stale === 0 ? 'none was' : `${grouped(stale)} were`} stale.`,
    ...notFresh.map(
      (row) =>
        `Of ${grouped(row.chaosReads)} ${row.plural}, ${grouped(row.stale)} were stale. ` +
        'This shows that the same runs reveal stale reads.',
    ),
    ...rows
      .filter(({ violations }) => violations.length > 0)
      .map(({ plural, violations }) => `Checkers reported violations with ${plural}: ${violations.join(', ')}.`),
    ...rows.flatMap(followWords),
  ];
}

/** Explains why reads of the same kind had different costs, if they had. */
function followWords(row: ReadsRow): readonly string[] {
  const { way, plural, roundTripsMean, roundTrips, syncsMean, syncs } = row;
  if (way === 'follower') {
    return [
      `Most ${plural} took ${roundTrips} round trips (${roundTripsMean.toFixed(2)} on average): ` +
        'one to ask the leader, and one in which the leader confirms that it still leads.',
    ];
  }
  return syncsMean === syncs
    ? []
    : [`On average ${plural} waited for ${syncsMean.toFixed(2)} syncs, because some had to wait for a write.`];
}

function latencies(rows: readonly ReadsRow[]): Chart {
  const longestMs = 1.5 * Math.max(...rows.map(({ latencyUs }) => (latencyUs?.p90 ?? 0) / 1000), 1);
  const caption =
    'Without faults, and without the way from the client to the node and back. ' +
    'Lease reads and stale reads take no time at the node.';
  return chartOf('latency', caption, (width) =>
    lineChart({
      title: 'Latency of reads',
      subtitle: 'share of reads answered, by time at the node that was asked',
      width,
      description: rows
        .map(
          ({ title, latencyUs }) =>
            `${title}: half within ${usText(latencyUs?.p50)} ms, 99 % within ${usText(latencyUs?.p99)} ms.`,
        )
        .join(' '),
      x: { label: 'time', unit: 'ms', scale: 'linear', domain: [0, longestMs] },
      y: {
        label: 'share of reads',
        scale: 'linear',
        domain: [0, 1],
        format: (share) => `${Math.round(100 * share)} %`,
      },
      series: rows.map(({ title, cumulative }) => ({
        name: title,
        points: [[0, 0] as const, ...cumulative],
        step: true,
      })),
    }),
  );
}

function staleShares(rows: readonly ReadsRow[]): Chart {
  return chartOf(
    'stale',
    'All ways ran with the same seeds. The intervals are correct if reads are independent.',
    (width) =>
      barChart({
        title: 'Stale reads in runs with faults',
        subtitle: 'percent of reads, with 95 % confidence intervals',
        width,
        description: rows
          .map(({ title, stale, chaosReads }) => `${title}: ${grouped(stale)} of ${grouped(chaosReads)}.`)
          .join(' '),
        bars: rows.map((row) => ({
          name: row.title,
          value: row.chaosReads === 0 ? 0 : (100 * row.stale) / row.chaosReads,
          range: [100 * row.staleShare.low, 100 * row.staleShare.high],
          note: `% (${grouped(row.stale)} of ${grouped(row.chaosReads)})`,
          group: row.promised.isFresh ? 0 : 1,
        })),
        format: (value) => (value === 0 ? '0' : value.toFixed(1)),
      }),
  );
}

function dataOf(rows: readonly ReadsRow[]): Presentation['data'] {
  return {
    head: [
      'way',
      'reads',
      'round_trips',
      'round_trips_mean',
      'round_trips_promised_least',
      'round_trips_promised_most',
      'syncs',
      'syncs_mean',
      'syncs_promised',
      'messages',
      'all_syncs',
      'latency_p50_us',
      'latency_p90_us',
      'latency_p99_us',
      'latency_max_us',
      'latency_mean_us',
      'chaos_reads',
      'stale',
      'runs',
      'runs_not_linearizable',
      'runs_unknown',
      'promised',
      'as_promised',
    ],
    rows: rows.map((row) => [
      row.way,
      row.reads,
      row.roundTrips,
      row.roundTripsMean,
      ...row.promised.roundTrips,
      row.syncs,
      row.syncsMean,
      row.promised.syncs,
      row.messages,
      row.allSyncs,
      ...distributionCells(row.latencyUs),
      row.chaosReads,
      row.stale,
      row.runs,
      row.runsNotLinearizable,
      row.runsUnknown,
      row.promised.words,
      row.asPromised,
    ]),
  };
}
