/**
 * How a node adopts a newer term, becomes a follower, and follows a leader: Raft §5.1, §5.2, and Fig. 2,
 * "Rules for All Servers". All message handlers use these functions.
 */
import { assert } from '../../../base/assert.ts';
import type { Term } from '../../../consensus/log/position.ts';
import { refuse } from '../../../consensus/log/refusals.ts';
import type { NodeId } from '../../../protocol.ts';
import { cancelHeartbeatTimer, type Effects, hardState, persist, reply } from './effects.ts';
import { endTransfer } from './leadership-transfer.ts';
import type { RaftState } from './state.ts';

/**
 * "If RPC request or response contains term T > currentTerm: set currentTerm = T, convert to follower" (Raft
 * Fig. 2). The new term is durable before the node replies in it, because every reply waits for all earlier
 * writes. raft.tla UpdateTerm.
 */
export function updateTerm(state: RaftState, term: Term, effects: Effects): void {
  assert(term > state.currentTerm, 'the current term only rises', state.currentTerm, term);
  state.currentTerm = term;
  state.votedFor = null;
  state.leader = null;
  effects.push(persist([hardState(state)]));
  becomeFollower(state, effects);
}

/**
 * Makes a node a follower, whatever its role. Only a leader has to restart its election timer. The timer of
 * other nodes is already running.
 */
export function becomeFollower(state: RaftState, effects: Effects): void {
  if (state.role === 'leader') resign(state, effects);
  state.role = 'follower';
  state.votesGranted = [];
  state.preVotesGranted = null;
}

/** A leader gives up its role within its term, because it has lost its quorum or is no longer a member. */
export function stepDown(state: RaftState, effects: Effects): void {
  state.leader = null;
  becomeFollower(state, effects);
}

/**
 * The node has heard from the leader of the current term. A candidate has lost the election, and the election
 * timer starts again. Raft §5.2.
 */
export function followLeader(state: RaftState, leader: NodeId, effects: Effects): void {
  if (state.role === 'candidate') becomeFollower(state, effects);
  state.preVotesGranted = null;
  state.leader = leader;
  state.leaderHeardUs = state.nowUs;
  effects.push(state.electionTimer);
  if (state.transfer !== null) endTransfer(state, leader, effects);
}

/** Answers the waiting requests with `unknown`, because the next leader may still commit their entries. */
function resign(state: RaftState, effects: Effects): void {
  for (const request of state.waiting.values()) effects.push(reply(request, { type: 'unknown' }));
  state.waiting.clear();
  state.progress = [];
  dropReads(state, effects);
  effects.push(cancelHeartbeatTimer, state.electionTimer);
}

/**
 * Refuses reads that this node can no longer confirm. Followers with a ReadIndex request get no reply, and
 * time out by themselves.
 */
function dropReads(state: RaftState, effects: Effects): void {
  const unconfirmed = state.pendingReads.filter(({ round, readIndex }) => round > 0 || readIndex === null);
  if (unconfirmed.length === 0) return;
  state.pendingReads = state.pendingReads.filter((read) => !unconfirmed.includes(read));
  for (const { asker } of unconfirmed) {
    if (asker.type === 'client') effects.push(reply(asker.request, refuse('no-longer-leader')));
  }
}
