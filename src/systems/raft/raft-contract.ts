/**
 * Describes the nodes of this Raft to checkers, goals, coverage, explanations and pictures. The names of the
 * contract are those of a Raft node, so a node's state and its records are described by themselves.
 */
import { unreachable } from '../../base/assert.ts';
import { requestView } from '../../consensus/describe/request-view.ts';
import type { Meaning, NodeContract } from '../../facts/contract.ts';
import type { Message } from './node/messages.ts';
import type { Raft } from './node/state.ts';

export const raftContract: NodeContract<Raft> = {
  members: ({ nodes, settings: { voters, learners } }) => ({ voters: voters ?? nodes, oldVoters: null, learners }),
  view: (state) => state,
  record: (record) => record,
  message: meaningOf,
  request: requestView,
  result: (result) => result,
  showsReadIndexes: true,
};

const VOTE_REQUEST: Meaning = { type: 'voteRequest' };
const PRE_VOTE_REFUSAL: Meaning = { type: 'preVoteRefusal' };
const TAKE_OVER: Meaning = { type: 'takeOver' };

function meaningOf(message: Message): Meaning | null {
  switch (message.type) {
    case 'appendEntriesReply': {
      const { term, success, matchIndex } = message;
      return { type: 'acknowledgement', term, matchIndex: success ? matchIndex : null };
    }
    case 'installSnapshotReply': {
      const { term, matchIndex } = message;
      return { type: 'acknowledgement', term, matchIndex: matchIndex > 0 ? matchIndex : null };
    }
    case 'requestVote':
      return VOTE_REQUEST;
    case 'requestVoteReply':
      return message.voteGranted ? { type: 'vote', term: message.term } : null;
    case 'requestPreVoteReply':
      return message.preVoteGranted ? null : PRE_VOTE_REFUSAL;
    case 'installSnapshot':
      return { type: 'chunk', snapshot: message.header, offset: message.offset };
    case 'timeoutNow':
      return TAKE_OVER;
    case 'appendEntries':
    case 'requestPreVote':
    case 'readIndex':
    case 'readIndexReply':
      return null;
    default:
      return unreachable(message);
  }
}
