/**
 * Rules that prevent unnecessary elections and useless leaders: PreVote (diss. §9.6), CheckQuorum (§6.2), and
 * votes that are refused while a node hears from a leader (§4.2.3).
 */
import type { RequestPreVote, RequestPreVoteReply, RequestVote } from '../messages.ts';
import type { Progress, RaftState } from '../state.ts';

type State = Readonly<RaftState>;

export const protectionRules = {
  /**
   * Whether this node leads, or has heard from a leader within the shortest election timeout. Without leases,
   * leaders of earlier terms do not count, and neither does a time before the node booted. With leases, both
   * count: by replying to a leader, a node promises not to elect another one for this time, whatever happens
   * in between. diss. §4.2.3, §6.4.1.
   */
  hearsLeader(state: State): boolean {
    if (state.role === 'leader') return true;
    const { electionTimeoutMinUs, leaseReads } = state.settings;
    if (state.nowUs - state.leaderHeardUs >= electionTimeoutMinUs) return false;
    return leaseReads || state.leader !== null;
  },

  /**
   * Whether this node ignores a vote request, including its term, because it hears from a leader. Otherwise a
   * node that cannot hear the leader would depose it again and again, and so would a removed node that does
   * not know of its removal. Requests that the leader itself has caused are not ignored. diss. §4.2.3.
   */
  ignoresVoteRequest(state: State, request: RequestVote): boolean {
    return state.settings.checkQuorum && !request.transfer && protectionRules.hearsLeader(state);
  },

  /**
   * Whether this node would vote for the sender in a term that has not begun yet. It refuses while it hears
   * from a leader. A pre-vote promises nothing, so a node can grant any number of them. The logs are compared
   * as for a vote. diss. §9.6, §4.2.3.
   */
  mayGrantPreVote(state: State, request: RequestPreVote): boolean {
    return request.term > state.currentTerm && !protectionRules.hearsLeader(state);
  },

  /**
   * Whether the reply grants the pre-vote that this node is asking for. A late reply does not count, if the
   * node has found a leader, started an election or changed its term in the meantime. diss. §9.6.
   */
  countsAsPreVote(state: State, reply: RequestPreVoteReply): boolean {
    return state.preVotesGranted !== null && reply.forTerm === state.currentTerm + 1 && reply.preVoteGranted;
  },

  /**
   * Whether the leader has heard from this follower within the longest election timeout. A leader that does
   * not hear from a quorum must step down: it cannot serve its clients, and nodes that still hear from it
   * refuse to elect another one. diss. §6.2.
   */
  isInContact(state: State, { heardUs }: Progress): boolean {
    return heardUs > state.nowUs - state.settings.electionTimeoutMaxUs;
  },
};
