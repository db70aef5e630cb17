/**
 * Draws the settings of the nodes, the requests of the clients and the pace of the operator. Attacks on critical
 * moments are in `attacks/`. What single profiles draw differently is in `profiles/`.
 */
import type { Stream } from '../../base/random.ts';
import type { Json, Latency, OperatorSettings } from '../../kernel/plan-parts.ts';
import type { Micros, NodeId } from '../../protocol.ts';
import type { SystemSwarm, WorldPace } from '../../system-interface/system.ts';
import { allAttacks, drawAttacksOf, MOST_DRIFT_PPM } from '../attacks/attacks.ts';
import type { OperatorMix } from '../clients/operator.ts';
import type { ReadWay } from '../log/command.ts';
import { type ConsensusSettings, defaultSettings } from '../log/settings.ts';
import type { ConsensusVocabulary } from '../vocabulary.ts';
import { adaptSettings } from './adapt-settings.ts';

export const consensusSwarm: SystemSwarm<ConsensusVocabulary> = {
  nodes: drawNodes,
  settings: (stream, pace, nodes, size) => ({ ...drawSettings(stream, pace, nodes, size) }),
  mix: drawMix,
  operator: drawOperator,
  reactionUs: (settings) => settings.electionTimeoutMaxUs,
  recoveryUs,
  attacks: drawAttacksOf(allAttacks),
  // All settings that do not determine how long something waits.
  exchangeable: [
    'maxBatchEntries',
    'maxBatchBytes',
    'maxInFlight',
    'preVote',
    'checkQuorum',
    'snapshotEntries',
    'snapshotChunkBytes',
  ],
  adapt: adaptSettings,
  mostDriftPpm: ({ leaseReads, maxClockDriftPpm }) => (leaseReads ? maxClockDriftPpm : null),
};

/**
 * Even if six in ten elections failed, fewer than one run in 10^12 would have 55 failed elections in a row.
 *
 * Recovery takes longer if a removed node may not know of its removal, and nothing prevents it from starting
 * elections. Then no leader lasts longer than an election timeout, until the operator reaches one of them and
 * shuts that node down.
 */
export function recoveryUs({ electionTimeoutMaxUs, preVote, checkQuorum, voters }: ConsensusSettings): Micros {
  const isDisturbed = voters !== null && !(preVote && checkQuorum);
  return (isDisturbed ? 500 : 110) * electionTimeoutMaxUs;
}

/** In half of the runs, there are spare nodes that the operator can add. */
export function drawNodes(stream: Stream, size: number): readonly NodeId[] {
  const spares = stream.pick([0, 0, 0, 1, 2, 3]);
  return Array.from({ length: Math.min(size + spares, MOST_NODES) }, (_, i) => i + 1);
}

const MOST_NODES = 15;

/**
 * Draws settings whose election timeout is much longer than the broadcast time (Raft §5.6): at least four
 * round trips with their syncs.
 */
export function drawSettings(
  stream: Stream,
  pace: WorldPace,
  nodes: readonly NodeId[],
  size: number,
): ConsensusSettings {
  const roundUs = 2 * pace.oneWayUs + pace.syncUs;
  const electionTimeoutMinUs = Math.max(20_000, roundUs * stream.pick([4, 6, 10]));
  const electionTimeoutMaxUs = Math.floor((electionTimeoutMinUs * stream.pick([15, 20, 30])) / 10);
  const extensions = stream.pick(EXTENSIONS);
  const leaseReads = stream.chance(500_000) && extensions.checkQuorum;
  return {
    electionTimeoutMinUs,
    electionTimeoutMaxUs,
    heartbeatUs: Math.floor(electionTimeoutMinUs / stream.pick([2, 2, 3])),
    maxBatchEntries: stream.pick([1, 1, 2, 4, 64]),
    maxBatchBytes: stream.pick([50, 1_000_000]),
    maxInFlight: stream.pick([1, 4, 16]),
    noOp: true,
    ...extensions,
    snapshotEntries: stream.pick([0, 8, 25, 80]),
    snapshotChunkBytes: stream.pick([1, 40, 200, 100_000]),
    sessionTimeoutUs: electionTimeoutMaxUs * stream.pick([3, 30, 100]),
    leaseReads,
    maxClockDriftPpm: leaseReads ? MOST_DRIFT_PPM : null,
    voters: size === nodes.length ? defaultSettings.voters : nodes.slice(0, size),
    learners: [],
  };
}

const PAPER = { preVote: false, checkQuorum: false };

/**
 * Half of the seeds use neither extension, as in the paper. With PreVote, elections are rarer, and so are the
 * bugs that they reveal.
 */
const EXTENSIONS: readonly Pick<ConsensusSettings, 'preVote' | 'checkQuorum'>[] = [
  PAPER,
  PAPER,
  PAPER,
  { preVote: true, checkQuorum: false },
  { preVote: false, checkQuorum: true },
  { preVote: true, checkQuorum: true },
];

export function drawMix(
  stream: Stream,
  nodes: readonly NodeId[],
  size: number,
  settings: ConsensusSettings,
): { readonly [part: string]: Json } {
  return {
    keys: stream.pick([1, 3, 10]),
    readPpm: stream.pick([100_000, 300_000, 600_000]),
    reads: stream.pick(settings.leaseReads ? WITH_LEASES : WITHOUT_LEASES),
    sessions: stream.chance(500_000),
    operator: { voters: settings.voters ?? nodes.slice(0, size), does: stream.pick(OPERATORS) },
  };
}

type Ways = readonly ('log' | ReadWay)[];

/** How clients read. Each client uses the next way in the list, starting over at the end. */
const WITHOUT_LEASES: readonly Ways[] = [
  ['log'],
  ['readIndex'],
  ['readIndex', 'log'],
  ['follower', 'readIndex'],
  ['stale', 'log'],
  ['stale', 'follower'],
];

const WITH_LEASES: readonly Ways[] = [
  ['lease'],
  ['lease', 'log'],
  ['lease', 'readIndex'],
  ['lease', 'follower', 'stale'],
];

/** What the operator does: single-server changes, joint consensus or both, or mostly transfers. */
export const OPERATORS: readonly OperatorMix['does'][] = [
  ['add-voter', 'remove-voter', 'add-voter', 'remove-voter', 'transfer'],
  ['add-learner', 'promote-learner', 'promote-learner', 'remove-voter', 'snapshot'],
  ['replace-voter', 'change-voters', 'change-voters', 'transfer'],
  [
    'add-learner',
    'promote-learner',
    'add-voter',
    'remove-voter',
    'replace-voter',
    'change-voters',
    'transfer',
    'snapshot',
  ],
  ['transfer', 'transfer', 'snapshot'],
];

function drawOperator(stream: Stream, settings: ConsensusSettings): OperatorSettings | null {
  const isThere = stream.chance(600_000);
  const pace = paceAround(settings.electionTimeoutMaxUs * stream.pick([1, 3, 6]));
  return isThere ? { pace } : null;
}

/** From half of the median to twice the median. */
export function paceAround(medianUs: Micros): Latency {
  return { minUs: Math.floor(medianUs / 2), medianUs, tailPpm: 0, maxUs: 2 * medianUs };
}

/** A pace of about `times` operations in two election timeouts. */
export function paceOf(timeoutUs: Micros, times: number): Latency {
  return paceAround(Math.max(2, Math.floor((2 * timeoutUs) / times)));
}
