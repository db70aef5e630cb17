/**
 * The interface for observers. They learn everything that the world does, at once; facts for checkers,
 * coverage, traces and histories are all made from these calls. An observer changes neither the world nor a
 * node, and draws no random numbers. Every method is optional, and the simulator calls only those that exist.
 */
import type { Answer, Damaged, Effect, Micros, NodeEvent, NodeId, RequestId, Vocabulary } from '../protocol.ts';
import type { CrashDamage } from './disk.ts';
import type { LossReason } from './network.ts';
import type { Occurrence } from './occurrence.ts';
import type { FaultAction } from './plan.ts';
import type { PhaseName } from './plan-parts.ts';

/**
 * The current position in a run. All observers share one object, which changes: read it during a call, and do
 * not keep a copy.
 */
export interface Moment {
  /** True virtual time. */
  readonly nowUs: Micros;
  /** How many events have happened so far, including the current one. */
  readonly event: number;
  /** The event that caused the current one; 0 if none did. */
  readonly cause: number;
  /**
   * Since when all timers expire and all messages arrive by themselves; Infinity while a script controls them.
   * Absent: since the start.
   */
  readonly freeSinceUs?: Micros;
}

export interface Observer<V extends Vocabulary = Vocabulary> {
  /** An event begins. The calls up to the next event belong to it, or report what happens between the two. */
  began?(occurrence: Occurrence): void;
  phase?(name: PhaseName): void;
  /** A fault happens; `subject` is the node at which its trigger fired, `nodes` are all nodes of the plan. */
  fault?(action: FaultAction, subject: NodeId | null, nodes?: readonly NodeId[]): void;
  /** A link has closed because of a cut or clog, or opened because the last of them has ended. */
  linkChanged?(from: NodeId, to: NodeId, open: boolean): void;

  /** A node has started from the records in its journal. Its effects are executed after this call. */
  booted?(node: NodeId, state: V['state'], recovered: readonly (V['record'] | Damaged)[]): void;
  /** A node refused to start from the records in its journal. */
  refused?(node: NodeId, reason: string, recovered?: readonly (V['record'] | Damaged)[]): void;
  crashed?(node: NodeId, kept: CrashDamage): void;
  /** The disk of a node has failed, so the node crashes. If it was up, `crashed` is called next. */
  diskFailed?(node: NodeId, failure: DiskFailure): void;
  paused?(node: NodeId, untilUs: Micros): void;
  /** A node has been switched off for good. If it was up, `crashed` was called before. */
  retired?(node: NodeId): void;
  /**
   * A node has handled an event. `effects` are all effects that it requested. They are executed after this
   * call, and a crash may prevent the later ones.
   */
  stepped?(node: NodeId, event: NodeEvent<V>, effects: readonly Effect<V>[], state: V['state']): void;

  /**
   * A `persist` was executed. The journal ends with `delta` and has `length` records. `then` waits until they
   * are durable. Not called if `delta` is empty and there is nothing to wait for.
   */
  persisted?(node: NodeId, delta: readonly V['record'][], then: readonly Effect<V>[], length: number): void;
  /**
   * The first `length` records of the journal are durable. The effects that waited for them are released
   * after this call.
   */
  durable?(node: NodeId, length: number): void;

  /**
   * A node sends a message. `madeAt` is the length of the journal when the step requested the message,
   * including the write that it waits for. `hung` tells whether it waited for a write, so that `persisted`
   * was called before.
   */
  sent?(from: NodeId, to: NodeId, message: V['message'], madeAt: number, hung: boolean): void;
  /**
   * A message that was sent at event `sentAt` will not arrive. If the network has duplicated it, the other
   * copy may still arrive.
   */
  undelivered?(from: NodeId, to: NodeId, message: V['message'], reason: LossReason, sentAt: number): void;
  duplicated?(from: NodeId, to: NodeId, message: V['message']): void;
  /** `tookEffect` is false if the state machine recognised a repeated command, or refused it. */
  applied?(node: NodeId, index: number, command: V['command'], stateHash: number, tookEffect: boolean): void;

  /**
   * `invoked` is called once for each operation of a client, and `attempted` once for each attempt at a node.
   * Client 0 is the probe, and the operator has the number after the last client. Preparations, such as
   * opening a session, are operations too.
   */
  invoked?(client: number, operation: number, command: V['command']): void;
  attempted?(client: number, operation: number, request: RequestId, node: NodeId): void;
  /**
   * The client will never learn the result of its last attempt. The command may still be applied at any later
   * time.
   */
  doubted?(client: number, operation: number): void;
  /** A node answers an attempt. */
  replied?(node: NodeId, request: RequestId, answer: Answer<V['result']>): void;
  /** The operation has ended for its client: with ok, fail (certainly not applied) or unknown. */
  returned?(client: number, operation: number, answer: Answer<V['result']>): void;

  /**
   * Returns whether clients may send new requests after the heal. Until all observers agree, clients are silent,
   * because a new request could wake up what is stuck.
   */
  mayProbe?(): boolean;
  /** The nodes that belong to the system now, so that clients can read from them. Absent: all nodes. */
  members?(): readonly NodeId[];
  /**
   * Returns whether the system has recovered, so that the run may end. It is called at regular times after
   * the heal, and all observers must agree.
   */
  settled?(): boolean;
  /** The run is over. `calm` is true if it reached the end of its plan. */
  ended?(calm: boolean): void;
}

/** The disk had no space for a write, or a sync returned an error. */
export type DiskFailure = 'no-room' | 'sync-error';
