/**
 * Describes the nodes of this Raft to checkers, goals, coverage, explanations and pictures. The names of the
 * contract are those of a Raft node, so a node's state and its records are described by themselves.
 */
import { unreachable } from '../../base/assert.ts';
import type { Meaning, NodeContract, RequestView } from '../../facts/contract.ts';
import type { AskedKind, Wanted } from '../../facts/views.ts';
import type { Call } from '../../history/judge/models.ts';
import type { Message } from './node/messages.ts';
import type { Raft } from './node/state.ts';

export const raftContract: NodeContract<Raft> = {
  members: ({ nodes, settings: { voters, learners } }) => ({ voters: voters ?? nodes, oldVoters: null, learners }),
  view: (state) => state,
  record: (record) => record,
  message: meaningOf,
  request: requestOf,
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
    case 'requestVote': return VOTE_REQUEST;
    case 'requestVoteReply': return message.voteGranted ? { type: 'vote', term: message.term } : null;
    case 'requestPreVoteReply': return message.preVoteGranted ? null : PRE_VOTE_REFUSAL;
    case 'installSnapshot': return { type: 'chunk', snapshot: message.header, offset: message.offset };
    case 'timeoutNow': return TAKE_OVER;
    case 'appendEntries':
    case 'requestPreVote':
    case 'readIndex':
    case 'readIndexReply': return null;
    default: return unreachable(message);
  }
}

function requestOf(command: Raft['command']): RequestView {
  if (command?.type === 'inSession') {
    const { session, sequence, operation } = command;
    return { kind: 'operation', way: 'log', session, sequence, atLeast: 0, call: callOf(operation), wanted: null };
  }
  const [way, atLeast] = command?.type === 'read' ? [command.way, command.atLeast] : ['log' as const, 0];
  const kind = kindOf(command);
  const wanted = kind === 'change' || kind === 'transfer' ? wantedBy(command) : null;
  return { kind, way, session: 0, sequence: 0, atLeast, call: callOf(command), wanted };
}

function wantedBy(command: Raft['command']): Wanted | null {
  if (command?.type === 'transferLeadership') return { type: 'leader', node: command.to };
  if (command?.type === 'addLearner') return { type: 'member', node: command.node };
  if (command?.type === 'addVoter' || command?.type === 'promoteLearner') return { type: 'voter', node: command.node };
  if (command?.type === 'removeNode') return { type: 'removed', node: command.node };
  return command?.type === 'changeVoters' ? { type: 'voters', voters: command.voters } : null;
}

/** The operation on the key-value store as a history records it. */
function callOf(command: Raft['command']): Call | null {
  if (command === null || !('key' in command)) return null;
  switch (command.type) {
    case 'read':
    case 'get': return { type: 'read', key: command.key };
    case 'put': return { type: 'write', key: command.key, value: command.value };
    case 'append':
    case 'delete': return command;
    case 'compareAndSet': {
      const { key, expected, value } = command;
      return { type: 'cas', key, expected, value };
    }
    default: return unreachable(command);
  }
}

const KINDS: { readonly [type in NonNullable<Raft['command']>['type']]?: AskedKind } = {
  read: 'read', openSession: 'openSession', transferLeadership: 'transfer', takeSnapshot: 'snapshot',
  addLearner: 'change', promoteLearner: 'change', addVoter: 'change', removeNode: 'change', changeVoters: 'change', configuration: 'change',
};

function kindOf(command: Raft['command']): AskedKind {
  return command === null ? 'operation' : KINDS[command.type] ?? 'operation';
}
