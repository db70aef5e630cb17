/**
 * The profiles of Raft: families of random plans for campaigns. The default profile has all faults that Raft
 * must tolerate. Each of the others concentrates on one part of Raft, and often reaches situations that the
 * default profile rarely reaches.
 */
import type { Stream } from '../../base/random.ts';
import type { Latency } from '../../kernel/plan.ts';
import type { Micros } from '../../protocol.ts';
import type { FaultKind, Profile, WorldPace } from '../../system-interface/system.ts';
import { drawAttacksOf, drawAttacksOfOneGroup, drawOneOf } from '../attacks/attacks.ts';
import {
  leaderCrash,
  powerLoss,
  slowLeader,
  truncationCrash,
  voteInterrupted,
  voterCrash,
  writeCrash,
} from '../attacks/crash-attacks.ts';
import { duel, hastyStraggler } from '../attacks/election-attacks.ts';
import {
  abandonedHandover,
  lateAcknowledgements,
  lateHandover,
  leaderStalled,
  messagesOutliveReceiver,
  messagesOutliveSender,
  outdatedAcknowledgements,
  repliesToEarlierLife,
} from '../attacks/late-message-attacks.ts';
import {
  changeCutOff,
  handoverBroken,
  handoverMissed,
  hastyAddition,
  newcomersApart,
  secondAddition,
} from '../attacks/membership-attacks.ts';
import {
  contactLost,
  deafLeader,
  leaderMissedBySome,
  scatteredCuts,
  unheardElection,
} from '../attacks/partition-attacks.ts';
import {
  clocksApart,
  handoverUnnoticed,
  leaderAlone,
  leaderBlocked,
  leaderPaused,
  leaderUsurped,
  leaseOutlived,
} from '../attacks/read-attacks.ts';
import { laggardCrash, laggards, snapshotCrash } from '../attacks/snapshot-attacks.ts';
import { leaderWithOneMate } from '../attacks/term-attacks.ts';
import type { OperatorMix } from '../clients/operator.ts';
import { featuresExcept } from '../log/features.ts';
import type { ConsensusSettings } from '../log/settings.ts';
import type { ConsensusVocabulary } from '../vocabulary.ts';
import { drawLeaseSettings, drawReadingMix, HANDOVERS, READING, withLeases } from './reading-swarm.ts';
import { drawMix, drawSettings, paceAround, recoveryUs } from './swarm.ts';

/** Faults between clients and nodes. */
const CLIENT_FAULTS: readonly FaultKind[] = ['client-loss', 'client-duplication', 'client-partition'];

/** Every kind of fault that Raft must tolerate, except those that never end. */
const GENERAL_FAULTS: readonly FaultKind[] = [
  'crash',
  'pause',
  'partition',
  'one-way-cut',
  'clog',
  'slow-disk',
  'drift',
  'jump',
  'fire-timer',
  'loss',
  'duplication',
  'heavy-tail',
  'torn-write',
  'attack',
  'rolling-restart',
  'swizzle-clog',
  'stalled-disk',
  'full-disk',
  'sync-error',
  'stalling-links',
  'blocking-disk',
  'lost-write',
  ...CLIENT_FAULTS,
];

/** All kinds of faults that occur in `allAttacks`. */
const AIMED_FAULTS: readonly FaultKind[] = [
  'crash',
  'pause',
  'partition',
  'one-way-cut',
  'clog',
  'slow-disk',
  'fire-timer',
  'drift',
];

