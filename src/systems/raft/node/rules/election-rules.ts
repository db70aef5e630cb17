/**
 * Rules for elections: terms, votes and majorities. Raft §5.1, §5.2, §5.4.1, and §6 for joint configurations.
 */
import { type Configuration, isVoter } from '../../../../consensus/log/configuration.ts';
import type { Log } from '../../../../consensus/log/log.ts';
import type { ConsensusSettings } from '../../../../consensus/log/settings.ts';
import type { Micros, NodeId } from '../../../../protocol.ts';
import type { Message, RequestPreVote, RequestVote, RequestVoteReply } from '../messages.ts';
import type { RaftState } from '../state.ts';
import { protectionRules } from './protection-rules.ts';

type State = Readonly<RaftState>;

export const electionRules = {
  /**
   * Whether this node must adopt the term of a message and become a follower. This also applies to replies: a
   * leader that ignored their terms would continue after it was deposed. Requests for pre-votes are the
   * exception, because their term has not begun. A node that cannot win would otherwise depose the leader by
   * asking. Raft §5.1; raft.tla UpdateTerm; diss. §9.6.
   */
  observesHigherTerm(state: State, message: Message): boolean {
    return message.term > state.currentTerm && message.type !== 'requestPreVote';
  },

  /**
   * The range of the election timeout. A new value is drawn each time the timer is set. With a fixed timeout,
   * nodes that time out together once would do so forever, and split every vote. Raft §5.2, Fig. 16.
   */
  electionTimeout(settings: ConsensusSettings): { readonly minUs: Micros; readonly maxUs: Micros } {
    return { minUs: settings.electionTimeoutMinUs, maxUs: settings.electionTimeoutMaxUs };
  },

  /**
   * Whether this node can vote for the candidate. It has one vote for each term. If the same candidate asks
   * again, it gets the same answer, because the first one may have been lost. Raft §5.2, Fig. 2 RequestVote 1
   * and 2; raft.tla HandleRequestVoteRequest.
   */
  mayGrantVote(state: State, request: RequestVote): boolean {
    const isFree = state.votedFor === null || state.votedFor === request.candidate;
    return isFree && request.term === state.currentTerm;
  },

  /**
   * Whether the candidate's log is at least as up-to-date as this node's. The log with the later last term
   * wins. If the terms are equal, the longer log wins. Length alone is not enough: a deposed leader with many
   * entries that no other node has could win against a majority with a committed entry of a later term. Raft
   * §5.4.1.
   */
  isLogUpToDate(request: RequestVote | RequestPreVote, log: Log): boolean {
    if (request.lastLogTerm !== log.lastTerm) return request.lastLogTerm > log.lastTerm;
    return request.lastLogIndex >= log.lastIndex;
  },

  /**
   * Whether the reply is a vote for this candidate in its current term. Example of a late vote: node 2 votes
   * for node 1 in term 1. Node 1 times out and starts an election in term 2, in which node 2 can vote for
   * node 3. raft.tla HandleRequestVoteResponse, DropStaleResponse.
   */
  countsAsVote(state: State, reply: RequestVoteReply): boolean {
    return state.role === 'candidate' && reply.term === state.currentTerm && reply.voteGranted;
  },

  /**
   * Whether this voter has not been counted yet. The network may deliver a vote twice. In raft.tla,
   * votesGranted is a set.
   */
  isNewVote(votesGranted: readonly NodeId[], voter: NodeId): boolean {
    return !votesGranted.includes(voter);
  },

  /**
   * How many of `voters` nodes are a majority, so that any two majorities have a node in common. Half of an
   * even number is not enough. Raft §5.2; raft.tla Quorum.
   */
  quorum(voters: number): number {
    return Math.floor(voters / 2) + 1;
  },

  /**
   * The sets of voters in each of which a majority is needed, for elections and for commitment. In a joint
   * configuration these are the old and the new voters. A majority of both sets together is not enough.
   * Example: if {1,2,3} changes to {3,4,5}, nodes 3, 4 and 5 are such a majority, but nodes 1 and 2 may have
   * elected another leader. Raft §6; diss. §4.3.
   */
  voterSets({ voters, oldVoters }: Configuration): readonly (readonly NodeId[])[] {
    return oldVoters === null ? [voters] : [voters, oldVoters];
  },

  /**
   * Whether this node may start an election. It must be a voter in the newest configuration that it knows to
   * be committed, or in a later one in its log. The configuration that removes this node may not have reached
   * any other log yet, and then only this node can win.
   *
   * The configurations in between count, too. Example: a node was added and became leader. It appended a
   * joint configuration and then the new one, of which it is not a member. After a restart, the latest commit
   * that it knows of is older than its own addition. It is a voter only in the configurations in between.
   *
   * With leases, a node does not start an election while it hears from a leader, or may have heard from one
   * before it booted, even if its timer fires early. diss. §4.2.2, §6.4.1.
   */
  mayStand(state: State): boolean {
    if (state.settings.leaseReads && protectionRules.hearsLeader(state)) return false;
    if (isVoter(state.adopted.configuration, state.id)) return true;
    const { configurations, commitIndex } = state;
    const committed = Math.max(
      0,
      configurations.findLastIndex(({ index }) => index <= commitIndex),
    );
    return configurations.slice(committed).some(({ configuration }) => isVoter(configuration, state.id));
  },

  /**
   * Whether a new leader appends a no-op of its term. Without one, it cannot commit the entries of earlier
   * terms until a client sends a command, and clients may be waiting for those entries. Raft §8; diss. §6.4.
   */
  appendsNoOp(settings: ConsensusSettings): boolean {
    return settings.noOp;
  },
};
