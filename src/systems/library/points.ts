/**
 * The moments at which a fault can be triggered. They have the names of Raft's, so that its attacks apply to every
 * library.
 */
import type { Point } from '../../kernel/triggers.ts';
import type { Effect } from '../../protocol.ts';
import type { raftPoints } from '../raft/points.ts';
import type { Hosted, HostedChange, HostedMessage, HostedState } from './vocabulary.ts';

type HostedEffect = Effect<Hosted>;
type Matches<E> = (effect: E, node: HostedState) => boolean;

function point<E extends HostedEffect>(effect: E['type'], matches: Matches<E>): Point {
  const asked: { readonly effect: E['type']; matches(effect: E, node: HostedState): boolean } = { effect, matches };
  return asked;
}

const writes = (matches: (change: HostedChange, node: HostedState) => boolean): Point =>
  point<HostedEffect & { readonly type: 'persist' }>('persist', ({ delta }, node) =>
    delta.some(({ records }) => records.some((change) => matches(change, node))),
  );

const sends = (matches: (message: HostedMessage) => boolean): Point =>
  point<HostedEffect & { readonly type: 'send' }>('send', ({ message }) => matches(message));

export const libraryPoints: { readonly [name in keyof typeof raftPoints]: Point } = {
  'grants-vote': writes(
    (change, { id }) => change.type === 'hardState' && change.votedFor !== null && change.votedFor !== id,
  ),
  'becomes-candidate': writes(
    (change, { id, role }) => role === 'candidate' && change.type === 'hardState' && change.votedFor === id,
  ),
  /** The host requests this effect for each new leader. */
  'becomes-leader': point<HostedEffect & { readonly type: 'cancelTimer' }>(
    'cancelTimer',
    ({ timer }, { role }) => timer === 'election' && role === 'leader',
  ),
  'leader-appends': writes(({ type }, { role }) => type === 'append' && role === 'leader'),
  'follower-appends': writes(({ type }, { role }) => type === 'append' && role !== 'leader'),
  'truncates': writes(({ type }) => type === 'truncate'),
  'sends-entries': sends(({ entryCount }) => entryCount > 0),
  'resends-older-entry': sends(({ entryCount, lastEntryTerm, term }) => entryCount > 0 && lastEntryTerm < term),
  'changes-membership': writes(
    (change, { role }) => role === 'leader' && change.type === 'append' && change.entry.isOwn,
  ),
  'writes-snapshot': writes(({ type }) => type === 'snapshot'),
  'trims-log': writes(({ type }) => type === 'snapshot'),
  'sends-snapshot': sends(({ type }) => type === 'installSnapshot'),
  'hands-over': sends(({ type }) => type === 'timeoutNow'),
  'acknowledges': sends(({ type, matchIndex }) => type === 'appendEntriesReply' && matchIndex >= 0),
  'writes': writes(() => true),
  'leader-commits': point<HostedEffect & { readonly type: 'apply' }>('apply', (_effect, { role }) => role === 'leader'),
};
