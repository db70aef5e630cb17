/**
 * The process of a node: its disk, its clock and its timers, and the items of the event queue that it handles.
 */
import type { Micros, NodeId, Protocol, RequestId } from '../protocol.ts';
import type { Alarm } from './alarm.ts';
import type { Chooser, Choices } from './choices.ts';
import { NodeClock } from './clock.ts';
import { Disk } from './disk.ts';
import type { Envelope } from './network.ts';
import type { ClockSettings, DiskSettings } from './plan-parts.ts';

/** The state of one node outside of its protocol. */
export class NodeProcess {
  readonly id: NodeId;
  readonly disk: Disk;
  readonly clock: NodeClock;
  readonly timers: NodeTimer[] = [];
  readonly timerChoices: Chooser;
  /** Null until the protocol asks for a seed. */
  seedChoices: Chooser | null = null;
  /** Counts the boots. */
  life = 0;
  /** Like `life` while the node is up, and 0 while it is down. */
  runningLife = 0;
  /** The node refused to start from the records on its disk. */
  refused = false;
  /** The node was switched off for good. */
  retired = false;
  /** 0 if the node is not paused. */
  pausedUntilUs: Micros = 0;
  /** The queue entries that have come up during the pause. */
  parked: { readonly cause: number; readonly task: NodeTask }[] = [];
  state: unknown = undefined;

  constructor(
    id: NodeId,
    { disk, clocks }: { readonly disk: DiskSettings; readonly clocks: ClockSettings },
    journal: readonly unknown[],
    protocol: Protocol,
    choices: Choices,
  ) {
    this.id = id;
    this.disk = new Disk(id, journal, disk, choices.of(`disk/${id}`), protocol);
    this.clock = new NodeClock(clocks.driftPpm[id] ?? 0);
    this.timerChoices = choices.of(`timer/${id}`);
  }

  get up(): boolean {
    return this.runningLife > 0;
  }
}

/** The items of the event queue that wait while their node is paused. */
export type NodeTask =
  | Envelope
  | NodeTimer
  | Disk
  | Resumption
  | RequestArrival
  | { readonly type: 'fire'; readonly node: NodeId; readonly life: number; readonly timer: string };

/** One of a node's timers. */
export interface NodeTimer {
  readonly type: 'timer';
  readonly node: NodeId;
  readonly name: string;
  /** A hash of the name, for the digest. */
  readonly nameHash: number;
  readonly alarm: Alarm;
  /** How often the timer was set. It is the ordinal of its last delay. */
  sets: number;
  /** The range of its last delay. */
  minUs: Micros;
  maxUs: Micros;
}

/** A signal that a node has requested with `resume`. It is lost if the node crashes. */
export interface Resumption {
  readonly type: 'resume';
  readonly node: NodeId;
  readonly life: number;
  readonly signal: unknown;
}

export interface RequestArrival {
  readonly type: 'request';
  readonly node: NodeId;
  readonly request: RequestId;
  readonly command: unknown;
}
