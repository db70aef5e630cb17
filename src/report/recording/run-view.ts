/**
 * The data of a run that the page shows: messages, durations, and the state of every node after each event.
 * The data comes either from a run or from a recorded file. The page decides how to draw it.
 */
import type { Violation } from '../../facts/checker.ts';
import type { Micros, NodeId } from '../../protocol.ts';
import type { Case } from '../../run/cases/case-type.ts';
import type { Outcome } from '../../run/run.ts';
import type { NodePicture } from '../../system-interface/picture.ts';
import type { PackedRecording } from './packed-schema.ts';

/**
 * The kind of an event, for filters and for the shape of its mark. Event 0 stands for everything before the
 * first event.
 */
export type EventKind = (typeof EVENT_KINDS)[number];

export const EVENT_KINDS = [
  'start',
  'message',
  'timer',
  'disk',
  'request',
  'client',
  'boot',
  'crash',
  'fault',
  'phase',
] as const;

export interface EventColumns {
  /** The number of events, including event 0. Event n of the run has the index n. */
  readonly count: number;
  readonly timeUs: readonly Micros[];
  /** The event that caused this one, or 0 if there is none. */
  readonly cause: readonly number[];
  /** The node of the event, or 0 if there is none. */
  readonly node: readonly NodeId[];
  readonly kind: readonly EventKind[];
}

/** A message from its sending to its delivery or loss. */
export interface Travel {
  readonly from: NodeId;
  readonly to: NodeId;
  /** The type of the message as the system names it, such as `appendEntries`. */
  readonly type: string;
  /** Whether the message is only a heartbeat or the reply to one. */
  readonly background: boolean;
  readonly sentUs: Micros;
  readonly sentAt: number;
  /** The time of the delivery or the loss. If the message was still in flight, it is the end of the run. */
  readonly endUs: Micros;
  /** The event in which the message was delivered, or null if it never was. */
  readonly arrivedAt: number | null;
  /** Why the message was lost, in words. Null if it was delivered or still in flight. */
  readonly lost: string | null;
}

/** The state of a node for a period of time. The spans of a node follow each other without gaps. */
export interface NodeSpan {
  readonly node: NodeId;
  readonly fromUs: Micros;
  readonly toUs: Micros;
  /**
   * The node's role, such as `leader`, or `up` if the system draws no pictures. A node without a role is
   * `down`, `paused`, `refused` (it does not accept the content of its disk) or `retired` (switched off for
   * good).
   */
  readonly state: string;
  readonly term: number | null;
}

export type CutSpan = PackedRecording['cutSpans'][number];
export type LinkSpan = PackedRecording['closedLinks'][number];

export interface OperationSpan {
  readonly client: number;
  readonly operation: number;
  readonly command: string;
  readonly invokedAt: number;
  readonly fromUs: Micros;
  /** The event of the answer, or null if there was none. */
  readonly returnedAt: number | null;
  readonly toUs: Micros;
  readonly answer: string | null;
  readonly outcome: 'ok' | 'fail' | 'unknown' | 'open';
}

/** A moment that a reader can jump to. */
export interface Landmark {
  readonly type: 'election' | 'commit' | 'fault' | 'crash' | 'restart' | 'violation';
  readonly event: number;
  readonly timeUs: Micros;
  readonly node: NodeId | null;
  readonly text: string;
}

export interface RunView {
  readonly testCase: Case;
  readonly systemName: string;
  readonly outcome: Outcome;
  readonly violations: readonly Violation[];
  readonly nodes: readonly NodeId[];
  readonly endUs: Micros;
  readonly events: EventColumns;
  /** Sorted by the time of sending. */
  readonly travels: readonly Travel[];
  /** Sorted by node, then by time. */
  readonly nodeSpans: readonly NodeSpan[];
  /** Sorted by their start. */
  readonly cutSpans: readonly CutSpan[];
  /** Sorted by the time at which the links closed. */
  readonly closedLinks: readonly LinkSpan[];
  readonly operations: readonly OperationSpan[];
  /** Sorted by event. */
  readonly landmarks: readonly Landmark[];
  /** Returns the last event at or before this time. */
  eventAt(timeUs: Micros): number;
  /**
   * Returns the picture of a node after this event. Returns null if the node was down, or if its system draws
   * no pictures.
   */
  picture(node: NodeId, event: number): NodePicture | null;
  /** Describes an event, one sentence for each thing that happened. Empty if there is nothing important. */
  words(event: number): readonly string[];
  /** Returns the events that led to the violation (its causal slice). */
  slice(violation: Violation): ReadonlySet<number>;
}
