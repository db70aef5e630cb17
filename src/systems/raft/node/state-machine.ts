/**
 * The replicated state machine: a key-value store, and sessions that prevent a repeated operation from taking
 * effect twice. It is deterministic, so nodes that have applied the same log have the same state (Raft Fig.
 * 3, "State Machine Safety").
 */
import { unreachable } from '../../../base/assert.ts';
import type { InSession, Outcome, Result } from '../../../consensus/log/command.ts';
import type { Entry } from '../../../consensus/log/entry.ts';
import { KeyValueStore, type StoreRules } from '../../../consensus/log/key-value-store.ts';
import type { LogIndex } from '../../../consensus/log/position.ts';
import type { Refusal } from '../../../consensus/log/refusals.ts';
import type { ConsensusSettings } from '../../../consensus/log/settings.ts';
import type { Piece } from '../../../consensus/log/snapshot.ts';
import type { Micros } from '../../../protocol.ts';
import { type Session, Sessions, type Standing } from './sessions.ts';

/**
 * The result of applying an entry. `repeats` has the result of the first attempt. Neither `repeats` nor
 * `refused` changes the stored values.
 */
export type Applied =
  | { readonly type: 'done'; readonly result: Result }
  | { readonly type: 'repeats'; readonly result: Result }
  | { readonly type: 'refused'; readonly reason: Refusal };

/** The rules for the replicated state, which are a part of `Rules`. */
export interface StateRules extends StoreRules {
  sessionHasExpired(settings: ConsensusSettings, lastActiveUs: Micros, timeUs: Micros): boolean;
  standingInSession(session: Session | undefined, command: InSession): Standing;
}

export class StateMachine {
  private readonly store: KeyValueStore;
  private readonly sessions = new Sessions();
  private readonly rules: StateRules;
  private readonly isExpired: (lastActiveUs: Micros, timeUs: Micros) => boolean;

  constructor(rules: StateRules, settings: ConsensusSettings) {
    this.rules = rules;
    this.store = new KeyValueStore(rules);
    this.isExpired = (lastActiveUs, timeUs) => rules.sessionHasExpired(settings, lastActiveUs, timeUs);
  }

  /** A 32-bit hash of the whole state. It does not depend on how the state was reached. */
  get stateHash(): number {
    return this.store.stateHash ^ this.sessions.hash;
  }

  /** Applies the entry at `index`. `timeUs` is the time by which sessions expire. */
  apply(index: LogIndex, { command }: Entry, timeUs: Micros): Applied {
    this.sessions.expire(timeUs, this.isExpired);
    if (command === null) return done(index, null);
    switch (command.type) {
      case 'configuration':
        return done(index, null);
      case 'openSession':
        return done(index, this.sessions.create(index, timeUs).id);
      case 'inSession':
        return this.applyInSession(index, command, timeUs);
      case 'get':
      case 'put':
      case 'append':
      case 'delete':
      case 'compareAndSet':
        return done(index, this.store.apply(command));
      default:
        return unreachable(command);
    }
  }

  /** The stored result of an operation. Undefined if it was not executed, or if the result was deleted. */
  replyTo({ session, sequence }: InSession): Result | undefined {
    return this.sessions.get(session)?.replies.get(sequence);
  }

  /** Reads a key without changing anything. */
  read(key: string): Outcome {
    return this.store.apply({ type: 'get', key });
  }

  /** The whole state, in pieces for a snapshot. */
  pieces(): readonly Piece[] {
    return [...this.store.pieces(), ...this.sessions.pieces()];
  }

  /** Replaces the whole state by that of a snapshot. */
  restore(pieces: readonly Piece[]): void {
    this.store.clear();
    this.sessions.clear();
    for (const piece of pieces) {
      if (piece.type === 'slot') this.store.apply({ type: 'put', key: piece.key, value: piece.value });
      else this.sessions.restore(piece);
    }
  }

  private applyInSession(index: LogIndex, command: InSession, timeUs: Micros): Applied {
    const { rules, sessions } = this;
    const known = sessions.get(command.session);
    const standing = rules.standingInSession(known, command);
    if (standing === 'expired') return { type: 'refused', reason: 'session-expired' };
    const session = known ?? sessions.create(command.session, timeUs);
    sessions.touch(session, timeUs, command.unanswered);
    if (standing === 'repeated') {
      const first = session.replies.get(command.sequence);
      return first === undefined ? { type: 'refused', reason: 'already-answered' } : { type: 'repeats', result: first };
    }
    const result = { index, value: this.store.apply(command.operation) };
    sessions.remember(session, command.sequence, result);
    return { type: 'done', result };
  }
}

function done(index: LogIndex, value: Outcome): Applied {
  return { type: 'done', result: { index, value } };
}
