/** The size of messages, and how messages and results enter a digest. `messages.ts` explains the fields of messages. */
import { unreachable } from '../../../base/assert.ts';
import { combined, digestJson, type Sink } from '../../../base/digest.ts';
import type { Result } from '../../../consensus/log/command.ts';
import type { Entry } from '../../../consensus/log/entry.ts';
import { hashPiece, hashSnapshot, headerBytes, type Piece, pieceBytes } from '../../../consensus/log/snapshot.ts';
import type { Message } from './messages.ts';

/**
 * The approximate size in a compact binary encoding: one byte for the type, four for each number, one for
 * each flag.
 */
export function messageBytes(message: Message): number {
  switch (message.type) {
    case 'requestVote':
      return 18;
    case 'requestVoteReply':
      return 6;
    case 'requestPreVote':
      return 17;
    case 'requestPreVoteReply':
      return 10;
    case 'appendEntries':
      return 25 + entriesBytes(message.entries);
    case 'appendEntriesReply':
      return 26;
    case 'installSnapshot':
      return 17 + headerBytes(message.header) + piecesBytes(message.pieces);
    case 'installSnapshotReply':
      return 25;
    case 'timeoutNow':
      return 9;
    case 'readIndex':
      return 9;
    case 'readIndexReply':
      return 13;
    default:
      return unreachable(message);
  }
}

/** Snapshots are large and not urgent, so they must not delay other messages. */
export function isBulk(message: Message): boolean {
  return message.type === 'installSnapshot';
}

/**
 * Adds everything that distinguishes this message from others to a digest. Each type of message begins with a
 * constant of its own, or with one of two if it has a boolean field. An entry is included through its hash.
 */
export function fingerprintMessage(message: Message, sink: Sink): void {
  switch (message.type) {
    case 'appendEntries': {
      const { term, leader, round, prevLogIndex, prevLogTerm, leaderCommit, entries } = message;
      sink.word(combined(1, term, leader, round));
      sink.word(combined(prevLogIndex, prevLogTerm, leaderCommit, entries.length));
      for (const entry of entries) sink.word(entry.hash);
      return;
    }
    case 'appendEntriesReply': {
      const { term, success, round, prevLogIndex, matchIndex, conflictTerm, conflictIndex } = message;
      sink.word(combined(success ? 2 : 3, term, prevLogIndex, round));
      sink.word(combined(matchIndex, conflictTerm, conflictIndex, 0));
      return;
    }
    case 'requestVote':
      sink.word(combined(message.transfer ? 4 : 5, message.term, message.candidate, 0));
      sink.word(combined(message.lastLogIndex, message.lastLogTerm, 0, 0));
      return;
    case 'requestVoteReply':
      sink.word(combined(message.voteGranted ? 6 : 7, message.term, 0, 0));
      return;
    case 'requestPreVote':
      sink.word(combined(8, message.term, message.candidate, 0));
      sink.word(combined(message.lastLogIndex, message.lastLogTerm, 0, 0));
      return;
    case 'requestPreVoteReply':
      sink.word(combined(message.preVoteGranted ? 9 : 10, message.term, message.forTerm, 0));
      return;
    case 'installSnapshot':
      sink.word(combined(11, message.term, message.leader, message.round));
      sink.word(combined(hashSnapshot(message.header), message.offset, message.pieces.length, 0));
      for (const piece of message.pieces) sink.word(hashPiece(piece));
      return;
    case 'installSnapshotReply':
      sink.word(combined(12, message.term, message.index, message.round));
      sink.word(combined(message.offset, message.received, message.matchIndex, 0));
      return;
    case 'timeoutNow':
      sink.word(combined(13, message.term, message.leader, 0));
      return;
    case 'readIndex':
      sink.word(combined(14, message.term, message.ordinal, 0));
      return;
    case 'readIndexReply':
      sink.word(combined(15, message.term, message.ordinal, message.readIndex));
      return;
    default:
      unreachable(message);
  }
}

export function fingerprintResult({ index, value }: Result, sink: Sink): void {
  sink.word(index);
  digestJson(value, sink);
}

function entriesBytes(entries: readonly Entry[]): number {
  let bytes = 0;
  for (const entry of entries) bytes += entry.bytes;
  return bytes;
}

function piecesBytes(pieces: readonly Piece[]): number {
  let bytes = 0;
  for (const piece of pieces) bytes += pieceBytes(piece);
  return bytes;
}
