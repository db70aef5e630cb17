/**
 * PreVote: dissertation §9.6. A node that has not heard from a leader asks whether it would get votes, and
 * starts an election (`election.ts`) only if a majority would vote for it. The question changes no term and
 * no vote, so nothing is written. The node remains a follower while it asks.
 */
import type { NodeId } from '../../../protocol.ts';
import { type Effects, nothing, replyOnceDurable, send } from './effects.ts';
import { candidacyOf, otherVoters, timeout } from './election.ts';
import type { RequestPreVote, RequestPreVoteReply } from './messages.ts';
import { isQuorum } from './quorum.ts';
import type { Rules } from './rules.ts';
import type { RaftState } from './state.ts';
import { becomeFollower } from './terms.ts';

/** Asks the other voters whether they would vote for this node in the next term. */
export function requestPreVotes(rules: Rules, state: RaftState, effects: Effects): void {
  becomeFollower(state, effects);
  state.leader = null;
  state.preVotesGranted = [];
  const { candidate, lastLogIndex, lastLogTerm } = candidacyOf(state);
  const request: RequestPreVote = {
    type: 'requestPreVote',
    term: state.currentTerm + 1,
    candidate,
    lastLogIndex,
    lastLogTerm,
  };
  for (const voter of otherVoters(state)) effects.push(send(voter, request));
  effects.push(state.electionTimer);
  countPreVote(rules, state, state.preVotesGranted, state.id, effects);
}

/** The reply waits for earlier writes, because it contains this node's term, which must be durable first. */
export function handleRequestPreVoteRequest(
  rules: Rules,
  state: RaftState,
  from: NodeId,
  request: RequestPreVote,
  effects: Effects,
): void {
  const preVoteGranted = rules.mayGrantPreVote(state, request) && rules.isLogUpToDate(request, state.log);
  const reply: RequestPreVoteReply = {
    type: 'requestPreVoteReply',
    term: state.currentTerm,
    forTerm: request.term,
    preVoteGranted,
  };
  effects.push(replyOnceDurable(nothing, from, reply));
}

export function handleRequestPreVoteReply(
  rules: Rules,
  state: RaftState,
  from: NodeId,
  reply: RequestPreVoteReply,
  effects: Effects,
): void {
  const { preVotesGranted } = state;
  if (preVotesGranted === null || !rules.countsAsPreVote(state, reply)) return;
  countPreVote(rules, state, preVotesGranted, from, effects);
}

function countPreVote(
  rules: Rules,
  state: RaftState,
  preVotesGranted: NodeId[],
  voter: NodeId,
  effects: Effects,
): void {
  if (!rules.isNewVote(preVotesGranted, voter)) return;
  preVotesGranted.push(voter);
  if (isQuorum(rules, state.adopted, preVotesGranted)) timeout(rules, state, effects);
}
