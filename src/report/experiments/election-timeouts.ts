/** Presents `election-timeouts`: the figures of the paper's Figure 16, compared with the paper. */
import type { Compared, ElectionTimeoutsResult, ElectionTimeoutsRow } from '../../experiments/election-timeouts.ts';
import { lineChart } from '../svg/line-chart.ts';
import { counted, grouped, numberColumns, textColumns } from '../terminal/table.ts';
import { type Chart, chartOf, msText, type Presentation, type PresentedTable } from './presentation.ts';

export function presentElectionTimeouts(result: ElectionTimeoutsResult): Presentation {
  const { rows } = result;
  const apart = rows.filter(({ within }) => !within);
  return {
    name: 'election-timeouts',
    title: 'How long is a cluster without a leader? Figure 16 of the Raft paper',
    verdict:
      apart.length === 0
        ? { word: 'MATCHES THE PAPER', tone: 'good' }
        : { word: `${rows.length - apart.length} OF ${rows.length} ROWS MATCH THE PAPER`, tone: 'doubtful' },
    conditions: conditionsOf(result),
    tables: [comparison(rows)],
    words: wordsOf(rows),
    charts: [
      plotOf(rows, 'spread', 'Election timeouts with different ranges', 'log'),
      plotOf(rows, 'length', 'Election timeouts of different lengths', 'linear'),
    ],
    data: {
      head: ['timeouts', 'trials', 'paper_trials', 'figure', 'ms', 'paper_ms', 'low_ms', 'high_ms', 'within'],
      rows: rows.flatMap(({ name, trials, paperTrials, compared }) =>
        compared.map((one) => [
          name,
          trials,
          paperTrials,
          one.figure,
          one.ms,
          one.paperMs,
          one.lowMs,
          one.highMs,
          one.within,
        ]),
      ),
    },
  };
}

function conditionsOf(result: ElectionTimeoutsResult): readonly string[] {
  const { nodes, shortLogs, broadcastMs, oneWayUs, sync, timerLateUs } = result;
  const slowestUs = 2 * sync.medianUs - sync.minUs;
  return [
    `${nodes} nodes. The leader sends a heartbeat to all other nodes, ` +
      'and crashes at a random moment of the heartbeat interval, which is half of the shortest election timeout. ' +
      `${shortLogs} of the ${nodes - 1} other nodes lack its last entry, so they can't win. ` +
      'Each trial measures the time from the crash until another node has the votes of a majority.',
    'All rows use the same simulated network and disks, which were adjusted by hand to come close to the paper ' +
      `(docs/evidence/experiments.md): ${msText(oneWayUs[0] / 1000)} to ${msText(oneWayUs[1] / 1000)} ms ` +
      'from node to node, ' +
      `${msText(sync.minUs / 1000)} to ${msText(slowestUs / 1000)} ms for a disk sync (${sync.tailPpm / 10_000} % ` +
      `take longer), and timers that are up to ${msText(timerLateUs / 1000)} ms late. A request to all nodes took ` +
      `${msText(broadcastMs)} ms on average until the last reply, including disk writes; the paper says about 15 ms.`,
  ];
}

const FIGURES = ['p50', 'p90', 'p99', 'max', 'mean'] as const;

function comparison(rows: readonly ElectionTimeoutsRow[]): PresentedTable {
  return {
    caption:
      'Milliseconds without a leader, with the figure of the paper in brackets. A ! marks a difference ' +
      'that is too large for chance: two samples of the same distribution differ so much in 1 of 100 cases.',
    columns: [...textColumns('timeouts', 'result'), ...numberColumns('trials', ...FIGURES)],
    rows: rows.map((row) => [
      row.name,
      row.unfinished > 0 ? `${counted(row.unfinished, 'trial')} unfinished` : row.within ? 'matches' : 'differs',
      grouped(row.trials),
      ...FIGURES.map((figure) => cellOf(row.compared.find((one) => one.figure === figure))),
    ]),
  };
}

function cellOf(compared: Compared | undefined): string {
  if (compared === undefined) return '-';
  return `${compared.within ? '' : '! '}${msText(compared.ms)} (${grouped(compared.paperMs)})`;
}

function wordsOf(rows: readonly ElectionTimeoutsRow[]): readonly string[] {
  const all = rows.flatMap(({ name, compared }) => compared.map((one) => ({ ...one, name })));
  const apart = all.filter(({ within }) => !within);
  const expected = (all.length / 100).toFixed(1);
  const summary =
    `${all.length - apart.length} of ${all.length} figures match the paper within the sampling error (99 % ` +
    `confidence). Even with two samples of the same distribution, about ${expected} would not.`;
  const outside = apart.map(
    ({ name, figure, ms, paperMs, lowMs, highMs }) =>
      `${name}, ${figure}: ${msText(ms)} ms here. The paper has ${grouped(paperMs)} ms; a match would be ` +
      `${highMs === null ? `above ${msText(lowMs)}` : `between ${msText(lowMs)} and ${msText(highMs)}`} ms.`,
  );
  return [summary, ...outside, ...whatItSays(rows)];
}

/** The two conclusions that the paper draws from this figure, with the results of this experiment. */
function whatItSays(rows: readonly ElectionTimeoutsRow[]): readonly string[] {
  const figure = (row: string, name: string): number | undefined =>
    rows.find((one) => one.name === row)?.compared.find((one) => one.figure === name)?.ms;
  const [locked, little, more] = [figure('150-150', 'p50'), figure('150-155', 'p50'), figure('150-200', 'max')];
  const [short, shortMost] = [figure('12-24', 'mean'), figure('12-24', 'max')];
  if (
    locked === undefined ||
    little === undefined ||
    more === undefined ||
    short === undefined ||
    shortMost === undefined
  ) {
    return [];
  }
  return [
    'A little randomness is enough: ' +
      `the median falls from ${msText(locked / 1000)} s with equal timeouts to ${msText(little)} ms with timeouts ` +
      `that differ by up to 5 ms. If they differ by up to 50 ms, the longest time is ${msText(more)} ms.`,
    `Short timeouts give short gaps: with 12 to 24 ms the mean time without a leader is ${msText(short)} ms, ` +
      `and the longest ${msText(shortMost)} ms.`,
  ];
}

function plotOf(
  rows: readonly ElectionTimeoutsRow[],
  plot: ElectionTimeoutsRow['plot'],
  title: string,
  scale: 'linear' | 'log',
): Chart {
  const shown = rows.filter((row) => row.plot === plot && row.cumulative.length > 0);
  const medians = shown.map(
    ({ name, compared }) =>
      `${name} ms: half of the trials within ${msText(compared.find(({ figure }) => figure === 'p50')?.ms ?? 0)} ms`,
  );
  const longest = Math.max(100_000, ...shown.map(({ cumulative }) => cumulative.at(-1)?.[0] ?? 0));
  const caption =
    'Each line shows the share of trials that had a new leader within this time, as in Figure 16 of the paper.';
  return chartOf(plot, caption, (width) =>
    lineChart({
      title,
      subtitle: 'share of trials with a new leader, by time since the crash',
      width,
      description: `${title}. ${medians.join('; ')}.`,
      x: { label: 'time without a leader', unit: 'ms', scale, domain: scale === 'log' ? [50, longest] : [0, 600] },
      y: {
        label: 'share of trials',
        scale: 'linear',
        domain: [0, 1],
        format: (share) => `${Math.round(100 * share)} %`,
      },
      series: shown.map(({ name, cumulative }) => ({ name: `${name} ms`, points: cumulative, step: true })),
    }),
  );
}
