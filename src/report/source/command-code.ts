/**
 * Writes requests to Raft as function calls of a script, such as `put('x', 1)`.
 */
import { unreachable } from '../../base/assert.ts';
import type { Command, Request } from '../../consensus/log/command.ts';
import {
  addLearner,
  addVoter,
  append,
  changeVoters,
  compareAndSet,
  get,
  inSession,
  openSession,
  promoteLearner,
  put,
  read,
  remove,
  removeNode,
  takeSnapshot,
  transferLeadership,
} from '../../debug/scenario/commands.ts';
import { Code, flatLiteral } from './code.ts';

/** A call of a function that the script imports. */
interface Called {
  readonly name: string;
  readonly values: readonly unknown[];
  /** The request that the call returns. */
  readonly made: Request;
}

/** The names of the functions that a script must import. */
export type Imports = Set<string>;

/**
 * Returns the call that creates exactly this command, with its members in the same order. Null if there is none.
 * An operation inside the command is also written as a call.
 */
export function commandCode(command: Command | Request, imports: Imports): Code | null {
  if (command.type === 'configuration') return null;
  const { name, values, made } = calledFor(command, imports);
  if (JSON.stringify(made) !== JSON.stringify(command)) return null;
  imports.add(name);
  return new Code(`${name}(${values.map((value) => flatLiteral(value) ?? '').join(', ')})`);
}

function calledFor(command: Request, imports: Imports): Called {
  switch (command.type) {
    case 'put':
      return called('put', put, command.key, command.value);
    case 'get':
      return called('get', get, command.key);
    case 'append':
      return called('append', append, command.key, command.value);
    case 'delete':
      return called('remove', remove, command.key);
    case 'compareAndSet':
      return called('compareAndSet', compareAndSet, command.key, command.expected, command.value);
    case 'openSession':
      return called('openSession', openSession);
    case 'inSession': {
      const { session, sequence, operation, unanswered } = command;
      const inner = commandCode(operation, imports) ?? operation;
      const values = [session, sequence, inner, ...(unanswered === sequence ? [] : [unanswered])];
      return { name: 'inSession', values, made: inSession(session, sequence, operation, unanswered) };
    }
    case 'read': {
      const { key, way, atLeast } = command;
      return atLeast === 0 ? called('read', read, key, way) : called('read', read, key, way, atLeast);
    }
    case 'addLearner':
      return called('addLearner', addLearner, command.node);
    case 'promoteLearner':
      return called('promoteLearner', promoteLearner, command.node);
    case 'addVoter':
      return called('addVoter', addVoter, command.node);
    case 'removeNode':
      return called('removeNode', removeNode, command.node);
    case 'changeVoters':
      return called('changeVoters', changeVoters, command.voters);
    case 'transferLeadership':
      return called('transferLeadership', transferLeadership, command.to);
    case 'takeSnapshot':
      return called('takeSnapshot', takeSnapshot);
    default:
      return unreachable(command);
  }
}

function called<Values extends readonly unknown[]>(
  name: string,
  make: (...values: Values) => Request,
  ...values: Values
): Called {
  return { name, values, made: make(...values) };
}
