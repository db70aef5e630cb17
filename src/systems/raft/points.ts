/** Says which effects of a Raft node are the moments at which a fault can be triggered. */
import { type ConsensusPoints, pointsOf } from '../../consensus/attacks/points.ts';
import type { Raft } from './node/state.ts';

const point = pointsOf<Raft>();

export const raftPoints: ConsensusPoints = {
  'grants-vote': point('persist', ({ delta }, { id }) =>
    delta.some((record) => record.type === 'hardState' && record.votedFor !== null && record.votedFor !== id),
  ),
  'becomes-candidate': point(
    'persist',
    ({ delta }, state) =>
      state.role === 'candidate' &&
      delta.some((record) => record.type === 'hardState' && record.term === state.currentTerm),
  ),
  'becomes-leader': point('cancelTimer', (effect, state) => effect.timer === 'election' && state.role === 'leader'),
  'leader-appends': point(
    'persist',
    ({ delta }, state) => state.role === 'leader' && delta.some((record) => record.type === 'append'),
  ),
  'follower-appends': point(
    'persist',
    ({ delta }, state) => state.role !== 'leader' && delta.some((record) => record.type === 'append'),
  ),
  'truncates': point('persist', ({ delta }) => delta.some((record) => record.type === 'truncate')),
  'sends-entries': point('send', ({ message }) => message.type === 'appendEntries' && message.entries.length > 0),
  'resends-older-entry': point(
    'send',
    ({ message }) =>
      message.type === 'appendEntries' &&
      message.entries.length > 0 &&
      message.entries.every(({ term }) => term < message.term),
  ),
  'changes-membership': point(
    'persist',
    ({ delta }, state) =>
      state.role === 'leader' &&
      delta.some((record) => record.type === 'append' && record.entry.command?.type === 'configuration'),
  ),
  'writes-snapshot': point('persist', ({ delta }) => delta.some((record) => record.type === 'snapshot')),
  'trims-log': point('persist', ({ delta }) => delta.some((record) => record.type === 'checkpoint')),
  'sends-snapshot': point('send', ({ message }) => message.type === 'installSnapshot'),
  'hands-over': point('send', ({ message }) => message.type === 'timeoutNow'),
  'acknowledges': point('send', ({ message }) => message.type === 'appendEntriesReply' && message.success),
  'writes': point('persist', ({ delta }) => delta.length > 0),
  'leader-commits': point('apply', (_effect, state) => state.role === 'leader'),
};
