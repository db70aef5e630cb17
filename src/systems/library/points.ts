/** Says which effects of a library's node are the moments at which a fault can be triggered. */
import { type ConsensusPoints, pointsOf } from '../../consensus/attacks/points.ts';
import type { Point } from '../../kernel/triggers.ts';
import type { Hosted, HostedChange, HostedMessage, HostedState } from './vocabulary.ts';

const point = pointsOf<Hosted>();

const writes = (matches: (change: HostedChange, node: HostedState) => boolean): Point =>
  point('persist', ({ delta }, node) => delta.some(({ records }) => records.some((change) => matches(change, node))));

const sends = (matches: (message: HostedMessage) => boolean): Point => point('send', ({ message }) => matches(message));

export const libraryPoints: ConsensusPoints = {
  'grants-vote': writes(
    (change, { id }) => change.type === 'hardState' && change.votedFor !== null && change.votedFor !== id,
  ),
  'becomes-candidate': writes(
    (change, { id, role }) => role === 'candidate' && change.type === 'hardState' && change.votedFor === id,
  ),
  /** The host requests this effect for each new leader. */
  'becomes-leader': point('cancelTimer', ({ timer }, { role }) => timer === 'election' && role === 'leader'),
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
  'leader-commits': point('apply', (_effect, { role }) => role === 'leader'),
};
