/** The border between a node of a Raft library in a context, and its host outside. Objects cross it as JSON. */
import { keysOf } from '../../../base/objects.ts';
import { METHOD_EFFECTS } from '../../binary-interface/table.ts';

/** The host of the node, outside. */
export interface NodeHost {
  /** The members of `LibraryHost` that are values, as JSON. */
  readonly values: string;
  now(): number;
  random(): number;
  /** Calls a method. `given`: its arguments, as a list in JSON. */
  request(method: HostMethod, given: string, done: (() => void) | undefined): void;
}

/** The methods of `LibraryHost` that return nothing, except `wakeAt`, which the timers of the context use. */
export const METHODS = [
  'send',
  'write',
  'writeAndWait',
  ...keysOf(METHOD_EFFECTS).filter((name) => name !== 'wakeAt'),
] as const;
type HostMethod = (typeof METHODS)[number];

/** The node, as the outside sees it. */
export interface GuestNode {
  readonly methods: readonly string[];
  /** Calls a method, and returns its result as JSON. */
  call(method: string, given: string): string | undefined;
}
