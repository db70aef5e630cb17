/**
 * The settings of a replicated log, with their ranges. They are fixed for a run, and come from a plan or are drawn
 * from a seed. `plans/parse.ts` parses them from input.
 */
import type { Micros, NodeId } from '../../protocol.ts';

export interface ConsensusSettings {
  /**
   * A follower that has not heard from a leader for a time drawn from [electionTimeoutMinUs,
   * electionTimeoutMaxUs] becomes a candidate (Raft §5.2). Both are 1 to 3,600,000,000 microseconds. Typical
   * values are 150,000 to 300,000.
   */
  readonly electionTimeoutMinUs: Micros;
  readonly electionTimeoutMaxUs: Micros;
  /** The time between a leader's heartbeats: at least 1 microsecond, and less than electionTimeoutMinUs. */
  readonly heartbeatUs: Micros;
  /** The maximum number of entries in one AppendEntries message: 1 to 1,000,000. */
  readonly maxBatchEntries: number;
  /**
   * The maximum size of the entries in one message, in bytes: 1 to 1,000,000,000. A single larger entry is
   * sent alone.
   */
  readonly maxBatchBytes: number;
  /**
   * How many batches a leader sends to a follower before it waits for a reply: 1 to 1,000. The limit is this
   * number times maxBatchEntries, in entries.
   */
  readonly maxInFlight: number;
  /**
   * Whether a leader starts its term with a no-op, so that it can commit the entries of earlier terms (Raft
   * §8).
   */
  readonly noOp: boolean;
  /**
   * PreVote (diss. §9.6): a node without a leader first asks whether it would get votes, and starts an
   * election only if a majority would vote for it. Nodes that hear from a leader refuse (diss. §4.2.3).
   */
  readonly preVote: boolean;
  /**
   * CheckQuorum (diss. §6.2): a leader steps down if it has not heard from a majority for
   * electionTimeoutMaxUs. As in etcd, this setting also makes nodes ignore vote requests if they have heard
   * from their leader within electionTimeoutMinUs (diss. §4.2.3). The two belong together: voters may protect
   * a leader only if one without a majority steps down.
   */
  readonly checkQuorum: boolean;
  /**
   * A node takes a snapshot and trims its log after it has applied this many entries since the last snapshot:
   * 0 to 1,000,000. 0 means only on request (Raft §7).
   */
  readonly snapshotEntries: number;
  /**
   * The maximum size of a chunk of a snapshot, in bytes: 1 to 1,000,000,000. A chunk contains at least one
   * piece.
   */
  readonly snapshotChunkBytes: number;
  /**
   * A session is closed if it was idle for longer than this, by the log's clock: 1 to 3,600,000,000
   * microseconds (diss. §6.3).
   */
  readonly sessionTimeoutUs: Micros;
  /**
   * Whether a leader may answer a read without asking other nodes, for almost electionTimeoutMinUs after a
   * majority has replied to it (diss. §6.4.1). This requires checkQuorum, because voters must not elect
   * another leader in this time, and maxClockDriftPpm.
   */
  readonly leaseReads: boolean;
  /**
   * How much faster or slower than true time a clock may run, in parts per million: 0 to 999,999. Leases are
   * shortened accordingly. null means that there is no limit, so leases are impossible.
   */
  readonly maxClockDriftPpm: number | null;
  /** The initial voters, in ascending order. null means all nodes of the plan. */
  readonly voters: readonly NodeId[] | null;
  /**
   * The initial learners, in ascending order. All other nodes are not members until an operator adds them.
   */
  readonly learners: readonly NodeId[];
}

/** Raft as in the paper. PreVote and CheckQuorum are off, because they come from the dissertation. */
export const defaultSettings: ConsensusSettings = {
  electionTimeoutMinUs: 150_000,
  electionTimeoutMaxUs: 300_000,
  heartbeatUs: 50_000,
  maxBatchEntries: 64,
  maxBatchBytes: 1_000_000,
  maxInFlight: 16,
  noOp: true,
  preVote: false,
  checkQuorum: false,
  snapshotEntries: 0,
  snapshotChunkBytes: 4_096,
  sessionTimeoutUs: 60_000_000,
  leaseReads: false,
  maxClockDriftPpm: null,
  voters: null,
  learners: [],
};

