/** Rules for log replication: Raft §5.3. The rules for followers come first, then those for leaders. */
import type { Entry } from '../../../../consensus/log/entry.ts';
import type { Log } from '../../../../consensus/log/log.ts';
import type { LogIndex, Term } from '../../../../consensus/log/position.ts';
import type { ConsensusSettings } from '../../../../consensus/log/settings.ts';
import type { AppendEntries, AppendEntriesReply, InstallSnapshot, InstallSnapshotReply } from '../messages.ts';
import type { Progress, RaftState } from '../state.ts';

type ConflictHint = Pick<AppendEntriesReply, 'conflictTerm' | 'conflictIndex'>;

type State = Readonly<RaftState>;

export const replicationRules = {
  /**
   * Whether the sender leads the current term. A late message of a deposed leader may contain entries that
   * conflict with committed ones. Raft §5.1, Fig. 2 AppendEntries 1.
   */
  acceptsAppendEntries(currentTerm: Term, request: AppendEntries | InstallSnapshot): boolean {
    return request.term >= currentTerm;
  },

  /**
   * Whether this node follows the leader of its own term that sent a message. A candidate does, because it
   * has lost the election, and so does a node that asks for pre-votes (diss. §9.6). A leader never meets
   * another one of its term, unless a mutant causes it. Then neither of them yields, so that the damage
   * becomes visible. Raft §5.2.
   */
  followsLeader({ role }: State): boolean {
    return role !== 'leader';
  },

  /**
   * The consistency check: whether the log contains the entry before the new ones. If its index and term
   * agree, all earlier entries agree, too. Compacted entries are committed, so the leader has them as well.
   * Raft §5.3, Fig. 2 AppendEntries 2.
   */
  hasMatchingPrev(log: Log, request: AppendEntries): boolean {
    if (request.prevLogIndex < log.baseIndex) return true;
    return request.prevLogIndex <= log.lastIndex && log.termAt(request.prevLogIndex) === request.prevLogTerm;
  },

  /**
   * The first index at which the log and the request have different entries, or 0. Without a conflict,
   * nothing may be removed: a late, shorter request must not remove entries that this node has already
   * acknowledged. Raft §5.3, Fig. 2 AppendEntries 3.
   */
  findConflict(log: Log, request: AppendEntries): LogIndex {
    const { entries, prevLogIndex } = request;
    const first = Math.max(prevLogIndex + 1, log.firstIndex);
    const last = Math.min(prevLogIndex + entries.length, log.lastIndex);
    for (let index = first; index <= last; index++) {
      if (log.termAt(index) !== entries[index - prevLogIndex - 1]?.term) return index;
    }
    return 0;
  },

  /**
   * The entries to append after everything from `conflict` on was removed: those that the log does not
   * contain yet. Raft §5.3 ("and all that follow it"), Fig. 2 AppendEntries 3 and 4.
   */
  entriesToAppend(log: Log, request: AppendEntries, conflict: LogIndex): readonly Entry[] {
    const lastKept = conflict === 0 ? log.lastIndex : conflict - 1;
    const held = lastKept - request.prevLogIndex;
    return held === 0 ? request.entries : request.entries.slice(held);
  },

  /**
   * The follower's commit index after a successful request, whose last entry is at `lastNewIndex`. Entries
   * after this one may come from an earlier leader, so they are not committed. The commit index never
   * decreases, because a late request contains an older value. Raft Fig. 2 AppendEntries 5.
   */
  commitIndexOnFollower(state: State, leaderCommit: LogIndex, lastNewIndex: LogIndex): LogIndex {
    return Math.max(state.commitIndex, Math.min(leaderCommit, lastNewIndex));
  },

  /**
   * What a follower reports about a mismatch: its term at prevLogIndex, and the first index of this term. The
   * leader can then go back by a whole term instead of one entry. Raft §5.3, its last paragraphs.
   */
  conflictHint(log: Log, prevLogIndex: LogIndex): ConflictHint {
    if (prevLogIndex > log.lastIndex) return { conflictTerm: 0, conflictIndex: log.lastIndex + 1 };
    const conflictTerm = log.termAt(prevLogIndex);
    let conflictIndex = prevLogIndex;
    while (conflictIndex > log.firstIndex && log.termAt(conflictIndex - 1) === conflictTerm) conflictIndex--;
    return { conflictTerm, conflictIndex };
  },

  /**
   * The term of an entry that a leader appends: always its own term. An index and a term identify an entry,
   * so no two leaders may assign the same pair. Raft §5.3.
   */
  newEntryTerm({ currentTerm }: State): Term {
    return currentTerm;
  },

  /**
   * The first guess for a follower about which the leader knows nothing: "initialized to leader last log
   * index + 1" (Raft Fig. 2). It assumes that the follower has all entries. A lower guess is also correct,
   * but slower.
   */
  firstNextIndex(log: Log): LogIndex {
    return log.lastIndex + 1;
  },

  /**
   * Whether the reply is meant for this leader in its current term. After an earlier term, the follower's log
   * may have changed. raft.tla DropStaleResponse, HandleAppendEntriesResponse.
   */
  answersThisLeader(state: State, reply: AppendEntriesReply | InstallSnapshotReply): boolean {
    return state.role === 'leader' && reply.term === state.currentTerm;
  },

  /**
   * Whether the leader can send entries to this follower now. In probe mode, there is one message at a time.
   * Otherwise the number of entries without a reply is limited. Without a limit, each reply and each
   * heartbeat would cause another message that needs a reply, and a network that reorders messages would
   * never become idle.
   */
  maySendEntries(progress: Progress, settings: ConsensusSettings): boolean {
    if (progress.mode === 'snapshot') return false;
    if (progress.mode === 'probe') return !progress.probing;
    return progress.nextIndex - 1 - progress.matchIndex < settings.maxInFlight * settings.maxBatchEntries;
  },

  /**
   * The index of the entry before those in the next message. This is nextIndex - 1, even if the message
   * contains no entries: a follower that has not received earlier messages then reports a mismatch, which is
   * how the leader learns of the loss. While a follower gets a snapshot, it is the last compacted index,
   * because the terms before it are unknown. Raft §5.3, §7.
   */
  prevLogIndexFor({ log }: State, { nextIndex }: Progress, getsSnapshot: boolean): LogIndex {
    return getsSnapshot ? log.baseIndex : nextIndex - 1;
  },

  /**
   * How many entries after `prevLogIndex` fit into one message, by number and by size. At least one if there
   * is one, whatever its size.
   */
  batchLength(log: Log, prevLogIndex: LogIndex, { maxBatchEntries, maxBatchBytes }: ConsensusSettings): number {
    const most = Math.min(maxBatchEntries, log.lastIndex - prevLogIndex);
    let bytes = 0;
    for (let count = 0; count < most; count++) {
      bytes += log.entryAt(prevLogIndex + 1 + count).bytes;
      if (bytes > maxBatchBytes && count > 0) return count;
    }
    return most;
  },

  /**
   * Whether a successful reply ends the probing: it must show more than the leader knew, or be the reply to
   * the current probe.
   */
  answersProbe(progress: Progress, reply: AppendEntriesReply): boolean {
    return reply.matchIndex > progress.matchIndex || reply.prevLogIndex === progress.nextIndex - 1;
  },

  /**
   * The index up to which the follower's log is known to match. This is the value in the reply, not the last
   * entry that was sent. It never decreases, because replies can overtake each other. Raft §5.3; raft.tla
   * HandleAppendEntriesResponse.
   */
  matchIndexOnSuccess(progress: Progress, reply: AppendEntriesReply | InstallSnapshotReply): LogIndex {
    return Math.max(progress.matchIndex, reply.matchIndex);
  },

  /**
   * Whether a rejection is out of date, because the follower has agreed to more since, or because the leader
   * is now probing another index. Going back would then resend entries that have arrived. If conflictIndex is
   * 0, there was no mismatch. If the follower is getting a snapshot, the leader already knows that it lacks
   * entries.
   */
  isStaleRejection(progress: Progress, reply: AppendEntriesReply): boolean {
    if (progress.mode === 'snapshot') return true;
    if (reply.conflictIndex === 0 || reply.prevLogIndex <= progress.matchIndex) return true;
    return progress.mode === 'probe' && reply.prevLogIndex !== progress.nextIndex - 1;
  },

  /**
   * Where to continue after a mismatch at prevLogIndex: after the leader's last entry of the follower's
   * conflicting term, or, if there is none, at the first index of that term in the follower's log. The result
   * is always lower than before, so the search ends, and always above the entries that match. Raft §5.3, its
   * last paragraphs.
   */
  nextIndexOnRejection(progress: Progress, log: Log, reply: AppendEntriesReply): LogIndex {
    const { conflictTerm, prevLogIndex } = reply;
    const lastOfTerm = conflictTerm === 0 ? 0 : lastIndexOfTerm(log, conflictTerm, prevLogIndex);
    const hinted = lastOfTerm > 0 ? lastOfTerm + 1 : reply.conflictIndex;
    return Math.max(progress.matchIndex + 1, Math.min(hinted, prevLogIndex));
  },
};

/** The last index up to `from` with an entry of `term`, or 0. Terms never decrease along a log. */
function lastIndexOfTerm(log: Log, term: Term, from: LogIndex): LogIndex {
  let index = Math.min(from, log.lastIndex);
  while (index > log.baseIndex && log.termAt(index) > term) index--;
  return log.termAt(index) === term ? index : 0;
}
