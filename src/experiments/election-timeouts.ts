/**
 * The experiment `election-timeouts`. It repeats the Raft paper's measurement of the time without a leader
 * after a crash (§9.3, Fig. 16), and checks whether each figure matches the paper's within the sampling
 * error.
 */
import { at } from '../base/assert.ts';
import { ascending, cumulative, deviationOf, meanOf, percentile, rankOf, ranksBelow } from '../base/statistics.ts';
import { type ExperimentWorld, uniform } from './experiment-world.ts';
import type { FailoverSample, FailoverTrial } from './failover.ts';
import { FIGURE_16, type PaperRow } from './paper.ts';
import { type Experiment, samplesOf } from './trial.ts';

/**
 * The simulated machines for all rows. The paper does not describe its machines well enough, so these values
 * were chosen by hand, as docs/evidence/experiments.md explains: the network and the disks so that few figures lie
 * outside their intervals, the delay of timers by the row 150-150.
 */
export const LOGCABIN = {
  oneWay: uniform(100, 300),
  sync: { minUs: 400, medianUs: 3000, tailPpm: 80_000, maxUs: 20_000 },
  timerLateUs: 80,
} as const;

const NODES = 5;
const SHORT_LOGS = 2;

/** If each of a row's five figures matches in 99 % of cases, all five match in at least 95 %. */
export const CONFIDENCE = 0.99;
/** The quantile of the normal distribution for this confidence. */
const Z = 2.575829;

const FIGURES = [
  ['p50', 500],
  ['p90', 900],
  ['p99', 990],
  ['max', 1000],
] as const;
export type FigureName = (typeof FIGURES)[number][0] | 'mean';

/** One figure and the paper's value for it, in milliseconds. */
export interface Compared {
  readonly figure: FigureName;
  readonly ms: number;
  readonly paperMs: number;
  /**
   * The interval that contains the paper's figure with 99 % confidence if both samples have the same
   * distribution. `highMs` is null if there is no upper limit.
   */
  readonly lowMs: number;
  readonly highMs: number | null;
  readonly within: boolean;
}

export interface ElectionTimeoutsRow {
  readonly name: string;
  readonly plot: PaperRow['plot'];
  readonly trials: number;
  readonly paperTrials: number;
  /** The number of trials that reached the maximum number of events before there was a new leader. */
  readonly unfinished: number;
  readonly compared: readonly Compared[];
  readonly within: boolean;
  /** The average number of terms that were started until there was a new leader. */
  readonly terms: number;
  /** Points [ms, share of the trials] of the cumulative distribution, for the plot. */
  readonly cumulative: readonly (readonly [number, number])[];
}

export interface ElectionTimeoutsResult {
  readonly experiment: 'election-timeouts';
  readonly nodes: number;
  readonly shortLogs: number;
  readonly oneWayUs: readonly [number, number];
  readonly sync: ExperimentWorld['sync'];
  readonly timerLateUs: number;
  /**
   * The average time from the start of a candidate's election until the last of the other nodes has replied,
   * including all disk writes.
   */
  readonly broadcastMs: number;
  readonly rows: readonly ElectionTimeoutsRow[];
  readonly events: number;
}

/** Each row has `trials` trials, but 150-150 has a tenth, as in the paper. `from` is the first seed. */
export function electionTimeouts(trials: number, from: number): Experiment<ElectionTimeoutsResult> {
  const counts = FIGURE_16.map((row) => Math.max(1, Math.round((trials * row.trials) / 1000)));
  return {
    trials: FIGURE_16.flatMap((row, i) => Array.from({ length: at(counts, i) }, (_, n) => trialOf(row, from + n))),
    fold(all) {
      const samples = samplesOf(all, 'failover');
      const starts = counts.map((_, i) => counts.slice(0, i).reduce((sum, count) => sum + count, 0));
      const { oneWay, sync, timerLateUs } = LOGCABIN;
      return {
        experiment: 'election-timeouts',
        nodes: NODES,
        shortLogs: SHORT_LOGS,
        oneWayUs: [oneWay.minUs, oneWay.maxUs],
        sync,
        timerLateUs,
        broadcastMs: tenths(meanOf(samples.flatMap(({ broadcastUs }) => broadcastUs ?? [])) / 1000),
        rows: FIGURE_16.map((row, i) => rowOf(row, samples.slice(at(starts, i), at(starts, i) + at(counts, i)))),
        events: samples.reduce((sum, { events }) => sum + events, 0),
      };
    },
  };
}

