/**
 * The interface between a node and the simulated world. Types only.
 *
 * A node is a deterministic state machine. It receives one event at a time, and returns effects: what it
 * wants to send, write or answer. The world (`src/kernel`) executes the effects one by one. A node has no clock
 * except the times in its events, no random numbers and no I/O. Every system under test implements this
 * interface: Raft, the register in `src/systems/register`, or an adapter for an existing implementation.
 * `docs/guides/own-protocol.md` builds an example.
 */
import type { Sink } from './base/digest.ts';

/** A small positive integer that identifies a node. The plan chooses it; it is never reused or changed. */
export type NodeId = number;

/** A virtual time or duration in whole microseconds. */
export type Micros = number;

/** Identifies one attempt of a client to execute an operation. Unique within a run; a retry has a new id. */
export type RequestId = number;

/** The types that a protocol defines. The simulator passes such values on without looking inside. */
export interface Vocabulary {
  /** The memory of a node. A crash erases it. Only `step` may change it, in place. */
  readonly state: unknown;
  /** A message between nodes. Its `type` appears in traces and in the ids of random decisions. */
  readonly message: { readonly type: string };
  /** One record of the journal on a node's disk. After a crash, each record is intact, lost or damaged. */
  readonly record: unknown;
  /** What a client or the operator asks a node to do. Plain JSON. */
  readonly command: unknown;
  /** The result of a successful command, which the client receives. Plain JSON. */
  readonly result: unknown;
  /** What a node passes to itself with a `resume` effect, usually to continue after a write. */
  readonly signal: unknown;
  /** The protocol's own settings from the plan, already parsed. Plain JSON. */
  readonly settings: unknown;
}

/**
 * An event that a node receives: a message from another node, a timer that fires, a request of a client, or
 * its own signal from a `resume` effect. `nowUs` is the node's monotonic clock: it can run too fast or too
 * slow, but it never jumps, and it continues while the node is down. `wallUs` is its wall clock, which can
 * also jump forwards and backwards.
 */
export type NodeEvent<V extends Vocabulary = Vocabulary> =
  | {
      readonly type: 'message';
      readonly nowUs: Micros;
      readonly wallUs: Micros;
      readonly from: NodeId;
      readonly message: V['message'];
    }
  | { readonly type: 'timer'; readonly nowUs: Micros; readonly wallUs: Micros; readonly timer: string }
  | {
      readonly type: 'request';
      readonly nowUs: Micros;
      readonly wallUs: Micros;
      readonly request: RequestId;
      readonly command: V['command'];
    }
  | { readonly type: 'resumed'; readonly nowUs: Micros; readonly wallUs: Micros; readonly signal: V['signal'] };

/** A node's answer to a client's request. */
export type Answer<Result = unknown> =
  | { readonly type: 'ok'; readonly result: Result }
  /** This attempt was not applied, and never will be. `to` is the node to ask instead, if it is known. */
  | { readonly type: 'redirect'; readonly to?: NodeId }
  /** The command was not applied, and never will be. */
  | { readonly type: 'fail'; readonly reason: string }
  /** The command may have been applied, or may be applied later. */
  | { readonly type: 'unknown' };

/** What a node can ask for. The world executes a step's effects in order; a crash cancels the rest. */
export type Effect<V extends Vocabulary = Vocabulary> =
  | { readonly type: 'send'; readonly to: NodeId; readonly message: V['message'] }
  /**
   * Appends the records in `delta` to the journal. The effects in `then` are executed once these records are
   * durable; a crash before that discards them. Writes become durable in order. An empty `delta` therefore
   * waits for all earlier writes, and for nothing if there are none.
   */
  | { readonly type: 'persist'; readonly delta: readonly V['record'][]; readonly then: readonly Effect<V>[] }
  /**
   * Sends a `resumed` event with this signal to the node itself, unless the node crashes first. In the `then`
   * of a write, it tells the node that the write is durable.
   */
  | { readonly type: 'resume'; readonly signal: V['signal'] }
  /**
   * Starts the timer with this name, or restarts it if it is running. The world draws the delay from minUs to
   * maxUs, both included. It is measured by the node's own clock. A crash cancels all timers of the node.
   */
  | { readonly type: 'setTimer'; readonly timer: string; readonly minUs: Micros; readonly maxUs: Micros }
  | { readonly type: 'cancelTimer'; readonly timer: string }
  /**
   * Reports that the replicated state machine applied the command at `index` of the log. It changes nothing
   * in the world; checkers use it. `stateHash` is a 32-bit hash of the resulting state: equal states must
   * have equal hashes on all nodes. `tookEffect` is false if the state machine recognised a repeated command
   * or refused the command. The default is true.
   */
  | {
      readonly type: 'apply';
      readonly index: number;
      readonly command: V['command'];
      readonly stateHash: number;
      readonly tookEffect?: boolean;
    }
  /** Answers a client. The answer can come in any later step, not only in that of the request. */
  | { readonly type: 'reply'; readonly request: RequestId; readonly answer: Answer<V['result']> };

