/** Describes the nodes of a library to checkers, goals, explanations and pictures. */
import { requestView } from '../../consensus/describe/request-view.ts';
import type { Meaning, NodeContract, StatePart } from '../../facts/contract.ts';
import type { Hosted, HostedMessage } from './vocabulary.ts';

const omits: readonly StatePart[] = ['progress'];

export const libraryContract: NodeContract<Hosted> = {
  members: ({ initial }) => initial,
  view: (node) => node,
  omits,
  logsConfigurations: false,
  record: (record) => record,
  message: meaningOf,
  request: requestView,
  result: (result) => result,
};

const VOTE_REQUEST: Meaning = { type: 'voteRequest' };
const PRE_VOTE_REFUSAL: Meaning = { type: 'preVoteRefusal' };
const TAKE_OVER: Meaning = { type: 'takeOver' };

function meaningOf({ type, term, granted, matchIndex, snapshot }: HostedMessage): Meaning | null {
  switch (type) {
    case 'requestVote':
      return VOTE_REQUEST;
    case 'requestVoteReply':
      return granted ? { type: 'vote', term } : null;
    case 'requestPreVoteReply':
      return granted ? null : PRE_VOTE_REFUSAL;
    case 'appendEntriesReply':
    case 'installSnapshotReply':
      return { type: 'acknowledgement', term, matchIndex: matchIndex < 0 ? null : matchIndex };
    case 'installSnapshot':
      return snapshot === null ? null : { type: 'chunk', snapshot, offset: 0 };
    case 'timeoutNow':
      return TAKE_OVER;
    case 'appendEntries':
    case 'heartbeat':
    case 'heartbeatReply':
    case 'requestPreVote':
    case 'readIndex':
    case 'readIndexReply':
    case 'other':
      return null;
  }
}
