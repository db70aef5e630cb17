/** The profiles in which an operator is busy: it changes the members, or transfers the leadership. */
import type { Profile } from '../../../system-interface/system.ts';
import { drawAttacksOf } from '../../attacks/attacks.ts';
import { leaderCrash } from '../../attacks/crash-attacks.ts';
import { duel } from '../../attacks/election-attacks.ts';
import { messagesOutliveSender } from '../../attacks/late-message-attacks.ts';
import {
  changeCutOff,
  handoverBroken,
  handoverMissed,
  hastyAddition,
  newcomersApart,
  secondAddition,
} from '../../attacks/membership-attacks.ts';
import { leaderWithOneMate } from '../../attacks/term-attacks.ts';
import type { OperatorMix } from '../../clients/operator.ts';
import type { ConsensusVocabulary } from '../../vocabulary.ts';
import { HANDOVERS } from '../reading-swarm.ts';
import { drawMix, paceOf } from '../swarm.ts';
import { CLIENT_FAULTS } from './client-faults.ts';

const CHURN: readonly OperatorMix['does'][] = [
  ['add-voter', 'remove-voter'],
  ['add-voter', 'add-voter', 'remove-voter', 'transfer'],
  ['add-learner', 'promote-learner', 'promote-learner', 'remove-voter'],
  ['replace-voter', 'change-voters'],
];

export const membershipProfile: Profile<ConsensusVocabulary> = {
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
};

export const transfersProfile: Profile<ConsensusVocabulary> = {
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
};
