/**
 * The experiment `timing`: are these heartbeats and election timeouts sensible? It measures clusters with the
 * requested setting and with similar ones, under load and after a crash of the leader. It then applies the
 * paper's rule: broadcast time ≪ election timeout ≪ time between failures (Raft §5.6).
 */
import { type Distribution, distributionOf, type Interval, meanOf, wilson } from '../base/statistics.ts';
import type { Micros } from '../protocol.ts';
import { type ExperimentWorld, uniform } from './experiment-world.ts';
import type { ServiceSample, ServiceTrial } from './service.ts';
import { splitVoteChance } from './split-votes.ts';
import { type Experiment, samplesOf } from './trial.ts';

export interface TimingRequest extends Omit<Setting, 'change'> {
  /** The round-trip times between nodes. Each one is measured separately. */
  readonly rttsMs: readonly number[];
  /** The mean time between failures of one node, in seconds. */
  readonly mtbfSeconds: number;
  readonly nodes: number;
  /** The median duration of a sync. */
  readonly diskMs: number;
  readonly lossPercent: number;
  /** The number of trials for each setting and round-trip time. */
  readonly seeds: number;
  readonly from: number;
}

/** One combination of timing settings. */
export interface Setting {
  /** How this setting differs from the requested one. Null for the requested setting itself. */
  readonly change: string | null;
  readonly heartbeatMs: number;
  readonly electionMinMs: number;
  readonly electionMaxMs: number;
}

export interface TimingRow extends Setting {
  readonly rttMs: number;
  /** The time without a leader after a crash, in microseconds. Null if there was never a new one. */
  readonly leaderlessUs: Distribution | null;
  readonly failures: number;
  readonly unfinished: number;
  /** The number of crashes after which the first election had no winner. */
  readonly splits: number;
  readonly splitShare: Interval;
  /** The calculated probability of a split vote, if all nodes start their timeouts at the same time. */
  readonly splitChance: number;
  /** How often a working leader was replaced, in how many hours of virtual time. */
  readonly needless: number;
  readonly hours: number;
  /** The observed rate, and its upper limit with 95 % confidence. */
  readonly needlessPerHour: number;
  readonly needlessPerHourMost: number;
  /** The share of time without a leader, due to crashes (see `mtbfSeconds`) and needless elections. */
  readonly leaderlessShare: number;
  readonly commitUs: Distribution | null;
  /** The number of heartbeats and replies per second in an idle cluster. */
  readonly heartbeatsPerSecond: number;
  /** The average time for a request to all other nodes and their replies, including disk writes. */
  readonly broadcastUs: Micros | null;
}

export interface TimingResult {
  readonly experiment: 'timing';
  readonly request: TimingRequest;
  readonly rows: readonly TimingRow[];
  readonly events: number;
}

/** The duration of the load in each trial, in requested heartbeat intervals. */
const WORK_HEARTBEATS = 200;

export function timing(request: TimingRequest): Experiment<TimingResult> {
  const settings = settingsAround(request);
  const arms = request.rttsMs.flatMap((rttMs) => settings.map((setting) => ({ setting, rttMs })));
  const { seeds } = request;
  return {
    trials: arms.flatMap(({ setting, rttMs }) =>
      Array.from({ length: seeds }, (_, n) => trialOf(request, setting, rttMs, request.from + n)),
    ),
    fold(all) {
      const samples = samplesOf(all, 'service');
      return {
        experiment: 'timing',
        request,
        rows: arms.map(({ setting, rttMs }, i) =>
          rowOf(request, setting, rttMs, samples.slice(i * seeds, (i + 1) * seeds)),
        ),
        events: samples.reduce((sum, { events }) => sum + events, 0),
      };
    },
  };
}

