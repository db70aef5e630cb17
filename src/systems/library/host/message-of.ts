import type { NodeId } from '../../../protocol.ts';
import type { MessageAbout } from '../library.ts';
import type { HostedMessage, HostedState } from '../vocabulary.ts';
import { ContractError } from './proposals.ts';

/** Adapters may fill in all members for every message. Only those count that belong to its type. */
export function messageOf(about: MessageAbout, body: unknown): HostedMessage {
  const { type, term, entryCount = 0, lastEntryTerm = 0, granted = false, matchIndex = -1, snapshot } = about;
  const hasEntries = type === 'appendEntries';
  const isVote = type === 'requestVoteReply' || type === 'requestPreVoteReply';
  const isAcknowledgement = type === 'appendEntriesReply' || type === 'installSnapshotReply';
  return {
    type,
    term,
    entryCount: hasEntries ? entryCount : 0,
    lastEntryTerm: hasEntries ? lastEntryTerm : 0,
    granted: isVote && granted,
    matchIndex: isAcknowledgement ? matchIndex : -1,
    snapshot: type === 'installSnapshot' ? (snapshot ?? null) : null,
    body,
  };
}

/** Throws unless `to` is one of the other nodes. */
export function checkReceiver(to: NodeId, { id, nodes }: Pick<HostedState, 'id' | 'nodes'>): void {
  if (to !== id && nodes.includes(to)) return;
  const others = nodes.filter((node) => node !== id);
  throw new ContractError(`it sent a message to node ${to}, but the others are ${others.join(', ')}`);
}
