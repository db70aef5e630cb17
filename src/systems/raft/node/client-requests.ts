/**
 * Handles requests of clients and operators: Raft §8, dissertation ch. 6. Operations and new sessions are
 * appended to the leader's log here. Reads, membership changes, transfers and snapshots have their own files.
 */
import { unreachable } from '../../../base/assert.ts';
import type { Command, ConfigurationCommand, Request } from '../../../consensus/log/command.ts';
import { refuse } from '../../../consensus/log/refusals.ts';
import type { RequestId } from '../../../protocol.ts';
import { snapshotRequested } from './compaction.ts';
import { type Effects, redirect, reply } from './effects.ts';
import { transferLeadership } from './leadership-transfer.ts';
import { changeMembership } from './membership-changes.ts';
import { clientRead } from './reads.ts';
import { appendToOwnLog } from './replication.ts';
import type { Rules } from './rules.ts';
import type { RaftState } from './state.ts';

/** Commands that a client can have appended to the log. */
type Entered = Exclude<Command, ConfigurationCommand>;

/**
 * Any node handles reads and snapshot requests. For all other requests, a node that is not the leader names
 * the leader.
 */
export function clientRequest(
  rules: Rules,
  state: RaftState,
  request: RequestId,
  command: Request,
  effects: Effects,
): void {
  if (command.type === 'read') {
    clientRead(rules, state, request, command, effects);
  } else if (command.type === 'takeSnapshot') {
    snapshotRequested(rules, state, request, effects);
  } else if (state.role !== 'leader') {
    effects.push(redirect(request, state.leader));
  } else if (command.type === 'transferLeadership') {
    transferLeadership(rules, state, request, command.to, effects);
  } else if (isForTheLog(command)) {
    write(rules, state, request, command, effects);
  } else {
    changeMembership(rules, state, request, command, effects);
  }
}

/**
 * Appends the command. The client gets the answer when the entry is applied. A repeated operation may have an
 * answer already. raft.tla ClientRequest.
 */
function write(rules: Rules, state: RaftState, request: RequestId, command: Entered, effects: Effects): void {
  const known = command.type === 'inSession' ? rules.knownReply(state, command) : undefined;
  if (known !== undefined) {
    effects.push(reply(request, { type: 'ok', result: known }));
  } else if (rules.pausesWrites(state)) {
    effects.push(reply(request, refuse('transfer-in-progress')));
  } else {
    state.waiting.set(appendToOwnLog(rules, state, command, effects), request);
  }
}

function isForTheLog(command: Request): command is Entered {
  switch (command.type) {
    case 'get':
    case 'put':
    case 'append':
    case 'delete':
    case 'compareAndSet':
    case 'openSession':
    case 'inSession':
      return true;
    case 'read':
    case 'addLearner':
    case 'promoteLearner':
    case 'addVoter':
    case 'removeNode':
    case 'changeVoters':
    case 'transferLeadership':
    case 'takeSnapshot':
      return false;
    default:
      return unreachable(command);
  }
}