/**
 * Replaces a record that cannot be read after a restart. `synced` is false for a record of an interrupted write.
 * Usually this is the last one. If the plan sets `disk.gapPpm`, records of later writes can follow it, but none of
 * them was durable. It and all records after it are removed from the journal after the boot, so the node must
 * ignore them. `synced` is true if the disk had already reported the record as durable: then the disk has
 * corrupted it.
 */
export interface Damaged {
  readonly type: 'damaged';
  readonly synced: boolean;
}

/** What a node knows when it starts, for the first time or after a crash. */
export interface BootContext<V extends Vocabulary = Vocabulary> {
  readonly id: NodeId;
  /**
   * All nodes of the plan in ascending order, including this one. If some of them join the cluster later,
   * `settings` says which nodes are members at the start.
   */
  readonly nodes: readonly NodeId[];
  readonly settings: V['settings'];
  /**
   * The records of the node's journal in order. Empty after the disk was replaced, and at the first start,
   * unless the plan has `initial` records for this node.
   */
  readonly recovered: readonly (V['record'] | Damaged)[];
  readonly nowUs: Micros;
  readonly wallUs: Micros;
  /**
   * Draws a seed for the node's own random numbers, an integer from 0 to 2^32 - 1. Call it at most once, during the
   * boot. Without randomness, as in shrunk cases, the seed is the place of the node among all nodes, from 0. A protocol
   * that leaves its random delays to `setTimer` does not need it. The simulator always provides it.
   */
  drawSeed?(): number;
}

export type Booted<V extends Vocabulary = Vocabulary> =
  | { readonly ok: true; readonly state: V['state']; readonly effects: readonly Effect<V>[] }
  /** The node refuses to start with the records on its disk. It stays down until its disk is replaced. */
  | { readonly ok: false; readonly reason: string };

/** The code of a node. One object serves all nodes of a run, so it must not keep any state itself. */
export interface Protocol<V extends Vocabulary = Vocabulary> {
  /** Starts a node from its journal. Returns its initial state and its first effects. */
  boot(context: BootContext<V>): Booted<V>;
  /** Handles one event, and may change `state`. Equal states and events must give equal effects. */
  step(state: V['state'], event: NodeEvent<V>): readonly Effect<V>[];
  /** The size of a message in bytes. It matters if the plan limits the bandwidth of the network. */
  bytes(message: V['message']): number;
  /** Adds the type and all fields of a message to the run's digest, so that different runs differ. */
  fingerprint(message: V['message'], sink: Sink): void;
  /** Adds all fields of a journal record to the digest of the run. */
  fingerprintRecord(record: V['record'], sink: Sink): void;
  /**
   * Adds the result of a command to the digest of the run. Without this method, the whole JSON is added, which is
   * slower.
   */
  fingerprintResult?(result: V['result'], sink: Sink): void;
  /**
   * Whether this record replaces all earlier records of the journal, as a checkpoint does. Once it is
   * durable, the disk drops the earlier records. Without this method, the disk keeps all records.
   */
  supersedes?(record: V['record']): boolean;
  /**
   * Releases what a state holds outside of this program's memory. It is called once the node has crashed, or the run
   * has ended. Without this method, nothing is released.
   */
  release?(state: V['state']): void;
  /**
   * How many records a node still keeps in its memory, although its user believes that they are written. A crash loses
   * them. For reports only. Without this method, there are none.
   */
  unwritten?(state: V['state']): number;
  /**
   * Whether this message is bulk data, such as a snapshot. If the plan sets `bulkBandwidth`, bulk messages do
   * not delay other messages on the same link. Without this method, no message is bulk data.
   */
  isBulk?(message: V['message']): boolean;
}
