/**
 * Log replication: Raft §5.3. The functions have the names of the actions in raft.tla. If a follower's log is
 * known to match, the leader sends new entries without waiting for replies (`replicate`). Otherwise it
 * searches backwards for a match, one message at a time (`probe`). The leader answers each reply with at most
 * one message, so messages cannot pile up.
 */
import type { Command } from '../../../consensus/log/command.ts';
import { createEntry, type Entry } from '../../../consensus/log/entry.ts';
import type { LogIndex } from '../../../consensus/log/position.ts';
import type { NodeId } from '../../../protocol.ts';
import { noteAppended, noteTruncated } from './active-configuration.ts';
import { advanceCommitIndex, applyCommitted } from './commit.ts';
import { type Effects, nothing, persist, replyOnceDurable, send } from './effects.ts';
import { beginRound, followerThatAnswers } from './heartbeat-rounds.ts';
import type { JournalRecord } from './journal.ts';
import { logTime } from './log-clock.ts';
import type { AppendEntries, AppendEntriesReply } from './messages.ts';
import type { Rules } from './rules.ts';
import { replicateTo, sendSnapshot } from './send-snapshot.ts';
import type { Progress, RaftState } from './state.ts';
import { followLeader } from './terms.ts';

/**
 * Appends a command to the leader's log. The leader sends the entry while its own write is pending, but
 * counts itself only when the write is durable (diss. §10.2.1). raft.tla ClientRequest.
 */
export function appendToOwnLog(rules: Rules, state: RaftState, command: Command | null, effects: Effects): LogIndex {
  const entry = createEntry(rules.newEntryTerm(state), command, logTime(state));
  state.log.append(entry);
  const index = state.log.lastIndex;
  noteAppended(rules, state, index, entry);
  let message: AppendEntries | null = null;
  for (const follower of state.progress) {
    if (rules.maySendEntries(follower, state.settings)) {
      message = appendEntries(rules, state, follower, message, effects);
    }
  }
  const record: JournalRecord = { type: 'append', index, entry };
  const signal = { type: 'durable', term: state.currentTerm, index } as const;
  effects.push(persist([record], [{ type: 'resume', signal }]));
  return index;
}

/**
 * Sends a message to every follower, even to those that may not get more entries now. Their replies show
 * whether earlier messages have arrived. Raft §5.2.
 */
export function heartbeat(rules: Rules, state: RaftState, effects: Effects): void {
  if (state.role !== 'leader') return;
  beginRound(state);
  appendEntriesToAll(rules, state, effects);
  effects.push(state.heartbeatTimer);
}

export function appendEntriesToAll(rules: Rules, state: RaftState, effects: Effects): void {
  let message: AppendEntries | null = null;
  for (const follower of state.progress) message = appendEntries(rules, state, follower, message, effects);
}

/**
 * Sends one follower the entries that it lacks, up to one batch, or a heartbeat if there are none. A follower
 * whose missing entries were compacted gets a snapshot and a heartbeat. Returns the message. Followers with
 * the same position share it, so the caller passes the `previous` message of this step. raft.tla
 * AppendEntries.
 */
export function appendEntries(
  rules: Rules,
  state: RaftState,
  follower: Progress,
  previous: AppendEntries | null,
  effects: Effects,
): AppendEntries {
  const getsSnapshot = follower.mode === 'snapshot' || rules.needsSnapshot(state.log, follower);
  if (getsSnapshot) sendSnapshot(rules, state, follower, effects);
  const prevLogIndex = rules.prevLogIndexFor(state, follower, getsSnapshot);
  const maySend = rules.maySendEntries(follower, state.settings);
  const count = maySend ? rules.batchLength(state.log, follower.nextIndex - 1, state.settings) : 0;
  const fits = previous?.prevLogIndex === prevLogIndex && previous.entries.length === count;
  const message = fits ? previous : appendEntriesAfter(state, prevLogIndex, count);
  effects.push(send(follower.id, message));
  if (follower.mode === 'replicate') follower.nextIndex += message.entries.length;
  else if (follower.mode === 'probe') follower.probing = true;
  return message;
}

function appendEntriesAfter(state: RaftState, prevLogIndex: LogIndex, count: number): AppendEntries {
  return {
    type: 'appendEntries',
    term: state.currentTerm,
    leader: state.id,
    prevLogIndex,
    prevLogTerm: state.log.termAt(prevLogIndex),
    entries: state.log.slice(prevLogIndex + 1, count),
    leaderCommit: state.commitIndex,
    round: state.round,
  };
}

/**
 * The round in a reply to a request of an earlier term. Its sender may lead again after a restart and count
 * rounds from the start. It could then mistake an old reply for the reply to a new round, and answer reads
 * although it was deposed. diss. §6.4.
 */
export const noRound = 0;

/**
 * raft.tla HandleAppendEntriesRequest. The caller has already updated the term, so the request's term is not
 * higher.
 */
