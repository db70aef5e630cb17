/** Draws the settings and the clients of the profiles in which clients mostly read: dissertation §6.4. */
import type { Stream } from '../../base/random.ts';
import type { Json } from '../../kernel/plan-parts.ts';
import type { NodeId } from '../../protocol.ts';
import type { Profile } from '../../system-interface/system.ts';
import { MOST_DRIFT_PPM } from '../attacks/attacks.ts';
import type { OperatorMix } from '../clients/operator.ts';
import type { ReadWay } from '../log/command.ts';
import type { ConsensusSettings } from '../log/settings.ts';
import type { ConsensusVocabulary } from '../vocabulary.ts';
import { drawMix, drawSettings, paceAround } from './swarm.ts';

/** Clients that mostly read, often by lease. */
export const READING: NonNullable<Profile<ConsensusVocabulary>['swarm']> = {
  settings: (stream, pace, nodes, size) => drawLeaseSettings(stream, drawSettings(stream, pace, nodes, size)),
  mix: drawReadingMix,
  // If the leader does not answer, clients soon ask another node, because there may be a new leader.
  workload: (stream, usual, { oneWayUs, syncUs }, reactionUs) => {
    const roundUs = 2 * oneWayUs + syncUs;
    const clients = stream.between(3, 6);
    const medianUs = Math.max(2 * clients * roundUs, Math.floor(reactionUs / stream.pick([10, 30])));
    return {
      ...usual,
      clients,
      attempts: 8,
      attemptsPerNode: stream.pick([1, 30]),
      timeoutUs: Math.max(6 * roundUs, Math.floor(reactionUs / stream.pick([2, 5, 10]))),
      backoffUs: Math.max(oneWayUs, Math.floor(reactionUs / 20)),
      pace: paceAround(medianUs),
    };
  },
};

export const HANDOVERS: readonly OperatorMix['does'][] = [
  ['transfer'],
  ['transfer', 'transfer', 'transfer', 'add-voter', 'remove-voter'],
];

type Ways = readonly ('log' | ReadWay)[];

/** How clients read in runs without leases. Some also write and read their own writes; others only read. */
const WITHOUT_LEASES: readonly Ways[] = [
  ['readIndex'],
  ['readIndex', 'follower', 'follower'],
  ['log', 'follower', 'follower', 'stale'],
];

const WITH_LEASES: readonly Ways[] = [
  ['lease', 'log'],
  ['lease', 'log', 'follower'],
  ['lease', 'lease', 'readIndex'],
];

export function drawReadingMix(
  stream: Stream,
  nodes: readonly NodeId[],
  size: number,
  settings: ConsensusSettings,
): { readonly [part: string]: Json } {
  return {
    ...drawMix(stream, nodes, size, settings),
    keys: 1,
    readPpm: 500_000,
    sessions: false,
    readersOnlyRead: true,
    reads: stream.pick(settings.leaseReads ? WITH_LEASES : WITHOUT_LEASES),
    operator: { voters: settings.voters ?? nodes.slice(0, size), does: stream.pick(HANDOVERS) },
  };
}

/** Half of the runs use leases. */
export function drawLeaseSettings(stream: Stream, settings: ConsensusSettings): Json {
  return stream.chance(500_000) ? withLeases(stream, settings) : { ...settings };
}

/** The election timeouts of all nodes are similar, so that no node waits much longer than a lease lasts. */
export function withLeases(stream: Stream, settings: ConsensusSettings): Json {
  // A lease that lasts for many round trips can outlive the next leader's first writes.
  const longer = stream.pick([1, 4]);
  const electionTimeoutMinUs = longer * settings.electionTimeoutMinUs;
  return {
    ...settings,
    electionTimeoutMinUs,
    electionTimeoutMaxUs: Math.floor((electionTimeoutMinUs * stream.pick([11, 15])) / 10),
    heartbeatUs: longer * settings.heartbeatUs,
    checkQuorum: true,
    leaseReads: true,
    maxClockDriftPpm: MOST_DRIFT_PPM,
  };
}
