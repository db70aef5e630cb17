/**
 * Leader election: Raft §5.2, with the restriction of §5.4.1. The functions have the names of the actions in
 * raft.tla. A candidate first writes its vote for itself. It counts this vote, and asks the other nodes, only
 * after the write is durable.
 */
import { assert } from '../../../base/assert.ts';
import type { Effect, NodeId } from '../../../protocol.ts';
import { progressOfMembers } from './active-configuration.ts';
import { cancelElectionTimer, type Effects, hardState, nothing, persist, replyOnceDurable, send } from './effects.ts';
import { startRounds } from './heartbeat-rounds.ts';
import { endTransfer } from './leadership-transfer.ts';
import { startClock } from './log-clock.ts';
import type { RequestPreVote, RequestVote, RequestVoteReply, TimeoutNow } from './messages.ts';
import { isQuorum } from './quorum.ts';
import { appendEntriesToAll, appendToOwnLog } from './replication.ts';
import type { Rules } from './rules.ts';
import type { Raft, RaftState, Signal } from './state.ts';

/** Starts an election in a new term. `transfer` is true if the leader asked for it. raft.tla Timeout. */
export function timeout(rules: Rules, state: RaftState, effects: Effects, transfer = false): void {
  if (state.role === 'leader') return;
  state.role = 'candidate';
  state.currentTerm += 1;
  state.votedFor = state.id;
  state.votesGranted = [];
  state.preVotesGranted = null;
  state.leader = null;
  effects.push(persist([hardState(state)], requestVotes(state, transfer)), state.electionTimer);
}

/** The leader has asked this node to take over. The node starts an election at once, without pre-votes. */
export function handleTimeoutNow(rules: Rules, state: RaftState, request: TimeoutNow, effects: Effects): void {
  if (rules.mayTakeOver(state, request)) timeout(rules, state, effects, true);
}

/** Creates the effects that follow when the candidate's term and vote are durable. raft.tla RequestVote. */
function requestVotes(state: RaftState, transfer: boolean): readonly Effect<Raft>[] {
  const { candidate, lastLogIndex, lastLogTerm } = candidacyOf(state);
  const request: RequestVote = {
    type: 'requestVote',
    term: state.currentTerm,
    candidate,
    lastLogIndex,
    lastLogTerm,
    transfer,
  };
  const effects: Effects = [{ type: 'resume', signal: { type: 'voted', term: state.currentTerm } }];
  for (const voter of otherVoters(state)) effects.push(send(voter, request));
  return effects;
}

/** What voters need to know about a candidate. */
export function candidacyOf({ id, log }: RaftState): Omit<RequestPreVote, 'type' | 'term'> {
  return { candidate: id, lastLogIndex: log.lastIndex, lastLogTerm: log.lastTerm };
}

/** The other voters of the current configuration, each once. */
export function otherVoters({ id, adopted }: RaftState): readonly NodeId[] {
  const { voters, oldVoters } = adopted.configuration;
  const others = voters.filter((voter) => voter !== id);
  for (const voter of oldVoters ?? []) if (voter !== id && !voters.includes(voter)) others.push(voter);
  return others;
}

/**
 * raft.tla HandleRequestVoteRequest. The caller has already updated the term, so the request's term is not
 * higher.
 */
export function handleRequestVoteRequest(
  rules: Rules,
  state: RaftState,
  from: NodeId,
  request: RequestVote,
  effects: Effects,
): void {
  const voteGranted = rules.mayGrantVote(state, request) && rules.isLogUpToDate(request, state.log);
  const mustRecord = voteGranted && state.votedFor !== request.candidate;
  if (mustRecord) state.votedFor = request.candidate;
  if (voteGranted) state.preVotesGranted = null;
  const reply: RequestVoteReply = { type: 'requestVoteReply', term: state.currentTerm, voteGranted };
  effects.push(replyOnceDurable(mustRecord ? [hardState(state)] : nothing, from, reply));
  if (voteGranted) effects.push(state.electionTimer);
}

/** raft.tla HandleRequestVoteResponse. */
export function handleRequestVoteReply(
  rules: Rules,
  state: RaftState,
  from: NodeId,
  reply: RequestVoteReply,
  effects: Effects,
): void {
  if (rules.countsAsVote(state, reply)) countVote(rules, state, from, effects);
}

/**
 * Counts the candidate's own vote, which is durable now. A cluster with one node must not have a leader whose
 * vote can be lost.
 */
export function handleOwnVote(
  rules: Rules,
  state: RaftState,
  signal: Signal & { readonly type: 'voted' },
  effects: Effects,
): void {
  if (state.role !== 'candidate' || signal.term !== state.currentTerm) return;
  countVote(rules, state, state.id, effects);
}

function countVote(rules: Rules, state: RaftState, voter: NodeId, effects: Effects): void {
  if (!rules.isNewVote(state.votesGranted, voter)) return;
  state.votesGranted.push(voter);
  if (isQuorum(rules, state.adopted, state.votesGranted)) becomeLeader(rules, state, effects);
}

/** A quorum has voted for this node. It tells all other nodes at once (Raft §5.2). raft.tla BecomeLeader. */
function becomeLeader(rules: Rules, state: RaftState, effects: Effects): void {
  assert(state.role === 'candidate', 'only a candidate becomes leader', state.role);
  state.role = 'leader';
  state.leader = state.id;
  state.progress = progressOfMembers(rules, state);
  // All entries are durable: they were written before the node's own vote, and writes complete in order.
  state.durableIndex = state.log.lastIndex;
  startClock(state);
  startRounds(state);
  if (state.transfer !== null) endTransfer(state, state.id, effects);
  effects.push(cancelElectionTimer, state.heartbeatTimer);
  if (rules.appendsNoOp(state.settings)) appendToOwnLog(rules, state, null, effects);
  else appendEntriesToAll(rules, state, effects);
}