/** Returns the requested setting, then those that differ in one respect. Omits impossible ones. */
export function settingsAround(request: TimingRequest): readonly Setting[] {
  const { heartbeatMs, electionMinMs, electionMaxMs } = request;
  const spreadMs = electionMaxMs - electionMinMs;
  const scaled = (change: string, heartbeat: number, election: number): Setting => ({
    change,
    heartbeatMs: heartbeatMs * heartbeat,
    electionMinMs: electionMinMs * election,
    electionMaxMs: electionMaxMs * election,
  });
  const spread = (change: string, newSpreadMs: number): Setting => ({
    change,
    heartbeatMs,
    electionMinMs,
    electionMaxMs: electionMinMs + newSpreadMs,
  });
  const all: readonly Setting[] = [
    { change: null, heartbeatMs, electionMinMs, electionMaxMs },
    scaled('heartbeats twice as often', 0.5, 1),
    scaled('half as long timeouts', 1, 0.5),
    scaled('twice as long timeouts', 1, 2),
    scaled('all twice as fast', 0.5, 0.5),
    scaled('all five times as fast', 0.2, 0.2),
    spread('timeouts a quarter as spread', spreadMs / 4),
    spread('timeouts twice as spread', Math.max(2 * spreadMs, 1)),
  ];
  // The heartbeat interval must be at least one microsecond, and shorter than the election timeout.
  return all.filter((setting) => setting.heartbeatMs < setting.electionMinMs && setting.heartbeatMs >= 0.001);
}

function us(ms: number): Micros {
  return Math.max(1, Math.round(1000 * ms));
}

function worldOf({ nodes, diskMs, lossPercent }: TimingRequest, setting: Setting, rttMs: number): ExperimentWorld {
  const oneWayUs = us(rttMs / 2);
  const syncUs = us(diskMs);
  return {
    nodes,
    heartbeatUs: us(setting.heartbeatMs),
    electionTimeoutMinUs: us(setting.electionMinMs),
    electionTimeoutMaxUs: Math.max(us(setting.electionMinMs), us(setting.electionMaxMs)),
    // One message in a thousand takes longer, and one sync in a hundred.
    oneWay: { ...uniform(Math.floor(oneWayUs * 0.8), Math.ceil(oneWayUs * 1.2)), tailPpm: 1000, maxUs: 100 * oneWayUs },
    sync: { ...uniform(Math.floor(syncUs / 2), Math.ceil(1.5 * syncUs)), tailPpm: 10_000, maxUs: 100 * syncUs },
    lossPpm: Math.round(10_000 * lossPercent),
  };
}

function trialOf(request: TimingRequest, setting: Setting, rttMs: number, seed: number): ServiceTrial {
  const world = worldOf(request, setting, rttMs);
  return { type: 'service', seed: `timing/${seed}`, world, workUs: WORK_HEARTBEATS * us(request.heartbeatMs) };
}

const HOUR_US = 3_600_000_000;

function rowOf(request: TimingRequest, setting: Setting, rttMs: number, samples: readonly ServiceSample[]): TimingRow {
  const world = worldOf(request, setting, rttMs);
  const leaderlessUs = distributionOf(samples.flatMap((sample) => sample.leaderlessUs ?? []));
  const failures = leaderlessUs?.count ?? 0;
  const splits = samples.filter((sample) => sample.leaderlessUs !== null && sample.terms > 1).length;
  const sum = (figure: (sample: ServiceSample) => number): number =>
    samples.reduce((total, sample) => total + figure(sample), 0);
  const needless = sum((sample) => sample.needless);
  const hours = sum(({ workUs }) => workUs) / HOUR_US;
  const needlessShare =
    sum(({ needlessUs }) => needlessUs) /
    Math.max(
      1,
      sum(({ workUs }) => workUs),
    );
  const broadcasts = samples.flatMap(({ broadcastUs }) => broadcastUs ?? []);
  return {
    ...setting,
    rttMs,
    leaderlessUs,
    failures,
    unfinished: samples.length - failures,
    splits,
    splitShare: wilson(splits, failures),
    splitChance: splitVoteChance(request.nodes, request.nodes - 1, heardAfter(world)),
    needless,
    hours,
    needlessPerHour: needless / hours,
    needlessPerHourMost: mostOf(needless) / hours,
    leaderlessShare: Math.min(1, needlessShare + shareAfterFailures(leaderlessUs, request.mtbfSeconds)),
    commitUs: distributionOf(samples.flatMap(({ commitsUs }) => commitsUs)),
    heartbeatsPerSecond: Math.round((2 * (request.nodes - 1) * 1000) / setting.heartbeatMs),
    broadcastUs: broadcasts.length === 0 ? null : Math.round(meanOf(broadcasts)),
  };
}

/**
 * Returns the time until the others receive a candidate's request (one disk write and one message), as a
 * fraction of the range of election timeouts.
 */
function heardAfter({ oneWay, sync, electionTimeoutMaxUs, electionTimeoutMinUs }: ExperimentWorld): number {
  return (oneWay.medianUs + sync.medianUs) / Math.max(1, electionTimeoutMaxUs - electionTimeoutMinUs);
}

