/** Bugs in replication and commitment: Raft §5.3 and §5.4.2. */
import type { LogIndex } from '../../../consensus/log/position.ts';
import { quorumReached } from '../node/quorum.ts';
import { rules } from '../node/rules.ts';
import type { RaftState } from '../node/state.ts';
import { sendBeforeSync } from './common-bugs.ts';
import { sharing } from './raft-variant.ts';

export const replicationMutants = sharing({ area: 'replication' }, [
  {
    id: 'commit-prior-term',
    difficulty: 'hard',
    explanation:
      'A leader commits an entry of an earlier term by counting its copies. ' +
      'A later leader can still overwrite that entry.',
    source: 'Raft §5.4.2, Fig. 8',
    profile: 'attacks',
    needs: { faults: ['crash', 'pause', 'partition', 'one-way-cut', 'clog'] },
    rules: { mayCommit: () => true },
  },
  {
    id: 'truncate-always',
    difficulty: 'easy',
    explanation:
      'A follower truncates its log after the entries of every request. ' +
      'A late request then removes entries that the follower has already acknowledged.',
    source: 'Raft Fig. 2, AppendEntries 3: "If an existing entry conflicts"',
    rules: { findConflict: (log, { prevLogIndex }) => (prevLogIndex < log.lastIndex ? prevLogIndex + 1 : 0) },
  },
  {
    id: 'no-truncate',
    difficulty: 'easy',
    explanation: 'A follower overwrites a conflicting entry but keeps the entries after it.',
    source: 'Raft §5.3, Fig. 2, AppendEntries 3: "and all that follow it"',
    profile: 'attacks',
    needs: { faults: ['partition', 'one-way-cut', 'clog', 'crash', 'pause'] },
    rules: {
      entriesToAppend: (log, request, conflict) => {
        const lastKept = conflict === 0 ? log.lastIndex : conflict - 1;
        const fresh = request.entries.slice(lastKept - request.prevLogIndex);
        return conflict === 0 ? fresh : [...fresh, ...log.slice(lastKept + fresh.length + 1, log.lastIndex)];
      },
    },
  },
  {
    id: 'commit-no-min',
    difficulty: 'medium',
    explanation:
      "A follower commits everything up to the leader's commit index that is in its own log, " +
      'although its last entries may come from an earlier leader.',
    source: 'Raft Fig. 2, AppendEntries 5: "min(leaderCommit, index of last new entry)"',
    needs: { faults: ['partition', 'one-way-cut', 'clog', 'crash', 'pause'] },
    rules: {
      commitIndexOnFollower: (state, leaderCommit) =>
        Math.max(state.commitIndex, Math.min(leaderCommit, state.log.lastIndex)),
    },
  },
  {
    id: 'match-from-next',
    difficulty: 'medium',
    explanation:
      'After any successful reply, a leader assumes that the follower has stored everything sent so far, ' +
      'instead of using the match index in the reply.',
    source: 'Raft §5.3; raft.tla HandleAppendEntriesResponse: mmatchIndex',
    rules: { matchIndexOnSuccess: (progress) => Math.max(progress.matchIndex, progress.nextIndex - 1) },
  },
  {
    id: 'leader-unsynced-self',
    difficulty: 'medium',
    explanation: 'A leader counts itself among the nodes that store an entry before the entry is on its own disk.',
    source: 'dissertation §10.2.1',
    profile: 'crashes',
    rules: { ownMatchIndex: (state) => state.log.lastIndex },
  },
  {
    id: 'ack-before-sync',
    difficulty: 'easy',
    explanation: 'A follower acknowledges entries before they are on its disk, and loses them in a crash.',
    source: 'Raft Fig. 2, "updated on stable storage before responding to RPCs"',
    profile: 'crashes',
    around: sendBeforeSync((message) => message.type === 'appendEntriesReply' && message.success),
  },
  {
    id: 'backoff-wrong',
    difficulty: 'medium',
    explanation: 'After a rejection, a leader does not move nextIndex back, so it retries at the same index forever.',
    source: 'Raft §5.3, "the leader decrements nextIndex and retries"',
    rules: {
      nextIndexOnRejection: (progress, log, reply) =>
        Math.max(progress.matchIndex + 1, Math.min(reply.prevLogIndex + 1, log.lastIndex + 1)),
    },
  },
  {
    id: 'prevterm-unchecked',
    difficulty: 'easy',
    explanation:
      'A follower checks that it has an entry at the index before the new ones, ' +
      'but not that this entry has the right term.',
    source: 'Raft §5.3; Fig. 2, AppendEntries 2: "whose term matches prevLogTerm"',
    profile: 'attacks',
    needs: { faults: ['crash', 'pause', 'partition', 'one-way-cut', 'clog'] },
    rules: { hasMatchingPrev: (log, { prevLogIndex }) => prevLogIndex <= log.lastIndex },
  },
  {
    id: 'commit-regress',
    difficulty: 'easy',
    explanation:
      "A late message moves a node's commit index back. " +
      "Replies to reads then state a position that is too low, and the client's next read may return older data.",
    source: 'Raft Fig. 2, AppendEntries 5: "If leaderCommit > commitIndex"; dissertation §6.4',
    profile: 'reads',
    needs: { features: ['reads'] },
    // With short messages, the last entry of a late message is further back.
    settings: { maxBatchEntries: 1 },
    rules: {
      commitIndexOnFollower: (_state, leaderCommit, lastNewIndex) => Math.min(leaderCommit, lastNewIndex),
      // In the correct Raft this equals lastApplied, because a node applies all committed entries in the same
      // step.
      positionOfRead: (state) => state.commitIndex,
    },
  },
  {
    id: 'entry-of-an-old-term',
    difficulty: 'easy',
    explanation:
      'A leader gives new entries the term of the previous entry instead of its own. ' +
      'Two leaders can then create different entries with the same index and term.',
    source:
      'Raft §5.3, "each log entry also has an integer index" and "the term number ' +
      'when the entry was received by the leader"',
    rules: { newEntryTerm: ({ log, currentTerm }) => log.lastTerm || currentTerm },
  },
  {
    id: 'match-regress',
    difficulty: 'medium',
    explanation:
      'A late reply lowers the match index that a leader has recorded for a follower, ' +
      'and with it the commit index that reads use. Reads then miss committed writes.',
    source: 'Raft Fig. 2, matchIndex: "increases monotonically"; dissertation §6.4, step 2',
    profile: 'reads',
    needs: { features: ['reads'] },
    // With more replies on their way at once, more of them arrive late.
    settings: { maxBatchEntries: 1, maxInFlight: 16 },
    rules: {
      matchIndexOnSuccess: (_progress, reply) => reply.matchIndex,
      readIndex: committedByMatchIndex,
      positionOfRead: (state) => (state.role === 'leader' ? committedByMatchIndex(state) : state.lastApplied),
    },
  },
]);

/**
 * The commit index that a majority confirms now. As in raft.tla's AdvanceCommitIndex, it is not compared with
 * the earlier one. If matchIndex never decreases, the result is the usual commit index. This only works after
 * the leader has committed an entry of its term, and while no membership change is in progress.
 */
function committedByMatchIndex(state: Readonly<RaftState>): LogIndex {
  const { adopted, commitIndex, currentTerm, log } = state;
  const isSettled = adopted.index <= commitIndex && adopted.configuration.oldVoters === null;
  if (!isSettled || log.termAt(commitIndex) !== currentTerm) return commitIndex;
  return Math.min(commitIndex, quorumReached(rules, state, 'matchIndex', state.durableIndex, 0));
}
