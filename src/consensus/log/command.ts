/**
 * The commands and requests that a node accepts, and their results. Commands appear in the log, in messages
 * and in saved cases, so all of this is plain JSON. Keys can be any text, including `__proto__`.
 */
import { unreachable } from '../../base/assert.ts';
import { hashText, hashWords } from '../../base/digest.ts';
import type { NodeId } from '../../protocol.ts';
import { type Configuration, hashConfiguration } from './configuration.ts';
import type { LogIndex } from './position.ts';
import { hashValue, type Value } from './value.ts';

/** The operations of the key-value store. */
export type Operation =
  /** A read that is appended to the log like a write. */
  | { readonly type: 'get'; readonly key: string }
  | { readonly type: 'put'; readonly key: string; readonly value: Value }
  /** Adds `value` to the end of the existing text. A missing key counts as the empty text. */
  | { readonly type: 'append'; readonly key: string; readonly value: Value }
  | { readonly type: 'delete'; readonly key: string }
  /** Sets `value` if the key currently has the value `expected`. `null` means that the key must not exist. */
  | { readonly type: 'compareAndSet'; readonly key: string; readonly expected: Value | null; readonly value: Value };

/** The ID of a session: the index of the entry that opened it. */
export type SessionId = LogIndex;

/** The content of an entry, except for the no-op. */
export type Command =
  | Operation
  /** Opens a session. The answer's value is its ID. diss. §6.3, RegisterClient. */
  | { readonly type: 'openSession' }
  /**
   * An operation that takes effect only once, even if it is repeated. `sequence` counts the operations of a
   * session from 1. The client already has the answers to all operations below `unanswered`, so their results
   * can be deleted. diss. §6.3, ClientRequest.
   */
  | {
      readonly type: 'inSession';
      readonly session: SessionId;
      readonly sequence: number;
      readonly unanswered: number;
      readonly operation: Operation;
    }
  /** A new configuration of the cluster. Only leaders create this command. */
  | {
      readonly type: 'configuration';
      readonly voters: readonly NodeId[];
      readonly oldVoters: readonly NodeId[] | null;
      readonly learners: readonly NodeId[];
    };

export type InSession = Command & { readonly type: 'inSession' };
export type ConfigurationCommand = Command & { readonly type: 'configuration' };

/**
 * The ways to answer a read without appending it to the log. `readIndex`: a leader confirms that it still
 * leads (diss. §6.4). `lease`: a leader relies on its lease (§6.4.1). `follower`: a follower asks the leader
 * for a read index (§6.4, at the end). `stale`: any node answers from its current state, which may be old,
 * but not older than what the client has already seen.
 */
export type ReadWay = 'readIndex' | 'lease' | 'follower' | 'stale';

/**
 * The node must have applied at least the entries up to `atLeast`, which the client has already seen. 0 means
 * no condition. Only stale reads use it.
 */
export type Read = { readonly type: 'read'; readonly way: ReadWay; readonly key: string; readonly atLeast: LogIndex };

/** Requests of an operator. The answer is `ok` when the request is completed, or `fail` with a `Refusal`. */
export type OperatorRequest =
  | { readonly type: 'addLearner'; readonly node: NodeId }
  /** Makes a learner a voter, if its log is not too far behind. */
  | { readonly type: 'promoteLearner'; readonly node: NodeId }
  /** Adds a voter that need not be a learner first. */
  | { readonly type: 'addVoter'; readonly node: NodeId }
  /** Removes a voter or a learner. */
  | { readonly type: 'removeNode'; readonly node: NodeId }
  /** Replaces all voters, through a joint configuration. Learners in the list become voters. */
  | { readonly type: 'changeVoters'; readonly voters: readonly NodeId[] }
  | { readonly type: 'transferLeadership'; readonly to: NodeId }
  /** Compacts the log of the node that gets the request. */
  | { readonly type: 'takeSnapshot' };

/** All requests that a node accepts. */
export type Request = Exclude<Command, ConfigurationCommand> | Read | OperatorRequest;

/**
 * The value of a result: the value that was read (`null` if the key does not exist), whether a compareAndSet
 * succeeded, the ID of a new session, and `null` for everything else.
 */
export type Outcome = Value | boolean | null;

export interface Result {
  /**
   * The log index at which the command took effect. For a repeated operation: of its first attempt. For a
   * read that was not appended to the log: the last entry that was applied when the node answered.
   */
  readonly index: LogIndex;
  readonly value: Outcome;
}

/** A 32-bit hash. `null` is the no-op. Computed once for each entry. */
export function hashCommand(command: Command | null): number {
  if (command === null) return 0;
  switch (command.type) {
    case 'openSession':
      return hashText('openSession');
    case 'inSession': {
      const { session, sequence, unanswered, operation } = command;
      const asked = hashWords(hashWords(session, sequence), unanswered);
      return hashWords(asked, hashOperation(operation));
    }
    case 'configuration':
      return hashConfiguration(command);
    case 'get':
    case 'put':
    case 'append':
    case 'delete':
    case 'compareAndSet':
      return hashOperation(command);
    default:
      return unreachable(command);
  }
}

function hashOperation(operation: Operation): number {
  const key = hashText(operation.key);
  switch (operation.type) {
    case 'get':
      return hashWords(1, key);
    case 'put':
      return hashWords(hashWords(2, key), hashValue(operation.value));
    case 'append':
      return hashWords(hashWords(3, key), hashValue(operation.value));
    case 'delete':
      return hashWords(4, key);
    case 'compareAndSet': {
      const expected = operation.expected === null ? 0 : hashValue(operation.expected);
      return hashWords(hashWords(hashWords(5, key), expected), hashValue(operation.value));
    }
    default:
      return unreachable(operation);
  }
}

/**
 * The approximate size of a command in a message, in bytes: one for the type, eight for a number that a
 * client wrote, and the length of each text.
 */
export function commandBytes(command: Command | null): number {
  if (command === null) return 1;
  switch (command.type) {
    case 'openSession':
      return 1;
    case 'inSession':
      return 13 + operationBytes(command.operation);
    case 'configuration':
      return configurationBytes(command);
    case 'get':
    case 'put':
    case 'append':
    case 'delete':
    case 'compareAndSet':
      return operationBytes(command);
    default:
      return unreachable(command);
  }
}

/** Four bytes for each node, and one for the length of each list. */
export function configurationBytes({ voters, oldVoters, learners }: Configuration): number {
  return 4 + 4 * (voters.length + (oldVoters?.length ?? 0) + learners.length);
}

function operationBytes(operation: Operation): number {
  switch (operation.type) {
    case 'get':
    case 'delete':
      return 1 + operation.key.length;
    case 'put':
    case 'append':
      return 1 + operation.key.length + valueBytes(operation.value);
    case 'compareAndSet': {
      const expected = operation.expected === null ? 0 : valueBytes(operation.expected);
      return 1 + operation.key.length + expected + valueBytes(operation.value);
    }
    default:
      return unreachable(operation);
  }
}

export function valueBytes(value: Value): number {
  return typeof value === 'string' ? value.length : 8;
}
