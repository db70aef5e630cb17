/** Rules for client requests: Raft §8, diss. §6.3 (sessions), §6.4 (reads), §3.10 (leadership transfer). */
import type { InSession, Result } from '../../../../consensus/log/command.ts';
import { isVoter } from '../../../../consensus/log/configuration.ts';
import type { Entry } from '../../../../consensus/log/entry.ts';
import type { LogIndex } from '../../../../consensus/log/position.ts';
import type { ConsensusSettings } from '../../../../consensus/log/settings.ts';
import type { Value } from '../../../../consensus/log/value.ts';
import type { Micros } from '../../../../protocol.ts';
import type { TimeoutNow } from '../messages.ts';
import type { Session, Standing } from '../sessions.ts';
import type { PendingRead, RaftState } from '../state.ts';

type State = Readonly<RaftState>;

/** The error from reading clocks in whole microseconds, with a margin. */
const ROUNDING_US = 10;

export const clientRules = {
  /** Whether a compare-and-set may replace the current value. Null stands for a key that does not exist. */
  isExpected(current: Value | null, expected: Value | null): boolean {
    return current === expected;
  },

  // ---- Sessions ----

  /**
   * The time by which sessions expire when an entry is applied: the log's clock. If each node used its own
   * clock, one node would close a session that another one keeps, and their states would differ. diss. §6.3.
   */
  sessionClock(_state: State, entry: Entry): Micros {
    return entry.timeUs;
  },

  /** Whether a session was idle for too long. diss. §6.3. */
  sessionHasExpired({ sessionTimeoutUs }: ConsensusSettings, lastActiveUs: Micros, timeUs: Micros): boolean {
    return timeUs - lastActiveUs > sessionTimeoutUs;
  },

  /**
   * What a session knows about an operation. This is decided when the operation is applied, because an
   * earlier attempt may be in the log right before it. An unknown session may have expired together with the
   * answer to this operation. If it were opened again, the operation would take effect twice. diss. §6.3;
   * Raft §8.
   */
  standingInSession(session: Session | undefined, { sequence, unanswered }: InSession): Standing {
    if (session === undefined) return 'expired';
    const isAnswered = sequence < Math.max(session.unanswered, unanswered) || session.replies.has(sequence);
    return isAnswered ? 'repeated' : 'new';
  },

  /**
   * The stored result of a repeated operation, which the leader returns without another log entry. Undefined
   * if it has none.
   */
  knownReply(state: State, command: InSession): Result | undefined {
    return state.machine.replyTo(command);
  },

  // ---- Reads ----

  /**
   * Whether the commit index can serve as a read index. The leader must first commit an entry of its own
   * term, because earlier leaders may have committed more than it knows. diss. §6.4, step 1; Raft §8.
   */
  knowsCommitIndex(state: State): boolean {
    return state.log.termAt(state.commitIndex) === state.currentTerm;
  },

  /**
   * The index that a node must have applied before it answers a read, so that the read sees everything that
   * was answered before. diss. §6.4, step 2.
   */
  readIndex({ commitIndex }: State): LogIndex {
    return commitIndex;
  },

  /**
   * Whether a read would wait forever, because the leader has no entry of its term that could be committed.
   * This happens if leaders append no no-op and no client writes.
   */
  waitsInVain(state: State): boolean {
    return !state.settings.noOp && state.log.lastTerm !== state.currentTerm;
  },

  /**
   * Whether the leader was certainly still the leader when the read arrived. A quorum must have replied to a
   * round that began later. Otherwise another leader may have committed entries that this one does not know.
   * diss. §6.4, step 3.
   */
  hasConfirmedLeadership(read: PendingRead, answeredRound: number): boolean {
    return read.round <= answeredRound;
  },

  /** Whether the node has applied all entries that the read must see. diss. §6.4, step 4. */
  hasApplied(state: State, read: PendingRead): boolean {
    return read.readIndex !== null && state.lastApplied >= read.readIndex;
  },

  /**
   * The position in the log that the answer to a read reports. This is the last applied entry, not the read
   * index. If the position is too low, the client may have to ask again. If it is too high, the client takes
   * an old value for a new one. diss. §6.4, step 4.
   */
  positionOfRead(state: State, _readIndex: LogIndex): LogIndex {
    return state.lastApplied;
  },

  /** Whether a node must ask the leader for a read index before it answers a read. diss. §6.4, at the end. */
  asksForReadIndex(state: State): boolean {
    return state.role !== 'leader';
  },

  /**
   * How long no other leader can be elected after a quorum has heard from this one: the shortest election
   * timeout, reduced for the case that the leader's clock is slow and the voters' clocks are fast. diss.
   * §6.4.1.
   */
  leaseUs({ electionTimeoutMinUs, maxClockDriftPpm }: ConsensusSettings): Micros {
    if (maxClockDriftPpm === null) return 0;
    const slower = 1_000_000 - maxClockDriftPpm;
    const faster = 1_000_000 + maxClockDriftPpm;
    return Math.floor((electionTimeoutMinUs * slower) / faster) - ROUNDING_US;
  },

  /**
   * Whether the leader's lease of `leaseUs` is still valid. A leader that has asked another node to take over
   * has no lease any more. diss. §6.4.1, §3.10.
   */
  holdsLease(state: State, leaseUs: Micros): boolean {
    const { settings, leaseForfeited, quorumAnsweredUs, nowUs } = state;
    if (!settings.leaseReads || leaseForfeited || quorumAnsweredUs === null) return false;
    return nowUs - quorumAnsweredUs < leaseUs;
  },

  // ---- Leadership transfer ----

  /**
   * Whether the leader can ask the target to start an election. The target needs the whole log, otherwise it
   * could not win. diss. §3.10.
   */
  isReadyToLead(matchIndex: number, lastIndex: number): boolean {
    return matchIndex >= lastIndex;
  },

  /**
   * Whether the leader refuses new entries. It does so during a transfer, otherwise the target might never
   * catch up. diss. §3.10, step 1.
   */
  pausesWrites(state: State): boolean {
    return state.transfer !== null;
  },

  /**
   * Whether a node starts an election because the leader has asked for it. It ignores a request of an earlier
   * term. diss. §3.10.
   */
  mayTakeOver(state: State, request: TimeoutNow): boolean {
    return (
      request.term === state.currentTerm && state.role !== 'leader' && isVoter(state.adopted.configuration, state.id)
    );
  },
};
