/**
 * A snapshot: the state machine's state after an entry, which replaces the log up to this entry (Raft §7). It
 * consists of pieces, and a chunk carries some of them. Snapshots are shared and never change.
 */
import { hashText, hashWords } from '../../base/digest.ts';
import type { Micros } from '../../protocol.ts';
import { configurationBytes, type Result, type SessionId, valueBytes } from './command.ts';
import { type Configuration, hashConfiguration } from './configuration.ts';
import type { LogIndex, Term } from './position.ts';
import type { Value } from './value.ts';

/** A part of the state machine's state. */
export type Piece = { readonly type: 'slot'; readonly key: string; readonly value: Value } | SessionPiece;

export interface SessionPiece {
  readonly type: 'session';
  readonly session: SessionId;
  /** When the session was last active, by the log's clock. */
  readonly lastActiveUs: Micros;
  /** The client has the answers to all operations below this sequence number. */
  readonly unanswered: number;
  /** Results by sequence number, in ascending order. */
  readonly replies: readonly { readonly sequence: number; readonly result: Result }[];
}

/** A snapshot without its pieces. */
export interface SnapshotHeader {
  /**
   * The index and the term of the last entry that the snapshot covers: lastIncludedIndex and lastIncludedTerm
   * in Raft Fig. 13.
   */
  readonly index: LogIndex;
  readonly term: Term;
  /** The log's clock at this entry. */
  readonly timeUs: Micros;
  /** The configuration at `index`, and the index of its entry. */
  readonly configuration: Configuration;
  readonly configurationIndex: LogIndex;
  /** A 32-bit hash of the state machine's state. */
  readonly stateHash: number;
  /** The total number of pieces. */
  readonly pieceCount: number;
}

export interface Snapshot extends SnapshotHeader {
  /** The keys first, then the sessions in the order of their last activity. */
  readonly pieces: readonly Piece[];
}

/** Spreading the header would give each snapshot another layout in memory, which makes all code that reads it slow. */
export function createSnapshot(header: SnapshotHeader, pieces: readonly Piece[]): Snapshot {
  const { index, term, timeUs, configuration, configurationIndex, stateHash, pieceCount } = header;
  return { index, term, timeUs, configuration, configurationIndex, stateHash, pieceCount, pieces };
}

export function headerOf(snapshot: Snapshot): SnapshotHeader {
  const { index, term, timeUs, configuration, configurationIndex, stateHash, pieceCount } = snapshot;
  return { index, term, timeUs, configuration, configurationIndex, stateHash, pieceCount };
}

/** A 32-bit hash that distinguishes this snapshot from others. The state is included through `stateHash`. */
export function hashSnapshot(header: SnapshotHeader): number {
  const { index, term, timeUs, configuration, configurationIndex, stateHash, pieceCount } = header;
  let hash = hashWords(hashWords(index, term), hashWords(timeUs | 0, configurationIndex));
  hash = hashWords(hash, hashConfiguration(configuration));
  return hashWords(hash, hashWords(stateHash, pieceCount));
}

/** The approximate size of a piece in a compact encoding, in bytes. */
export function pieceBytes(piece: Piece): number {
  if (piece.type === 'slot') return 2 + piece.key.length + valueBytes(piece.value);
  return 17 + 12 * piece.replies.length;
}

export function headerBytes({ configuration }: SnapshotHeader): number {
  return 24 + configurationBytes(configuration);
}

/** For digests. It covers only the key or the session ID, because the header's hash covers the content. */
export function hashPiece(piece: Piece): number {
  return piece.type === 'slot' ? hashText(piece.key) : hashWords(piece.session, piece.replies.length);
}
