/**
 * Defines attacks: triggered faults that are aimed at a critical moment of a protocol, at which known bugs become
 * visible. Each attack aims at one weakness and draws the details.
 */
import type { Stream } from '../../base/random.ts';
import type { Fault } from '../../kernel/plan.ts';
import type { Ppm, When } from '../../kernel/plan-parts.ts';
import type { Micros, NodeId } from '../../protocol.ts';
import type { WorldPace } from '../../system-interface/system.ts';
import type { PointName } from './points.ts';

export type Attack = (stream: Stream, cluster: AttackedCluster) => readonly Fault[];

export interface AttackedCluster {
  readonly nodes: readonly NodeId[];
  /** The nodes that are not initial members, so that they can be added later. */
  readonly spares: readonly NodeId[];
  readonly pace: WorldPace;
  readonly timeoutUs: Micros;
  /** The largest clock drift, in either direction. */
  readonly driftPpm: Ppm;
}

/** Draws which occurrence of a point triggers the fault: up to number 2^bits, but mostly an early one. */
export function moment(stream: Stream, point: PointName, bits: number): When {
  return { point, nth: 1 + stream.below(1 << (1 + stream.below(bits))), side: stream.pick(['before', 'after']) };
}

/** Draws a downtime of at most an election timeout. Often it is so short that no other node notices it. */
export function quick(stream: Stream, timeoutUs: Micros): Micros {
  return 1 + stream.below(Math.floor(timeoutUs / stream.pick([50, 5, 1])));
}

/** Adds an entry to the log. No client reads this key, so the histories of the clients need not contain the write. */
export const UNREAD = { type: 'put', key: 'unread' } as const;
