/** The profiles that concentrate on what clients see: reads that are not in the log, and sessions. */
import type { Profile } from '../../../system-interface/system.ts';
import { drawAttacksOf } from '../../attacks/attacks.ts';
import { leaderCrash } from '../../attacks/crash-attacks.ts';
import { duel } from '../../attacks/election-attacks.ts';
import {
  abandonedHandover,
  lateHandover,
  leaderStalled,
  messagesOutliveReceiver,
  repliesToEarlierLife,
} from '../../attacks/late-message-attacks.ts';
import { handoverBroken } from '../../attacks/membership-attacks.ts';
import {
  clocksApart,
  handoverUnnoticed,
  leaderAlone,
  leaderBlocked,
  leaderPaused,
  leaderUsurped,
  leaseOutlived,
} from '../../attacks/read-attacks.ts';
import { featuresExcept } from '../../log/features.ts';
import type { ConsensusVocabulary } from '../../vocabulary.ts';
import { drawLeaseSettings, drawReadingMix, READING, withLeases } from '../reading-swarm.ts';
import { drawMix, drawSettings, paceOf } from '../swarm.ts';
import { CLIENT_FAULTS } from './client-faults.ts';

export const readsProfile: Profile<ConsensusVocabulary> = {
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
};

export const leasesProfile: Profile<ConsensusVocabulary> = {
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
    attacks: drawAttacksOf([abandonedHandover, abandonedHandover, abandonedHandover, lateHandover, handoverUnnoticed]),
  },
};

export const blockingDisksProfile: Profile<ConsensusVocabulary> = {
  name: 'blocking-disks',
  description: 'Clients that mostly read, while disks are so slow that nodes wait for them and their timers are late.',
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
};

export const sessionsProfile: Profile<ConsensusVocabulary> = {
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
};
