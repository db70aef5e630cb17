/**
 * The reasons for which a node refuses a request. In all these cases, the request is certainly not applied,
 * now or later.
 */
import type { Answer } from '../../protocol.ts';
import type { Result } from './command.ts';

export type Refusal =
  /** Membership change: an earlier change is not committed yet (diss. §4.1). */
  | 'change-in-progress'
  /**
   * Membership change: the leader has not committed an entry of its own term yet (erratum of 2015). Read: the
   * same, and the leader has no such entry to commit, because leaders append no no-op with these settings.
   */
  | 'no-entry-of-this-term-committed'
  | 'already-a-voter'
  | 'already-a-learner'
  | 'not-a-learner'
  | 'not-a-member'
  | 'would-leave-no-voter'
  /** Promotion: the learner's log is too far behind (diss. §4.2.1). */
  | 'not-caught-up'
  | 'nothing-to-change'
  /** The plan has no node with this ID. */
  | 'no-such-node'
  /** Write or membership change: a leadership transfer is in progress (diss. §3.10). */
  | 'transfer-in-progress'
  | 'target-is-not-a-voter'
  | 'target-already-leads'
  /**
   * Transfer: the target did not take over within an election timeout, so the leader continues. The target
   * may still start an election later.
   */
  | 'transfer-timed-out'
  /** Transfer: another node than the target became leader. */
  | 'another-node-leads'
  /** Snapshot: nothing was applied since the last one, or a snapshot is being written. */
  | 'nothing-to-compact'
  /** Read: the leader stepped down before it could confirm its leadership. */
  | 'no-longer-leader'
  /** Lease read: leases are off. */
  | 'no-lease'
  /**
   * Stale read: this node has not applied everything that the client has already seen. Follower read: it has
   * not applied the entries up to the read index in time.
   */
  | 'behind'
  /** Follower read: the leader sent no read index in time. */
  | 'no-read-index'
  /** The session was idle for too long and was closed, or never existed (diss. §6.3). */
  | 'session-expired'
  /** The client already has the answer, as one of its later operations said. */
  | 'already-answered';

export function refuse(reason: Refusal): Answer<Result> {
  return { type: 'fail', reason };
}
