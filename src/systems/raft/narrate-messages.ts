/**
 * Describes Raft's messages. A message has a short name and details, so that its sender or receiver can stand
 * between the two: "receives a vote from node 2 (term 3)".
 */
import { unreachable } from '../../base/assert.ts';
import { describeCommand, describePieces } from '../../consensus/describe/commands.ts';
import type { Entry } from '../../consensus/log/entry.ts';
import type { NodeId } from '../../protocol.ts';
import type {
  AppendEntries,
  AppendEntriesReply,
  InstallSnapshot,
  InstallSnapshotReply,
  Message,
  RequestPreVote,
  RequestVote,
} from './node/messages.ts';

type MessageText = readonly [name: string, ...details: readonly string[]];

/** "a vote request (term 3, empty log)" */
export function describeMessage(message: Message): string {
  const [name, ...details] = describe(message);
  return `${name}${inBrackets(details)}`;
}

/**
 * "receives entry 5 from node 1 (term 3, after index 4 of term 2)". Commands are left out, because they are
 * described when the node appends the entries.
 */
export function describeReceived(from: NodeId, message: Message): string {
  const [name, ...details] =
    message.type === 'appendEntries' ? describeAppendEntries(message, false) : describe(message);
  return `receives ${name} from node ${from}${inBrackets(details)}`;
}

/** "sends a vote to node 1 (term 3)". Null for heartbeats and the replies to them. */
export function describeSend(to: NodeId, message: Message): string | null {
  if (isHeartbeatOrReply(message)) return null;
  const [name, ...details] = describe(message);
  return `sends ${name} to node ${to}${inBrackets(details)}`;
}

function isHeartbeatOrReply(message: Message): boolean {
  if (message.type === 'appendEntries') return message.entries.length === 0;
  return message.type === 'appendEntriesReply' && message.success && message.matchIndex === message.prevLogIndex;
}

function inBrackets(details: readonly string[]): string {
  return details.length === 0 ? '' : ` (${details.join(', ')})`;
}

function describe(message: Message): MessageText {
  switch (message.type) {
    case 'requestVote':
      return [
        'a vote request',
        `term ${message.term}`,
        describeLogEnd(message),
        ...(message.transfer ? ['leadership transfer'] : []),
      ];
    case 'requestVoteReply':
      return [message.voteGranted ? 'a vote' : 'a vote rejection', `term ${message.term}`];
    case 'requestPreVote':
      return ['a pre-vote request', `for term ${message.term}`, describeLogEnd(message)];
    case 'requestPreVoteReply':
      return message.preVoteGranted
        ? ['a pre-vote', `for term ${message.forTerm}`]
        : ['a pre-vote rejection', `for term ${message.forTerm}`, `its own term is ${message.term}`];
    case 'appendEntries':
      return describeAppendEntries(message, true);
    case 'appendEntriesReply':
      return describeAppendEntriesReply(message);
    case 'installSnapshot':
      return describeInstallSnapshot(message);
    case 'installSnapshotReply':
      return describeInstallSnapshotReply(message);
    case 'timeoutNow':
      return ['a request for an immediate election', `term ${message.term}`];
    case 'readIndex':
      return ['a request for a read index'];
    case 'readIndexReply':
      return [`read index ${message.readIndex}`];
    default:
      return unreachable(message);
  }
}

function describeLogEnd({ lastLogIndex, lastLogTerm }: RequestVote | RequestPreVote): string {
  return lastLogIndex === 0 ? 'empty log' : `log ends at index ${lastLogIndex} of term ${lastLogTerm}`;
}

/** The leader's own term is given only where the last entry has another one. */
function describeAppendEntries(request: AppendEntries, withCommands: boolean): MessageText {
  const { term, entries, prevLogIndex, prevLogTerm, leaderCommit } = request;
  const commit = leaderCommit === 0 ? [] : [`committed up to ${leaderCommit}`];
  if (entries.length === 0) return ['a heartbeat', `term ${term}`, ...commit];
  const after = prevLogIndex === 0 ? [] : [`after index ${prevLogIndex} of term ${prevLogTerm}`];
  const sent = entries.at(-1)?.term === term ? [] : [`sent in term ${term}`];
  return [
    describeIndexes(prevLogIndex + 1, entries.length),
    ...describeContents(entries, withCommands),
    ...after,
    ...commit,
    ...sent,
  ];
}

function describeIndexes(first: number, count: number): string {
  return count === 1 ? `entry ${first}` : `entries ${first} to ${first + count - 1}`;
}

function describeContents(entries: readonly Entry[], withCommands: boolean): readonly string[] {
  const [only] = entries;
  if (entries.length > 1 || only === undefined) return [`terms ${entries.map(({ term }) => term).join(' ')}`];
  return [`term ${only.term}`, ...(withCommands ? [describeCommand(only.command)] : [])];
}

function describeAppendEntriesReply(reply: AppendEntriesReply): MessageText {
  const { term, success, matchIndex, prevLogIndex, conflictIndex, conflictTerm } = reply;
  if (success) return ['an acknowledgement', `up to index ${matchIndex}`];
  const name = 'a rejection';
  if (conflictIndex === 0) return [name, `its term is already ${term}`];
  if (conflictTerm === 0) return [name, `it has no index ${prevLogIndex}`, `its log ends at ${conflictIndex - 1}`];
  return [name, `its index ${prevLogIndex} is of term ${conflictTerm}`, `which starts at index ${conflictIndex}`];
}

function describeInstallSnapshot({ header, offset, pieces }: InstallSnapshot): MessageText {
  const { length } = pieces;
  const snapshot = `the snapshot up to index ${header.index}`;
  if (length === header.pieceCount) return [snapshot, `term ${header.term}`];
  const which = length === 1 ? `piece ${offset + 1}` : `pieces ${offset + 1} to ${offset + length}`;
  return [`${which} of ${header.pieceCount} of ${snapshot}`, `term ${header.term}`];
}

function describeInstallSnapshotReply({ index, received, matchIndex }: InstallSnapshotReply): MessageText {
  const snapshot = `the snapshot up to index ${index}`;
  if (matchIndex > 0) return [`an acknowledgement of ${snapshot}`];
  return [`a progress report on ${snapshot}`, `it has ${describePieces(received)}`];
}
