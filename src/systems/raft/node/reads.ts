/**
 * Reads that are not appended to the log: dissertation §6.4. There are four ways. A leader confirms its
 * leadership with a round of messages (ReadIndex), or relies on its lease (§6.4.1). A follower asks the
 * leader for a read index. Any node can answer a stale read from its own state. `serveReads` looks at the
 * waiting reads after each step.
 */
import { shortList } from '../../../base/lists.ts';
import type { Read } from '../../../consensus/log/command.ts';
import type { LogIndex } from '../../../consensus/log/position.ts';
import { refuse } from '../../../consensus/log/refusals.ts';
import type { NodeId, RequestId } from '../../../protocol.ts';
import { type Effects, redirect, reply, send } from './effects.ts';
import { beginRound, noteAnswers } from './heartbeat-rounds.ts';
import type { ReadIndex, ReadIndexReply } from './messages.ts';
import { appendEntriesToAll } from './replication.ts';
import type { Rules } from './rules.ts';
import type { PendingRead, RaftState } from './state.ts';

export const noReadIndexes: RaftState['readIndexes'] = [];

/** Handles a client's read on any node. */
export function clientRead(rules: Rules, state: RaftState, request: RequestId, read: Read, effects: Effects): void {
  const asker = { type: 'client', request, read } as const;
  if (read.way === 'stale') {
    const isBehind = state.lastApplied < read.atLeast;
    effects.push(isBehind ? reply(request, refuse('behind')) : result(rules, state, request, read, 0));
  } else if (read.way === 'follower' && rules.asksForReadIndex(state)) {
    askLeader(state, request, read, effects);
  } else if (read.way !== 'follower' && state.role !== 'leader') {
    effects.push(redirect(request, state.leader));
  } else if (read.way === 'lease' && !state.settings.leaseReads) {
    effects.push(reply(request, refuse('no-lease')));
  } else if (read.way === 'lease' && rules.holdsLease(state, rules.leaseUs(state.settings))) {
    state.pendingReads.push({ asker, readIndex: readIndexOf(rules, state), round: 0, askedUs: state.nowUs });
  } else if (rules.waitsInVain(state)) {
    effects.push(reply(request, refuse('no-entry-of-this-term-committed')));
  } else {
    confirm(rules, state, asker, effects);
  }
}

// ---- The leader ----

/**
 * Makes the read wait until a quorum has replied to a round that has not begun yet. Reads that arrive during
 * a round share the next one.
 */
function confirm(rules: Rules, state: RaftState, asker: PendingRead['asker'], effects: Effects): void {
  const round = state.round + 1;
  state.pendingReads.push({ asker, readIndex: readIndexOf(rules, state), round, askedUs: state.nowUs });
  if (state.readRound <= state.answeredRound) beginReadRound(rules, state, effects);
}

function beginReadRound(rules: Rules, state: RaftState, effects: Effects): void {
  beginRound(state);
  state.readRound = state.round;
  appendEntriesToAll(rules, state, effects);
  noteAnswers(rules, state);
}

/**
 * "The leader saves its current commit index in a local variable readIndex" (diss. §6.4, step 2). Null if the
 * leader does not know the commit index yet.
 */
function readIndexOf(rules: Rules, state: RaftState): LogIndex | null {
  return rules.knowsCommitIndex(state) ? rules.readIndex(state) : null;
}

/**
 * A follower asks for a read index. A node that does not lead, or has no entry of its term to commit, does
 * not reply.
 */
export function handleReadIndex(
  rules: Rules,
  state: RaftState,
  from: NodeId,
  request: ReadIndex,
  effects: Effects,
): void {
  if (state.role !== 'leader' || rules.waitsInVain(state)) return;
  confirm(rules, state, { type: 'follower', node: from, ordinal: request.ordinal }, effects);
}

/**
 * Answers all reads that can be answered. If others wait for a round that has not begun, the leader starts
 * it.
 */
export function serveReads(rules: Rules, state: RaftState, effects: Effects): void {
  if (state.role === 'leader') noteReadIndexes(rules, state);
  const waiting = shortList<PendingRead>();
  for (const read of state.pendingReads) {
    const { asker, readIndex } = read;
    if (readIndex === null || !rules.hasConfirmedLeadership(read, state.answeredRound)) waiting.push(read);
    else if (asker.type === 'follower') effects.push(readIndexReply(state, asker, readIndex));
    else if (rules.hasApplied(state, read)) answer(rules, state, asker, readIndex, effects);
    else waiting.push(read);
  }
  state.pendingReads = waiting;
  if (state.role !== 'leader' || state.readRound > state.answeredRound) return;
  if (needsNewRound(state)) beginReadRound(rules, state, effects);
}

