/**
 * The moments at which a fault can be triggered in Raft. Each one is a kind of effect that the world
 * executes.
 */
import type { Point } from '../../kernel/triggers.ts';
import type { Effect } from '../../protocol.ts';
import type { Raft, RaftState } from './node/state.ts';

type RaftEffect = Effect<Raft>;
type Persist = RaftEffect & { readonly type: 'persist' };
type Send = RaftEffect & { readonly type: 'send' };

/** Defines a point with the types of Raft. `matches` is called only for effects of the given type. */
function point<E extends RaftEffect>(effect: E['type'], matches: (effect: E, state: RaftState) => boolean): Point {
  const asked: { readonly effect: E['type']; matches(effect: E, state: RaftState): boolean } = { effect, matches };
  return asked;
}

export const raftPoints = {
  /** A node stores its vote for another node. */
  'grants-vote': point<Persist>('persist', ({ delta }, { id }) =>
    delta.some((record) => record.type === 'hardState' && record.votedFor !== null && record.votedFor !== id),
  ),
  /** A candidate stores its new term and its own vote. */
  'becomes-candidate': point<Persist>(
    'persist',
    ({ delta }, state) =>
      state.role === 'candidate' &&
      delta.some((record) => record.type === 'hardState' && record.term === state.currentTerm),
  ),
  /** The last effect of an election, before the leader's first append. */
  'becomes-leader': point<RaftEffect & { readonly type: 'cancelTimer' }>(
    'cancelTimer',
    (effect, state) => effect.timer === 'election' && state.role === 'leader',
  ),
  'leader-appends': point<Persist>(
    'persist',
    ({ delta }, state) => state.role === 'leader' && delta.some((record) => record.type === 'append'),
  ),
  'follower-appends': point<Persist>(
    'persist',
    ({ delta }, state) => state.role !== 'leader' && delta.some((record) => record.type === 'append'),
  ),
  'truncates': point<Persist>('persist', ({ delta }) => delta.some((record) => record.type === 'truncate')),
  'sends-entries': point<Send>('send', ({ message }) => message.type === 'appendEntries' && message.entries.length > 0),
  /** A leader sends entries of earlier terms, and none of its own term: Raft Fig. 8 (c). */
  'resends-older-entry': point<Send>(
    'send',
    ({ message }) =>
      message.type === 'appendEntries' &&
      message.entries.length > 0 &&
      message.entries.every(({ term }) => term < message.term),
  ),
  'changes-membership': point<Persist>(
    'persist',
    ({ delta }, state) =>
      state.role === 'leader' &&
      delta.some((record) => record.type === 'append' && record.entry.command?.type === 'configuration'),
  ),
  /** A node writes a snapshot that it has taken or received. It trims its log later, or in the same write. */
  'writes-snapshot': point<Persist>('persist', ({ delta }) => delta.some((record) => record.type === 'snapshot')),
  'trims-log': point<Persist>('persist', ({ delta }) => delta.some((record) => record.type === 'checkpoint')),
  'sends-snapshot': point<Send>('send', ({ message }) => message.type === 'installSnapshot'),
  /** A leader asks another node to start an election immediately. */
  'hands-over': point<Send>('send', ({ message }) => message.type === 'timeoutNow'),
  'acknowledges': point<Send>('send', ({ message }) => message.type === 'appendEntriesReply' && message.success),
  /** A node writes anything. One step can write several times. */
  'writes': point<Persist>('persist', ({ delta }) => delta.length > 0),
  'leader-commits': point<RaftEffect & { readonly type: 'apply' }>(
    'apply',
    (_effect, state) => state.role === 'leader',
  ),
} as const;