/** Returns the share of time without a leader if each leader fails once in `mtbfSeconds`. */
function shareAfterFailures(leaderlessUs: Distribution | null, mtbfSeconds: number): number {
  if (leaderlessUs === null) return 1;
  return leaderlessUs.mean / (1_000_000 * mtbfSeconds + leaderlessUs.mean);
}

/**
 * Returns the upper limit of the 95 % confidence interval for the expected number of events if `seen` events
 * were observed. Assumes a Poisson distribution, and is accurate to 0.1.
 */
function mostOf(seen: number): number {
  if (seen === 0) return 3.7;
  const root = 1 - 1 / (9 * (seen + 1)) + 1.96 / (3 * Math.sqrt(seen + 1));
  return (seen + 1) * root * root * root;
}

/** Returns the rows of the requested setting, one for each round-trip time. */
export function askedRows({ rows }: TimingResult): readonly TimingRow[] {
  return rows.filter(({ change }) => change === null);
}

/** Returns the other rows with the same round-trip time. */
export function neighboursOf({ rows }: TimingResult, asked: TimingRow): readonly TimingRow[] {
  return rows.filter((row) => row.rttMs === asked.rttMs && row !== asked);
}

export type Sense = 'sensible' | 'slow' | 'tight' | 'unworkable';

export interface TimingAssessment {
  readonly sense: Sense;
  /** The shortest election timeout divided by the broadcast time. */
  readonly timeoutInBroadcasts: number;
  /** The time between failures of a node divided by the longest election timeout. */
  readonly mtbfInTimeouts: number;
  /** The number of consecutive heartbeats that can be lost without an election. */
  readonly spareHeartbeats: number;
  /** A setting that shortens the time without a leader, without more needless elections. Or null. */
  readonly better: TimingRow | null;
}

/** The factor that stands for ≪ in the paper's rule: an order of magnitude. */
export const MUCH_LESS = 10;
/**
 * If the shortest election timeout is less than this many broadcast times, elections start before all nodes
 * can have answered a heartbeat.
 */
const TOO_TIGHT = 2;
/** A better setting reduces the time without a leader to less than this fraction. */
const WORTHWHILE = 0.8;

export function verdictOn(result: TimingResult, asked: TimingRow): TimingAssessment {
  const broadcastMs = (asked.broadcastUs ?? Infinity) / 1000;
  const timeoutInBroadcasts = asked.electionMinMs / broadcastMs;
  const mtbfInTimeouts = (1000 * result.request.mtbfSeconds) / asked.electionMaxMs;
  const heardIn = Math.ceil((asked.electionMinMs - asked.rttMs / 2) / asked.heartbeatMs) - 1;
  const spareHeartbeats = Math.max(0, heardIn - 1);
  const better = betterThan(asked, neighboursOf(result, asked));
  const isDisturbed = asked.needlessPerHour * result.request.mtbfSeconds > 3600;
  const sense =
    asked.leaderlessUs === null || timeoutInBroadcasts < TOO_TIGHT
      ? 'unworkable'
      : timeoutInBroadcasts < MUCH_LESS || mtbfInTimeouts < MUCH_LESS || isDisturbed || spareHeartbeats < 1
        ? 'tight'
        : better !== null && timeoutInBroadcasts > 100 * MUCH_LESS
          ? 'slow'
          : 'sensible';
  return { sense, timeoutInBroadcasts, mtbfInTimeouts, spareHeartbeats, better };
}

/**
 * Returns the setting with the shortest time without a leader in the worst 1 % of crashes. Returns null if no
 * setting is clearly better without needless elections.
 */
function betterThan(asked: TimingRow, neighbours: readonly TimingRow[]): TimingRow | null {
  let best: TimingRow | null = null;
  for (const row of neighbours) {
    if (row.leaderlessUs === null || asked.leaderlessUs === null || row.broadcastUs === null) continue;
    const keepsRule = 1000 * row.electionMinMs >= MUCH_LESS * row.broadcastUs;
    const isSafe = keepsRule && row.needlessPerHour <= asked.needlessPerHour;
    const bar = Math.min(WORTHWHILE * asked.leaderlessUs.p99, best?.leaderlessUs?.p99 ?? Infinity);
    if (isSafe && row.leaderlessUs.p99 < bar) best = row;
  }
  return best;
}