function needsNewRound({ pendingReads, round }: RaftState): boolean {
  return pendingReads.some((read) => read.round > round);
}

function answer(
  rules: Rules,
  state: RaftState,
  { request, read }: PendingRead['asker'] & { readonly type: 'client' },
  index: LogIndex,
  effects: Effects,
): void {
  state.readIndexes = [...state.readIndexes, { request, index }];
  effects.push(result(rules, state, request, read, index));
}

/** Sets the read index of reads that arrived before the leader had committed an entry of its term. */
function noteReadIndexes(rules: Rules, state: RaftState): void {
  const readIndex = readIndexOf(rules, state);
  if (readIndex === null) return;
  for (const read of state.pendingReads) read.readIndex ??= readIndex;
}

function readIndexReply(
  state: RaftState,
  { node, ordinal }: PendingRead['asker'] & { readonly type: 'follower' },
  readIndex: LogIndex,
): Effects[number] {
  return send(node, { type: 'readIndexReply', term: state.currentTerm, ordinal, readIndex });
}

function result(
  rules: Rules,
  state: RaftState,
  request: RequestId,
  { key }: Read,
  readIndex: LogIndex,
): Effects[number] {
  const index = rules.positionOfRead(state, readIndex);
  return reply(request, { type: 'ok', result: { index, value: state.machine.read(key) } });
}

// ---- The follower ----

function askLeader(state: RaftState, request: RequestId, read: Read, effects: Effects): void {
  if (state.leader === null) {
    effects.push(redirect(request, null));
    return;
  }
  // If reads are already waiting, their timer is running, and a new read must not postpone it.
  if (!someReadWaits(state)) effects.push(giveUpTimer(state));
  const ordinal = ++state.readOrdinal;
  state.askedReads.push({ ordinal, askedUs: state.nowUs, request, read });
  effects.push(send(state.leader, { type: 'readIndex', term: state.currentTerm, ordinal }));
}

/**
 * The read index remains valid if the leader was deposed since, because no entry beyond it was committed when
 * the client asked.
 */
export function handleReadIndexReply(state: RaftState, { ordinal, readIndex }: ReadIndexReply): void {
  const asked = state.askedReads.find((other) => other.ordinal === ordinal);
  if (asked === undefined) return;
  state.askedReads = state.askedReads.filter((other) => other !== asked);
  const { request, read } = asked;
  state.pendingReads.push({ asker: { type: 'client', request, read }, readIndex, round: 0, askedUs: asked.askedUs });
}

/**
 * Refuses reads that have waited too long, for the leader's reply or for entries to be applied. The client
 * can then ask another node.
 */
export function giveUpReads(state: RaftState, effects: Effects): void {
  const sinceUs = state.nowUs - state.settings.electionTimeoutMaxUs;
  for (const { request, askedUs } of state.askedReads) {
    if (askedUs <= sinceUs) effects.push(reply(request, refuse('no-read-index')));
  }
  state.askedReads = state.askedReads.filter(({ askedUs }) => askedUs > sinceUs);
  const isLate = ({ round, askedUs }: PendingRead): boolean => round === 0 && askedUs <= sinceUs;
  for (const read of state.pendingReads) {
    if (isLate(read) && read.asker.type === 'client') effects.push(reply(read.asker.request, refuse('behind')));
  }
  state.pendingReads = state.pendingReads.filter((read) => !isLate(read));
  if (someReadWaits(state)) effects.push(giveUpTimer(state));
}

/** Whether a read waits for the leader's reply, or only for entries to be applied. */
function someReadWaits({ askedReads, pendingReads }: RaftState): boolean {
  return askedReads.length > 0 || pendingReads.some(({ round }) => round === 0);
}

function giveUpTimer({ settings: { electionTimeoutMaxUs } }: RaftState): Effects[number] {
  return { type: 'setTimer', timer: 'read', minUs: electionTimeoutMaxUs, maxUs: electionTimeoutMaxUs };
}
