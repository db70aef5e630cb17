/** The profiles that concentrate on elections: whether they are safe, and whether a leader returns. */
import type { Stream } from '../../../base/random.ts';
import type { Profile, WorldPace } from '../../../system-interface/system.ts';
import { drawAttacksOfOneGroup, drawOneOf } from '../../attacks/attacks.ts';
import { leaderCrash, voteInterrupted } from '../../attacks/crash-attacks.ts';
import { duel, hastyStraggler } from '../../attacks/election-attacks.ts';
import { lateAcknowledgements, outdatedAcknowledgements } from '../../attacks/late-message-attacks.ts';
import {
  contactLost,
  deafLeader,
  leaderMissedBySome,
  scatteredCuts,
  unheardElection,
} from '../../attacks/partition-attacks.ts';
import { featuresExcept } from '../../log/features.ts';
import type { ConsensusSettings } from '../../log/settings.ts';
import type { ConsensusVocabulary } from '../../vocabulary.ts';
import { drawSettings, recoveryUs } from '../swarm.ts';

const asInThePaper = { preVote: false, checkQuorum: false, leaseReads: false, maxClockDriftPpm: null };

/** At least 100 round trips with a sync in every drawn world, so that two candidates rarely stand at the same time. */
const LONG_TIMEOUTS = {
  electionTimeoutMinUs: 4_000_000,
  electionTimeoutMaxUs: 8_000_000,
  heartbeatUs: 1_000_000,
} as const;

export const electionsProfile: Profile<ConsensusVocabulary> = {
  name: 'elections',
  description:
    'Elections as in the paper, with long timeouts that differ little, clocks that differ more, ' +
    'and nodes that come back from far behind.',
  sizes: [3, 4, 5, 5],
  faults: ['crash', 'partition', 'one-way-cut', 'fire-timer', 'loss', 'duplication', 'heavy-tail'],
  always: ['attack'],
  features: featuresExcept('membership', 'learners', 'transfer', 'leases', 'preVote', 'checkQuorum'),
  attacksWith: ['crash', 'partition', 'one-way-cut', 'clog', 'fire-timer', 'drift'],
  chaos: [10, 25],
  swarm: {
    nodes: (_stream, size) => Array.from({ length: size }, (_, i) => i + 1),
    settings: (stream, pace, nodes, size) => ({
      ...drawSettings(stream, pace, nodes, size),
      ...asInThePaper,
      ...longTimeouts(stream, pace),
    }),
    operator: () => null,
    attacks: drawAttacksOfOneGroup([
      [hastyStraggler, hastyStraggler, leaderCrash, unheardElection, duel],
      [lateAcknowledgements, lateAcknowledgements, outdatedAcknowledgements],
    ]),
  },
};

export const partitionsProfile: Profile<ConsensusVocabulary> = {
  name: 'partitions',
  description:
    'Nodes that hear some of the others and not the rest, or one way only, ' +
    'for a long time, and nothing else that is amiss.',
  sizes: [3, 3, 4, 5, 5, 7],
  faults: ['duplication', 'heavy-tail'],
  always: ['attack'],
  features: featuresExcept('membership', 'learners', 'transfer'),
  // Liveness under partitions is judged only after 40 election timeouts without a change of the links.
  attacksWith: ['one-way-cut'],
  chaos: [60, 80],
  alwaysLong: true,
  swarm: {
    nodes: (_stream, size) => Array.from({ length: size }, (_, i) => i + 1),
    settings: (stream, pace, nodes, size) => ({
      ...drawSettings(stream, pace, nodes, size),
      preVote: stream.chance(500_000),
      checkQuorum: true,
    }),
    operator: () => null,
    // For 80 election timeouts, clients can add one entry in two round trips, and a node may miss all of
    // them. After the heal, it may receive only one entry per round trip, so recovery takes longer.
    recoveryUs: (settings) => 3 * recoveryUs(settings),
    attacks: drawOneOf([deafLeader, leaderMissedBySome, scatteredCuts]),
  },
};

export const interruptionsProfile: Profile<ConsensusVocabulary> = {
  name: 'interruptions',
  description:
    'Elections that are interrupted by the crash of a voter, ' +
    'or by a short loss of contact, and nothing else that is amiss.',
  sizes: [3, 3, 3, 5],
  faults: [],
  always: ['attack'],
  features: featuresExcept('membership', 'learners'),
  attacksWith: ['crash', 'partition', 'fire-timer'],
  chaos: [25, 40],
  swarm: {
    nodes: (_stream, size) => Array.from({ length: size }, (_, i) => i + 1),
    settings: (stream, pace, nodes, size) => ({
      ...drawSettings(stream, pace, nodes, size),
      ...LONG_TIMEOUTS,
      ...asInThePaper,
      ...stream.pick([{ preVote: true, checkQuorum: true }, {}]),
    }),
    operator: () => null,
    attacks: drawOneOf([voteInterrupted, contactLost]),
  },
};

/**
 * The timeouts last many round trips. So even if two of them differ only a little, the first candidate wins
 * before the second node times out.
 */
function longTimeouts(
  stream: Stream,
  { oneWayUs, syncUs }: WorldPace,
): Pick<ConsensusSettings, 'electionTimeoutMinUs' | 'electionTimeoutMaxUs' | 'heartbeatUs'> {
  const electionTimeoutMinUs = Math.max(100_000, 40 * (2 * oneWayUs + syncUs));
  return {
    electionTimeoutMinUs,
    electionTimeoutMaxUs: Math.floor((electionTimeoutMinUs * stream.pick([11, 12])) / 10),
    heartbeatUs: Math.floor(electionTimeoutMinUs / 4),
  };
}