export const consensusProfiles: readonly Profile<ConsensusVocabulary>[] = [
  {
    name: 'default',
    description:
      'One to seven nodes and every kind of fault that Raft must tolerate. ' +
      'Most runs are drawn from the other profiles.',
    // Half of the sizes are even, because only these reveal code that takes half of the nodes for a majority.
    sizes: [1, 2, 3, 3, 3, 4, 4, 4, 4, 5, 5, 6, 6, 7],
    faults: GENERAL_FAULTS,
    rarely: ['bit-rot', 'permanent-failure'],
    attacksWith: [...AIMED_FAULTS, 'blocking-disk'],
    chaos: [25, 60],
    // Runs that concentrate on one part of Raft find most bugs sooner. Those of `partitions` are three times as long.
    mix: [
      'default',
      'default',
      'default',
      'default',
      'membership',
      'membership',
      'reads',
      'reads',
      'leases',
      'leases',
      'crashes',
      'crashes',
      'snapshots',
      'snapshots',
      'sessions',
      'sessions',
      'transfers',
      'transfers',
      'elections',
      'elections',
      'partitions',
      'blocking-disks',
    ],
  },
  {
    name: 'attacks',
    description: 'Every kind of fault that Raft must tolerate, and always some that are aimed at its critical moments.',
    sizes: [3, 4, 5, 6],
    faults: GENERAL_FAULTS,
    always: ['attack'],
    attacksWith: AIMED_FAULTS,
    chaos: [25, 60],
  },
  { name: 'calm', description: 'No faults at all: a cluster at work.', sizes: [3, 5], faults: [], chaos: [12, 30] },
  {
    name: 'membership',
    description:
      'Clusters whose membership changes all the time, even ones most of all, ' +
      'with partitions and crashes in the middle of it.',
    sizes: [1, 2, 3, 4, 4, 4, 6],
    faults: [
      'crash',
      'pause',
      'partition',
      'one-way-cut',
      'clog',
      'slow-disk',
      'fire-timer',
      'loss',
      'duplication',
      'heavy-tail',
      'torn-write',
      ...CLIENT_FAULTS,
    ],
    always: ['attack'],
    attacksWith: ['crash', 'partition', 'fire-timer'],
    chaos: [25, 60],
    swarm: {
      nodes: (stream, size) => Array.from({ length: size + stream.between(2, 3) }, (_, i) => i + 1),
      mix: (stream, nodes, size, settings) => ({
        ...drawMix(stream, nodes, size, settings),
        operator: { voters: settings.voters ?? nodes.slice(0, size), does: stream.pick(CHURN) },
      }),
      operator: (stream, { electionTimeoutMaxUs }) => ({ pace: paceOf(electionTimeoutMaxUs, stream.pick([2, 4, 8])) }),
      attacks: drawAttacksOf([
        changeCutOff,
        newcomersApart,
        newcomersApart,
        hastyAddition,
        secondAddition,
        leaderCrash,
        leaderWithOneMate,
        duel,
      ]),
    },
  },
  {
    name: 'reads',
    description:
      'Clients that mostly read, in every way there is, while leaders are cut off, ' +
      'stand still or have clocks that run apart.',
    sizes: [3, 3, 5],
    faults: [
      'crash',
      'pause',
      'partition',
      'one-way-cut',
      'clog',
      'stalling-links',
      'slow-disk',
      'blocking-disk',
      'drift',
      'jump',
      'loss',
      'duplication',
      ...CLIENT_FAULTS,
    ],
    always: ['attack', 'heavy-tail'],
    features: featuresExcept('sessions'),
    attacksWith: ['crash', 'pause', 'partition', 'clog', 'fire-timer', 'drift'],
    chaos: [25, 60],
    swarm: {
      ...READING,
      attacks: drawAttacksOf([
        leaderAlone,
        leaderAlone,
        leaderUsurped,
        leaderUsurped,
        leaderPaused,
        clocksApart,
        leaseOutlived,
        leaseOutlived,
        leaderStalled,
        leaderStalled,
        lateHandover,
        lateHandover,
        lateHandover,
        handoverUnnoticed,
        handoverUnnoticed,
        handoverUnnoticed,
        duel,
        repliesToEarlierLife,
        repliesToEarlierLife,
        messagesOutliveReceiver,
      ]),
    },
  },
  {
    name: 'leases',
    description:
      'Clients that read by lease, ' +
      'while an operator transfers the leadership and the requests to take over arrive late.',
    sizes: [3, 3, 3, 5],
    faults: ['drift', 'duplication', 'heavy-tail'],
    always: ['attack'],
    features: featuresExcept('sessions', 'membership', 'learners'),
    attacksWith: ['partition', 'clog'],
    chaos: [15, 30],
    swarm: {
      ...READING,
      nodes: (_stream, size) => Array.from({ length: size }, (_, i) => i + 1),
      settings: (stream, pace, nodes, size) => withLeases(stream, drawSettings(stream, pace, nodes, size)),
      mix: (stream, nodes, size, settings) => ({
        ...drawReadingMix(stream, nodes, size, settings),
        operator: { voters: nodes, does: ['transfer'] },
      }),
      operator: (stream, { electionTimeoutMaxUs }) => ({ pace: paceOf(electionTimeoutMaxUs, stream.pick([2, 4])) }),
      attacks: drawAttacksOf([
        abandonedHandover,
        abandonedHandover,
        abandonedHandover,
        lateHandover,
        handoverUnnoticed,
      ]),
    },
  },
  {
    name: 'blocking-disks',
    description:
      'Clients that mostly read, while disks are so slow that nodes wait for them and their timers are late.',
    sizes: [3, 3, 5],
    faults: ['partition', 'slow-disk', 'loss'],
    always: ['attack', 'blocking-disk'],
    features: featuresExcept('sessions'),
    attacksWith: ['blocking-disk', 'partition'],
    chaos: [25, 60],
    swarm: {
      ...READING,
      // Heartbeats are frequent, so that each write delays several of them.
      settings: (stream, pace, nodes, size) => {
        const settings = drawSettings(stream, pace, nodes, size);
        return drawLeaseSettings(stream, { ...settings, heartbeatUs: Math.ceil(settings.electionTimeoutMinUs / 10) });
      },
      attacks: drawAttacksOf([leaderBlocked]),
    },
  },
  {
    name: 'crashes',
    description:
      'Power that fails around the moments at which something is promised, with slow disks and quick restarts.',
    sizes: [3, 3, 4, 5],
    faults: [
      'rolling-restart',
      'pause',
      'partition',
      'one-way-cut',
      'clog',
      'fire-timer',
      'loss',
      'duplication',
      'heavy-tail',
      'stalled-disk',
      'full-disk',
      'sync-error',
      'lost-write',
      'blocking-disk',
    ],
    rarely: ['bit-rot'],
    always: ['attack', 'crash', 'slow-disk', 'torn-write'],
    attacksWith: ['crash', 'partition', 'slow-disk', 'fire-timer'],
    chaos: [25, 60],
    swarm: {
      attacks: drawAttacksOf([
        voterCrash,
        voterCrash,
        voterCrash,
        powerLoss,
        powerLoss,
        slowLeader,
        slowLeader,
        leaderCrash,
        writeCrash,
        writeCrash,
        snapshotCrash,
        duel,
        truncationCrash,
        truncationCrash,
      ]),
    },
  },
  {
    name: 'snapshots',
    description:
      'Logs that are compacted all the time, followers that lack what was compacted, ' +
      'and chunks that are doubled, late or lost in a crash.',
    sizes: [3, 3, 4, 5],
    faults: ['crash', 'pause', 'partition', 'one-way-cut', 'clog', 'slow-disk', 'fire-timer', 'torn-write'],
    always: ['attack', 'loss', 'duplication', 'heavy-tail'],
    attacksWith: ['crash', 'partition'],
    chaos: [12, 40],
    swarm: {
      settings: (stream, pace, nodes, size) => ({
        ...drawSettings(stream, pace, nodes, size),
        snapshotEntries: stream.pick([1, 1, 1, 4]),
        snapshotChunkBytes: stream.pick([1, 100_000, 100_000, 100_000]),
      }),
      // The log grows so fast that a message is outdated if it is late by one or two hops.
      workload: (stream, usual, { oneWayUs, syncUs }) => {
        const roundUs = 2 * oneWayUs + syncUs;
        return { ...usual, clients: stream.between(2, 6), loop: 'closed', pace: paceAround(roundUs) };
      },
      attacks: drawAttacksOf([
        laggards,
        laggards,
        laggards,
        laggards,
        laggards,
        laggardCrash,
        laggardCrash,
        laggardCrash,
        snapshotCrash,
        writeCrash,
      ]),
    },
  },
  {
    name: 'sessions',
    description:
      'Clients whose sessions are over before they ask again, ' +
      'because the answer to what they asked was late or is lost.',
    sizes: [3, 3, 5],
    faults: [
      'crash',
      'partition',
      'one-way-cut',
      'clog',
      'slow-disk',
      'loss',
      'duplication',
      'heavy-tail',
      ...CLIENT_FAULTS,
    ],
    always: ['attack', 'pause'],
    attacksWith: ['pause', 'crash', 'partition'],
    chaos: [25, 60],
    swarm: {
      settings: (stream, pace, nodes, size) => {
        const settings = drawSettings(stream, pace, nodes, size);
        return { ...settings, sessionTimeoutUs: Math.floor(settings.electionTimeoutMaxUs / stream.pick([1, 2, 4])) };
      },
      mix: (stream, nodes, size, settings) => ({
        ...drawMix(stream, nodes, size, settings),
        keys: stream.pick([1, 2]),
        readPpm: 100_000,
        sessions: true,
      }),
      // Some clients are silent for so long that their sessions expire. The others keep adding entries,
      // because session time advances only with the log.
      workload: (stream, usual, _pace, reactionUs) => ({
        ...usual,
        clients: stream.between(3, 6),
        attempts: 8,
        loop: 'closed',
        timeoutUs: Math.floor(reactionUs / stream.pick([1, 2, 3])),
        backoffUs: Math.floor(reactionUs / stream.pick([1, 3, 10])),
      }),
      attacks: drawAttacksOf([leaderPaused, leaderPaused, leaderCrash, leaderCrash, leaderAlone, handoverBroken]),
    },
  },
  {
    name: 'transfers',
    description:
      'An operator who hands leadership from node to node all the time, while those who are to take over go down.',
    sizes: [3, 4, 5],
    faults: ['crash', 'pause', 'partition', 'clog', 'slow-disk', 'loss', 'heavy-tail', 'rolling-restart'],
    always: ['attack'],
    attacksWith: ['crash', 'partition', 'clog'],
    chaos: [25, 60],
    swarm: {
      mix: (stream, nodes, size, settings) => ({
        ...drawMix(stream, nodes, size, settings),
        operator: { voters: settings.voters ?? nodes.slice(0, size), does: stream.pick(HANDOVERS) },
      }),
      operator: (stream, { electionTimeoutMaxUs }) => ({ pace: paceOf(electionTimeoutMaxUs, stream.pick([1, 2, 4])) }),
      attacks: drawAttacksOf([handoverMissed, handoverMissed, handoverBroken, messagesOutliveSender]),
    },
  },
  {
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
  },
  {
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
  },
  {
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
  },
  beyondModel(
    'lying-disks',
    'Disks that say that they have written, and have not: Raft does not stand that, and is caught.',
    'lying-sync',
  ),
  beyondModel(
    'lost-disks',
    'Nodes that come back under their old ids with empty disks: Raft does not stand that, and is caught.',
    'lost-disk',
  ),
  beyondModel(
    'silent-corruption',
    'Records that change on the disk unnoticed: Raft does not stand that, and is caught.',
    'silent-corruption',
  ),
];

