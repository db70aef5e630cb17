/**
 * Client sessions: dissertation §6.3. A session stores the results of a client's operations, as a part of the
 * replicated state. A repeated operation then takes effect only once, and gets the same answer. Sessions that
 * are idle for too long are closed by the log's clock, so all nodes close them at the same entry.
 */
import { hashWords } from '../../../base/digest.ts';
import type { Result, SessionId } from '../../../consensus/log/command.ts';
import type { SessionPiece } from '../../../consensus/log/snapshot.ts';
import type { Micros } from '../../../protocol.ts';

export interface Session {
  readonly id: SessionId;
  /** By the log's clock. */
  lastActiveUs: Micros;
  /** Orders the sessions by their last activity, even if their `lastActiveUs` is equal. */
  activity: number;
  /** The client has the answers to all operations below this sequence number. */
  unanswered: number;
  /** Results by sequence number. */
  readonly replies: Map<number, Result>;
  /** A 32-bit hash of all fields. */
  hash: number;
}

/** What a session knows about an operation. `expired` means that there is no such session. */
export type Standing = 'new' | 'repeated' | 'expired';

export class Sessions {
  private readonly open = new Map<SessionId, Session>();
  private activities = 0;
  /** No session was last active before this time. */
  private oldestUs: Micros = Infinity;

  /** A 32-bit hash of all sessions: the XOR of their hashes. */
  hash = 0;

  get(id: SessionId): Session | undefined {
    return this.open.get(id);
  }

  create(id: SessionId, timeUs: Micros): Session {
    const session: Session = {
      id,
      lastActiveUs: timeUs,
      activity: ++this.activities,
      unanswered: 1,
      replies: new Map(),
      hash: 0,
    };
    this.add(session);
    return session;
  }

  /** Notes that a session is active, and deletes the results that its client already has. */
  touch(session: Session, timeUs: Micros, unanswered: number): void {
    this.hash ^= session.hash;
    session.lastActiveUs = timeUs;
    session.activity = ++this.activities;
    if (unanswered > session.unanswered) {
      session.unanswered = unanswered;
      for (const sequence of session.replies.keys()) {
        if (sequence < unanswered) session.replies.delete(sequence);
      }
    }
    session.hash = hashSession(session);
    this.hash ^= session.hash;
  }

  remember(session: Session, sequence: number, result: Result): void {
    const hash = hashReply(session, sequence, result);
    session.hash ^= hash;
    this.hash ^= hash;
    session.replies.set(sequence, result);
  }

  /**
   * Closes all sessions for which `isExpired` is true. Stops at the first other one, because later ones were
   * active more recently.
   */
  expire(timeUs: Micros, isExpired: (lastActiveUs: Micros, timeUs: Micros) => boolean): void {
    if (!isExpired(this.oldestUs, timeUs)) return;
    this.oldestUs = Infinity;
    for (const session of this.longestIdleFirst()) {
      if (!isExpired(session.lastActiveUs, timeUs)) {
        this.oldestUs = session.lastActiveUs;
        return;
      }
      this.remove(session);
    }
  }

  pieces(): readonly SessionPiece[] {
    return this.longestIdleFirst().map(pieceOf);
  }

  clear(): void {
    this.open.clear();
    this.oldestUs = Infinity;
    this.hash = 0;
  }

  restore({ session: id, lastActiveUs, unanswered, replies }: SessionPiece): void {
    const known = new Map(replies.map(({ sequence, result }) => [sequence, result]));
    this.add({ id, lastActiveUs, activity: ++this.activities, unanswered, replies: known, hash: 0 });
  }

  private longestIdleFirst(): readonly Session[] {
    return [...this.open.values()].sort((one, other) => one.activity - other.activity);
  }

  private add(session: Session): void {
    this.open.set(session.id, session);
    this.oldestUs = Math.min(this.oldestUs, session.lastActiveUs);
    session.hash = hashSession(session);
    this.hash ^= session.hash;
  }

  private remove(session: Session): void {
    this.open.delete(session.id);
    this.hash ^= session.hash;
  }
}

function pieceOf({ id, lastActiveUs, unanswered, replies }: Session): SessionPiece {
  const answered: SessionPiece['replies'][number][] = [];
  for (const [sequence, result] of replies) answered.push({ sequence, result });
  if (answered.length > 1) answered.sort((one, other) => one.sequence - other.sequence);
  return { type: 'session', session: id, lastActiveUs, unanswered, replies: answered };
}

function hashSession(session: Session): number {
  let hash = hashWords(hashWords(session.id, session.lastActiveUs | 0), session.unanswered);
  for (const [sequence, result] of session.replies) hash ^= hashReply(session, sequence, result);
  return hash;
}

/** The index at which an operation took effect stands for its result. */
function hashReply({ id }: Session, sequence: number, { index }: Result): number {
  return hashWords(hashWords(id, sequence), index);
}
