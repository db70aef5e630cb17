/**
 * An entry of the log: "each entry contains command for state machine, and term when entry was received by
 * leader" (Raft Fig. 2). Entries never change. Messages, journals and the logs of all nodes share them.
 */
import { hashWords } from '../../base/digest.ts';
import type { Micros } from '../../protocol.ts';
import { type Command, commandBytes, hashCommand } from './command.ts';
import type { Term } from './position.ts';

export interface Entry {
  readonly term: Term;
  /**
   * The log's clock when the leader appended the entry. It never decreases along a log. The state machine
   * knows no other time, because it must be the same on all nodes. diss. §6.3.
   */
  readonly timeUs: Micros;
  /** `null` is the no-op with which a leader starts its term. */
  readonly command: Command | null;
  /** A 32-bit hash of the whole entry, and its size in a message. Both are computed once. */
  readonly hash: number;
  readonly bytes: number;
}

/** The size of the term and the time. */
const HEADER_BYTES = 8;

export function createEntry(term: Term, command: Command | null, timeUs: Micros = 0): Entry {
  const hash = hashWords(hashWords(term, timeUs | 0), hashCommand(command));
  return { term, timeUs, command, hash, bytes: HEADER_BYTES + commandBytes(command) };
}
