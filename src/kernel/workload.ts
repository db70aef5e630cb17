/**
 * The interface for the clients of a system: what each client requests next, what it remembers of the
 * answers, and when it gives up. `clients.ts` handles loops, timeouts, retries and redirects, for any kind of
 * request.
 *
 * A script has its own state. It is called in the order of the run's events, and must return the same values
 * in equal runs.
 */
import type { Answer, NodeId } from '../protocol.ts';
import type { Draw } from './choices.ts';
import type { FaultAction } from './plan.ts';
import type { Json } from './plan-parts.ts';

export interface Workload {
  /** The script of client `number`, which counts from 1. It is called once for each run. */
  client(number: number): ClientScript;
  /**
   * The script of the operator. It is called only if the plan has an operator. `nodes` are all nodes of the
   * plan.
   */
  operator?(nodes: readonly NodeId[]): ClientScript;
  /** Commands that must succeed after the heal, in this order. */
  readonly probes: readonly Json[];
  /**
   * Commands that each node must be able to answer, such as a read of each key. Clients send them to every node
   * when the last closed link has opened, and again at the end of the run. Then `isLast` is true, and they must
   * succeed. `round` counts these occasions from 1. The function is called for each node, and must return new
   * objects. Absent: clients do not do this.
   */
  reads?(isLast: boolean, round: number): readonly Json[];
}

export interface ClientScript {
  /**
   * A command that must succeed before the next operation can start, such as opening a session. Null: none.
   * It is called whenever a drawn operation is about to start. The command is an operation of its own.
   * Meanwhile the client starts no other operation, and if the command does not end with `ok`, the drawn
   * operation is skipped.
   */
  prelude?(): Json | null;
  /**
   * Draws the next operation. This is a random decision that can be recorded and overridden. `ordinal` counts
   * drawn operations from 1. Every operation must take the same number of draws, whatever the script
   * remembers. Null skips the operation.
   */
  operation(ordinal: number, draw: Draw): Json | null;
  /**
   * Adds what the client knows when the operation starts, such as its session and a sequence number. It is
   * called once for each operation, and every attempt sends the same object. Null skips the operation.
   * Absent: the operation is sent as it was drawn.
   */
  frame?(operation: Json): Json | null;
  /**
   * Whether to retry after an answer `fail` with this reason. If not, the operation ends with this answer, or
   * as unknown if an earlier attempt may have been applied. Absent: yes.
   */
  retries?(command: Json, reason: string): boolean;
  /**
   * Whether to retry a command that may have been applied. This is always safe for a client with a session.
   * Undefined or absent: as the plan's `retryUnknown` says; an operator retries.
   */
  retriesUnknown?(command: Json): boolean | undefined;
  /**
   * An operation has ended, or the command of `prelude`. The returned faults are executed at once, even after
   * the heal. An operator uses them to switch off removed nodes.
   */
  returned?(command: Json, answer: Answer): readonly FaultAction[];
  /**
   * Only of an operator: the next command that it sends after the probes have succeeded; null: there are no
   * more. Absent: none.
   */
  closing?(): Json | null;
}