function trialOf({ name, electionMinMs, electionMaxMs }: PaperRow, seed: number): FailoverTrial {
  const electionTimeoutMinUs = 1000 * electionMinMs;
  return {
    type: 'failover',
    seed: `figure-16/${name}/${seed}`,
    shortLogs: SHORT_LOGS,
    world: {
      nodes: NODES,
      heartbeatUs: electionTimeoutMinUs / 2,
      electionTimeoutMinUs,
      electionTimeoutMaxUs: 1000 * electionMaxMs + LOGCABIN.timerLateUs,
      oneWay: LOGCABIN.oneWay,
      sync: LOGCABIN.sync,
      lossPpm: 0,
    },
  };
}

function rowOf(paper: PaperRow, samples: readonly FailoverSample[]): ElectionTimeoutsRow {
  const sorted = ascending(samples.flatMap(({ leaderlessUs }) => leaderlessUs ?? [])).map((us) => us / 1000);
  const compared = sorted.length === 0 ? [] : compare(paper, sorted);
  return {
    name: paper.name,
    plot: paper.plot,
    trials: samples.length,
    paperTrials: paper.trials,
    unfinished: samples.length - sorted.length,
    compared,
    within: compared.length > 0 && compared.every(({ within }) => within),
    terms: tenths(meanOf(samples.map(({ terms }) => terms))),
    cumulative: cumulative(sorted),
  };
}

/** Compares our values, in ascending order, with the figures of the paper. */
export function compare(paper: PaperRow, sorted: readonly number[]): readonly Compared[] {
  const percentiles = FIGURES.flatMap(([figure, permille]) => {
    const paperMs = paper[figure];
    if (paperMs === null) return [];
    return [comparePercentile(figure, permille, { paperMs, paperTrials: paper.trials }, sorted)];
  });
  return [...percentiles, compareMean(paper, sorted)];
}

function comparePercentile(
  figure: FigureName,
  permille: number,
  paper: { readonly paperMs: number; readonly paperTrials: number },
  sorted: readonly number[],
): Compared {
  const { paperMs, paperTrials } = paper;
  const { low, high } = ranksBelow(sorted.length, paperTrials, rankOf(permille, paperTrials), CONFIDENCE);
  // The paper gives whole milliseconds, so its exact value can be up to 0.5 ms lower or higher.
  const below = sorted.filter((ms) => ms < paperMs - 0.5).length;
  const notAbove = sorted.filter((ms) => ms < paperMs + 0.5).length;
  return {
    figure,
    ms: tenths(percentile(sorted, permille)),
    paperMs,
    lowMs: low === 0 ? 0 : tenths(at(sorted, low - 1)),
    highMs: high >= sorted.length ? null : tenths(at(sorted, high)),
    within: notAbove >= low && below <= high,
  };
}

/** Uses the central limit theorem. The paper gives no standard deviation, so ours stands for both. */
function compareMean({ mean: paperMs, trials }: PaperRow, sorted: readonly number[]): Compared {
  const ms = meanOf(sorted);
  const reach = Z * deviationOf(sorted) * Math.sqrt(1 / sorted.length + 1 / trials);
  return {
    figure: 'mean',
    ms: tenths(ms),
    paperMs,
    lowMs: tenths(Math.max(0, ms - reach)),
    highMs: tenths(ms + reach),
    within: Math.abs(ms - paperMs) <= reach + 0.5,
  };
}

function tenths(value: number): number {
  return Math.round(10 * value) / 10;
}
