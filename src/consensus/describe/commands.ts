/** Describes commands, log entries and values. */
import { unreachable } from '../../base/assert.ts';
import { listOf } from '../../system-interface/words.ts';
import type { Command, Operation, Request } from '../log/command.ts';
import type { Entry } from '../log/entry.ts';
import type { Value } from '../log/value.ts';
import { describeConfiguration } from './words.ts';

/** Returns text such as `put x=1`. The empty entry of a new leader is a `no-op`. */
export function describeCommand(command: Command | Request | null): string {
  if (command === null) return 'no-op';
  switch (command.type) {
    case 'get':
    case 'put':
    case 'append':
    case 'delete':
    case 'compareAndSet':
      return describeOperation(command);
    case 'openSession':
      return 'open a session';
    case 'inSession': {
      const { session, sequence, operation } = command;
      return `${describeOperation(operation)} as operation ${sequence} of session ${session}`;
    }
    case 'configuration':
      return `configuration: ${describeConfiguration(command)}`;
    case 'read': {
      const { key, way, atLeast } = command;
      return `read ${key} (${way}${atLeast === 0 ? '' : `, at index ${atLeast} or later`})`;
    }
    case 'addLearner':
      return `add node ${command.node} as a learner`;
    case 'promoteLearner':
      return `promote learner ${command.node} to voter`;
    case 'addVoter':
      return `add node ${command.node} as a voter`;
    case 'removeNode':
      return `remove node ${command.node}`;
    case 'changeVoters':
      return `change the voters to ${listOf('node', command.voters)}`;
    case 'transferLeadership':
      return `transfer leadership to node ${command.to}`;
    case 'takeSnapshot':
      return 'take a snapshot';
    default:
      return unreachable(command);
  }
}

function describeOperation(operation: Operation): string {
  switch (operation.type) {
    case 'get':
      return `get ${operation.key}`;
    case 'put':
      return `put ${operation.key}=${inWords(operation.value)}`;
    case 'append':
      return `append ${inWords(operation.value)} to ${operation.key}`;
    case 'delete':
      return `delete ${operation.key}`;
    case 'compareAndSet': {
      const expected = operation.expected === null ? 'nothing' : inWords(operation.expected);
      return `set ${operation.key} from ${expected} to ${inWords(operation.value)}`;
    }
    default:
      return unreachable(operation);
  }
}

/** `term 2, put x=1` */
export function describeEntry({ term, command }: Pick<Entry, 'term' | 'command'>): string {
  return `term ${term}, ${describeCommand(command)}`;
}

/** `5 pieces`, `1 piece` */
export function describePieces(count: number): string {
  return count === 1 ? '1 piece' : `${count} pieces`;
}

export function inWords(value: Value): string {
  return typeof value === 'string' ? JSON.stringify(value) : String(value);
}