/** Creates the profile of a control: one kind of fault that Raft does not tolerate, and a few others. */
function beyondModel(name: string, description: string, fault: FaultKind): Profile<ConsensusVocabulary> {
  return {
    name,
    description,
    sizes: [3, 4, 5],
    faults: ['crash', 'partition', 'heavy-tail'],
    always: [fault],
    beyondModel: true,
    chaos: [25, 60],
  };
}

const asInThePaper = { preVote: false, checkQuorum: false, leaseReads: false, maxClockDriftPpm: null };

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

/** At least 100 round trips with a sync in every drawn world, so that two candidates rarely stand at the same time. */
const LONG_TIMEOUTS = {
  electionTimeoutMinUs: 4_000_000,
  electionTimeoutMaxUs: 8_000_000,
  heartbeatUs: 1_000_000,
} as const;

const CHURN: readonly OperatorMix['does'][] = [
  ['add-voter', 'remove-voter'],
  ['add-voter', 'add-voter', 'remove-voter', 'transfer'],
  ['add-learner', 'promote-learner', 'promote-learner', 'remove-voter'],
  ['replace-voter', 'change-voters'],
];

/** A pace of about `times` operations in two election timeouts. */
function paceOf(timeoutUs: Micros, times: number): Latency {
  return paceAround(Math.max(2, Math.floor((2 * timeoutUs) / times)));
}
