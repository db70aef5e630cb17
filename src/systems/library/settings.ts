/**
 * The settings of Raft as a library uses them, which counts in ticks. A follower waits between one and two election
 * timeouts, as in most libraries.
 */
import type { ConsensusSettings } from '../../consensus/log/settings.ts';
import type { Timing } from '../../facts/inspect.ts';
import type { LibraryFeature, LibrarySettings, RaftLibrary } from './library.ts';

const ELECTION_TICKS = 10;
/** At least 100 round trips with a sync in every drawn world. */
const LONG_TIMEOUT_US = 4_000_000;

/** Changes drawn settings to the closest ones that the library can use. */
export function fitSettings(
  settings: ConsensusSettings,
  { features = [], fixed = {}, shortestElectionTimeoutUs = 0 }: Omit<RaftLibrary, 'start'>,
): ConsensusSettings {
  const drawnTickUs = Math.ceil(settings.electionTimeoutMinUs / ELECTION_TICKS);
  const tickUs = Math.max(drawnTickUs, Math.ceil(shortestElectionTimeoutUs / ELECTION_TICKS));
  const electionTimeoutMinUs = ELECTION_TICKS * tickUs;
  const fitted = { ...settings, ...fixed };
  const leaseReads = fitted.leaseReads && fitted.checkQuorum && features.includes('leases');
  const canChange = hasMembership(features);
  return {
    ...fitted,
    electionTimeoutMinUs,
    electionTimeoutMaxUs: 2 * electionTimeoutMinUs,
    heartbeatUs: tickUs * Math.max(1, Math.min(ELECTION_TICKS - 1, Math.round(settings.heartbeatUs / drawnTickUs))),
    noOp: true,
    snapshotEntries: features.includes('snapshots') ? settings.snapshotEntries : 0,
    leaseReads,
    maxClockDriftPpm: leaseReads ? settings.maxClockDriftPpm : null,
    voters: canChange ? settings.voters : null,
    learners: canChange ? settings.learners : [],
  };
}

/** Whether a leader can change the members of the cluster. */
export function hasMembership(features: readonly LibraryFeature[]): boolean {
  return features.includes('membership') || features.includes('joint-changes');
}

export function librarySettings(settings: ConsensusSettings): LibrarySettings {
  const { electionTimeoutMinUs, heartbeatUs, preVote, checkQuorum, leaseReads, maxInFlight, maxBatchBytes } = settings;
  const tickUs = Math.max(1, Math.floor(electionTimeoutMinUs / ELECTION_TICKS));
  return {
    tickUs,
    electionTicks: ELECTION_TICKS,
    heartbeatTicks: Math.max(1, Math.min(ELECTION_TICKS - 1, Math.round(heartbeatUs / tickUs))),
    preVote,
    checkQuorum,
    leaseReads,
    maxInFlight,
    maxBatchBytes,
  };
}

/** A library reacts at its ticks, so everything can take a tick longer. */
export function libraryTiming(
  settings: ConsensusSettings,
  { leaderWithinTimeouts = 0 }: Pick<RaftLibrary, 'leaderWithinTimeouts'>,
): Timing {
  const { tickUs, electionTicks, heartbeatTicks, preVote, checkQuorum } = librarySettings(settings);
  return {
    heartbeatUs: heartbeatTicks * tickUs,
    electionTimeoutMinUs: (electionTicks - 1) * tickUs,
    electionTimeoutMaxUs: (2 * electionTicks + 1) * tickUs,
    preVote,
    checkQuorum,
    ...(leaderWithinTimeouts === 0 || electionTicks * tickUs < LONG_TIMEOUT_US
      ? {}
      : { leaderWithinUs: leaderWithinTimeouts * electionTicks * tickUs }),
  };
}