export function handleAppendEntriesRequest(
  rules: Rules,
  state: RaftState,
  from: NodeId,
  request: AppendEntries,
  effects: Effects,
): void {
  if (!rules.acceptsAppendEntries(state.currentTerm, request)) {
    effects.push(replyOnceDurable(nothing, from, rejection(state, request, notCompared, noRound)));
    return;
  }
  if (!rules.followsLeader(state)) return;
  followLeader(state, request.leader, effects);

  if (!rules.hasMatchingPrev(state.log, request)) {
    const hint = rules.conflictHint(state.log, request.prevLogIndex);
    effects.push(replyOnceDurable(nothing, from, rejection(state, request, hint, request.round)));
    return;
  }
  const written = takeEntries(rules, state, request);
  const lastNewIndex = request.prevLogIndex + request.entries.length;
  effects.push(replyOnceDurable(written, from, success(state, request, lastNewIndex)));
  state.commitIndex = rules.commitIndexOnFollower(state, request.leaderCommit, lastNewIndex);
  applyCommitted(rules, state, effects);
}

/**
 * Makes the log agree with the request, and returns the records to write. Raft Fig. 2, AppendEntries 3 and 4.
 */
function takeEntries(rules: Rules, state: RaftState, request: AppendEntries): readonly JournalRecord[] {
  const { log } = state;
  const conflict = rules.findConflict(log, request);
  const entries = rules.entriesToAppend(log, request, conflict);
  if (conflict === 0) return entries.length === 0 ? nothing : appendAll(rules, state, entries);
  log.truncateFrom(conflict);
  noteTruncated(rules, state, conflict);
  return [{ type: 'truncate', fromIndex: conflict }, ...appendAll(rules, state, entries)];
}

function appendAll(rules: Rules, state: RaftState, entries: readonly Entry[]): readonly JournalRecord[] {
  const { log } = state;
  return entries.map((entry) => {
    log.append(entry);
    noteAppended(rules, state, log.lastIndex, entry);
    return { type: 'append', index: log.lastIndex, entry };
  });
}

function success(state: RaftState, { prevLogIndex, round }: AppendEntries, matchIndex: LogIndex): AppendEntriesReply {
  return {
    type: 'appendEntriesReply',
    term: state.currentTerm,
    success: true,
    prevLogIndex,
    matchIndex,
    conflictTerm: 0,
    conflictIndex: 0,
    round,
  };
}

type Hint = ReturnType<Rules['conflictHint']>;

const notCompared: Hint = { conflictTerm: 0, conflictIndex: 0 };

function rejection(
  state: RaftState,
  { prevLogIndex }: AppendEntries,
  { conflictTerm, conflictIndex }: Hint,
  round: number,
): AppendEntriesReply {
  return {
    type: 'appendEntriesReply',
    term: state.currentTerm,
    success: false,
    prevLogIndex,
    matchIndex: 0,
    conflictTerm,
    conflictIndex,
    round,
  };
}

/** raft.tla HandleAppendEntriesResponse. */
export function handleAppendEntriesReply(
  rules: Rules,
  state: RaftState,
  from: NodeId,
  reply: AppendEntriesReply,
  effects: Effects,
): void {
  const follower = followerThatAnswers(rules, state, from, reply);
  if (follower === undefined) return;
  if (reply.success) handleSuccess(rules, state, follower, reply, effects);
  else if (!rules.isStaleRejection(follower, reply)) handleRejection(rules, state, follower, reply, effects);
}

/**
 * The follower's log matches, so the leader stops probing. If the follower still lacks entries, it gets the
 * next batch.
 */
function handleSuccess(
  rules: Rules,
  state: RaftState,
  follower: Progress,
  reply: AppendEntriesReply,
  effects: Effects,
): void {
  const endsProbe = follower.mode === 'probe' && rules.answersProbe(follower, reply);
  follower.matchIndex = rules.matchIndexOnSuccess(follower, reply);
  const { transmission, matchIndex } = follower;
  if (endsProbe || (transmission !== null && matchIndex >= transmission.snapshot.index)) replicateTo(follower);
  else if (follower.nextIndex <= matchIndex) follower.nextIndex = matchIndex + 1;
  if (follower.matchIndex > state.commitIndex) advanceCommitIndex(rules, state, effects);
  const lacks = follower.nextIndex <= state.log.lastIndex && rules.maySendEntries(follower, state.settings);
  if (lacks) appendEntries(rules, state, follower, null, effects);
}

/** "After a rejection, the leader decrements nextIndex and retries" (Raft §5.3). */
function handleRejection(
  rules: Rules,
  state: RaftState,
  follower: Progress,
  reply: AppendEntriesReply,
  effects: Effects,
): void {
  const nextIndex = rules.nextIndexOnRejection(follower, state.log, reply);
  const goesBack = nextIndex < follower.nextIndex;
  if (!goesBack && follower.mode === 'replicate') return;
  follower.mode = 'probe';
  follower.nextIndex = nextIndex;
  follower.probing = !goesBack;
  if (goesBack) appendEntries(rules, state, follower, null, effects);
}
