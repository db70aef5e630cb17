/**
 * Creates the requests of a script: commands for the replicated key-value store, sessions, reads that do not
 * go through the log, and requests of an operator.
 */
import type {
  InSession,
  Operation,
  OperatorRequest,
  Read,
  ReadWay,
  Request,
  SessionId,
} from '../../consensus/log/command.ts';
import { ascending } from '../../consensus/log/configuration.ts';
import type { Value } from '../../consensus/log/value.ts';
import type { NodeId } from '../../protocol.ts';
import type { LogIndex } from '../../systems/raft/node/state.ts';

/** One type of operator request. */
type Asked<Type extends OperatorRequest['type']> = OperatorRequest & { readonly type: Type };

export function put(key: string, value: Value): Operation {
  return { type: 'put', key, value };
}

export function get(key: string): Operation {
  return { type: 'get', key };
}

export function append(key: string, value: Value): Operation {
  return { type: 'append', key, value };
}

export function remove(key: string): Operation {
  return { type: 'delete', key };
}

/** Sets the key to `value` if its current value is `expected`. Null: the key must not exist. */
export function compareAndSet(key: string, expected: Value | null, value: Value): Operation {
  return { type: 'compareAndSet', key, expected, value };
}

/** Opens a session. The value of the answer is the ID of the session. */
export function openSession(): Request {
  return { type: 'openSession' };
}

/**
 * An operation that takes effect only once, however often it is sent. `sequence` counts the operations of the
 * session from 1. The client has received the answers to all operations below `unanswered`, which is
 * `sequence` by default.
 */
export function inSession(
  session: SessionId,
  sequence: number,
  operation: Operation,
  unanswered = sequence,
): InSession {
  return { type: 'inSession', session, sequence, unanswered, operation };
}

/** A read that does not go through the log, of a state that has applied at least index `atLeast`. */
export function read(key: string, way: ReadWay, atLeast: LogIndex = 0): Read {
  return { type: 'read', way, key, atLeast };
}

export function addLearner(node: NodeId): Asked<'addLearner'> {
  return { type: 'addLearner', node };
}

/** Turns a learner that has caught up into a voter. */
export function promoteLearner(node: NodeId): Asked<'promoteLearner'> {
  return { type: 'promoteLearner', node };
}

/** Adds a new node directly as a voter. */
export function addVoter(node: NodeId): Asked<'addVoter'> {
  return { type: 'addVoter', node };
}

/** Removes a voter or a learner. */
export function removeNode(node: NodeId): Asked<'removeNode'> {
  return { type: 'removeNode', node };
}

/** Replaces the set of voters by any other, using joint consensus. */
export function changeVoters(voters: readonly NodeId[]): Asked<'changeVoters'> {
  return { type: 'changeVoters', voters: ascending(voters) };
}

export function transferLeadership(to: NodeId): Asked<'transferLeadership'> {
  return { type: 'transferLeadership', to };
}

/** The node that receives this request takes a snapshot and compacts its log. */
export function takeSnapshot(): Asked<'takeSnapshot'> {
  return { type: 'takeSnapshot' };
}