export interface SettingsProblem {
  /** The name of the setting. */
  readonly path: string;
  /** What is wrong and what would be right. */
  readonly problem: string;
}

/** The highest value of a time setting: one hour. */
export const LONGEST_US = 3_600_000_000;

type IntegerSetting = Exclude<
  keyof ConsensusSettings,
  'noOp' | 'preVote' | 'checkQuorum' | 'leaseReads' | 'voters' | 'learners'
>;

/** The settings that are integers, each with its lowest and highest value. */
export const settingRanges: readonly (readonly [name: IntegerSetting, min: number, max: number])[] = [
  ['electionTimeoutMinUs', 1, LONGEST_US],
  ['electionTimeoutMaxUs', 1, LONGEST_US],
  ['heartbeatUs', 1, LONGEST_US],
  ['maxBatchEntries', 1, 1_000_000],
  ['maxBatchBytes', 1, 1_000_000_000],
  ['maxInFlight', 1, 1_000],
  ['snapshotEntries', 0, 1_000_000],
  ['snapshotChunkBytes', 1, 1_000_000_000],
  ['sessionTimeoutUs', 1, LONGEST_US],
  ['maxClockDriftPpm', 0, 999_999],
];

/** The message for a value outside the range of a setting. */
export function rangeProblem(name: IntegerSetting): string {
  const [, min = 0, max = 0] = settingRanges.find(([each]) => each === name) ?? [];
  return `must be ${name === 'maxClockDriftPpm' ? 'null or ' : ''}a whole number from ${min} to ${max}`;
}

/** All problems with `settings`. Empty if a cluster can run with them. */
export function checkSettings(settings: ConsensusSettings): readonly SettingsProblem[] {
  const problems: SettingsProblem[] = [];
  for (const [name, min, max] of settingRanges) {
    const value = settings[name] ?? min;
    if (!Number.isInteger(value) || value < min || value > max) {
      problems.push({ path: name, problem: rangeProblem(name) });
    }
  }
  const { electionTimeoutMinUs, electionTimeoutMaxUs, heartbeatUs } = settings;
  if (electionTimeoutMaxUs < electionTimeoutMinUs) {
    problems.push({
      path: 'electionTimeoutMaxUs',
      problem: `must not be below electionTimeoutMinUs (${electionTimeoutMinUs})`,
    });
  }
  if (heartbeatUs >= electionTimeoutMinUs) {
    const problem =
      `must be below electionTimeoutMinUs (${electionTimeoutMinUs}), ` +
      'otherwise followers start elections while the leader works';
    problems.push({ path: 'heartbeatUs', problem });
  }
  checkLeases(settings, problems);
  checkMembers(settings, problems);
  return problems;
}

function checkLeases(settings: ConsensusSettings, problems: SettingsProblem[]): void {
  const { leaseReads, checkQuorum, maxClockDriftPpm } = settings;
  if (!leaseReads) return;
  if (maxClockDriftPpm === null) {
    const problem = 'must not be null if leaseReads is true: a leader needs the bound to know when its lease ends';
    problems.push({ path: 'maxClockDriftPpm', problem });
  }
  if (!checkQuorum) {
    const problem =
      'must be true if leaseReads is true: a lease relies on voters that ignore candidates while they hear the leader';
    problems.push({ path: 'checkQuorum', problem });
  }
}

function checkMembers({ voters, learners }: ConsensusSettings, problems: SettingsProblem[]): void {
  if (voters?.length === 0) {
    problems.push({ path: 'voters', problem: 'must not be empty: a cluster without voters cannot elect a leader' });
  }
  if (voters === null && learners.length > 0) {
    problems.push({ path: 'voters', problem: 'must be given if there are learners: without it, all nodes are voters' });
  }
  if (voters !== null && !isAscending(voters)) {
    problems.push({ path: 'voters', problem: 'must be in ascending order, without duplicates' });
  }
  if (!isAscending(learners)) {
    problems.push({ path: 'learners', problem: 'must be in ascending order, without duplicates' });
  }
  const both = learners.find((learner) => voters?.includes(learner));
  if (both !== undefined) problems.push({ path: 'learners', problem: `must not name node ${both}, which is a voter` });
}

function isAscending(nodes: readonly NodeId[]): boolean {
  return nodes.every((node, i) => i === 0 || node > (nodes[i - 1] ?? 0));
}
