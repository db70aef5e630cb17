/**
 * The parts of a plan that do not depend on the types of faults. Faults, and the parts of the world that they change,
 * import them from here. All other code imports them from `plan.ts`.
 */
import type { Micros, NodeId } from '../protocol.ts';

export type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json };

/** An hour of virtual time. No script runs that long. */
export const NEVER_US = 3_600_000_000;

/**
 * A probability in parts per million, 0 to 1,000,000. Whole numbers keep decisions exact on every machine.
 */
export type Ppm = number;

/**
 * A random duration. It is uniform in [minUs, 2 * medianUs - minUs]. With the probability `tailPpm` it is
 * doubled, and each further doubling is half as likely. It is at most `maxUs`.
 */
export interface Latency {
  readonly minUs: Micros;
  readonly medianUs: Micros;
  readonly tailPpm: Ppm;
  readonly maxUs: Micros;
}

export interface NetworkSettings {
  readonly latency: Latency;
  readonly lossPpm: Ppm;
  readonly duplicatePpm: Ppm;
  /**
   * The probability that a message in flight is lost when its link is cut. Otherwise it waits until the link
   * opens.
   */
  readonly cutLossPpm: Ppm;
  /**
   * Messages on one link arrive in the order in which they were sent. Bulk messages with their own bandwidth
   * have their own order.
   */
  readonly fifo: boolean;
  /** Bytes per virtual second and directed link. 0 means no limit. */
  readonly bandwidth: number;
  /**
   * Bytes per virtual second and directed link for bulk messages (`Protocol.isBulk`). They then have their
   * own channel: they do not delay other messages, and are not ordered with them. Absent or 0: they share the
   * ordinary channel.
   */
  readonly bulkBandwidth?: number;
  /** Messages are delivered only by `deliver` faults, so that a script controls the network. */
  readonly held: boolean;
}

export interface DiskSettings {
  /** How long a sync takes. A sync makes all records durable that were written before it began. */
  readonly sync: Latency;
  /** The probability that a crash leaves the first lost record behind as a torn one. */
  readonly tornPpm: Ppm;
  /**
   * The probability that a crash loses an unsynced record, but keeps later ones. The node finds a damaged record
   * between intact ones. Absent: 0.
   */
  readonly gapPpm?: Ppm;
}

export interface ClockSettings {
  /**
   * How much faster (or slower) than true time the clock of each node runs. Nodes that are not listed have no
   * drift.
   */
  readonly driftPpm: { readonly [node: string]: number };
}

export interface WorkloadSettings {
  readonly clients: number;
  /**
   * Closed: a client waits for the answer, and then for its think time, before the next operation. Open:
   * operations start without waiting for answers.
   */
  readonly loop: 'closed' | 'open';
  /** The think time in a closed loop, or the time between the starts of operations in an open one. */
  readonly pace: Latency;
  /** An attempt without an answer times out after this time. */
  readonly timeoutUs: Micros;
  /** How long a client waits before it retries, if the answer did not name another node to ask. */
  readonly backoffUs: Micros;
  /** The most attempts for each operation of a client, including the first. The operator has no limit. */
  readonly attempts: number;
  /**
   * Whether an attempt that timed out is retried (at least once), or its operation ends as unknown (at most
   * once). A script can decide otherwise (`ClientScript.retriesUnknown`).
   */
  readonly retryUnknown: boolean;
  /** How long a request or an answer travels between a client and a node. */
  readonly latency: Latency;
  /** The probability that a request or an answer is lost on its way. Absent: 0. */
  readonly lossPpm?: Ppm;
  /** The probability that a request reaches its node twice. Absent: 0. */
  readonly duplicatePpm?: Ppm;
  /**
   * Whether each client is next to one of the nodes, and can't reach the nodes that a cut separates from that
   * one. Absent: clients reach all nodes.
   */
  readonly nearNode?: boolean;
  /**
   * After this many attempts in a row without an answer, every second client asks another node. The others do so
   * after one. Absent: 1.
   */
  readonly attemptsPerNode?: number;
  /**
   * Settings of the operator, which changes the cluster. It is an additional client with its own think time.
   * Absent: there is none.
   */
  readonly operator?: OperatorSettings;
  /** The part that the system defines: how keys and operations are mixed. */
  readonly mix: Json;
}

export interface OperatorSettings {
  /** The think time between two operations. */
  readonly pace: Latency;
}

export type PhaseName = 'chaos' | 'heal' | 'calm';

export interface Phases {
  /** How long faults happen and clients run. Then everything is healed. */
  readonly chaosUs: Micros;
  /**
   * The longest time that the system has to recover and to answer the probes. The run ends as soon as it has
   * done so.
   */
  readonly calmUs: Micros;
}

/**
 * When a trigger fires: before the effect is executed, after it, or (for a write) when it is durable, before
 * the effects that wait for it are released.
 */
export type Side = 'before' | 'after' | 'durable';

/**
 * The `nth` time (from 1) that `node`, or any node, reaches `point`. The system defines the names of points.
 */
export interface When {
  readonly point: string;
  readonly node?: NodeId;
  readonly nth: number;
  readonly side: Side;
}

/** A node, or `subject`: the node at which the trigger fired. */
export type Target = NodeId | 'subject';
