/**
 * Records what happened in a run, event by event, as data. If there are too many events, the oldest ones are
 * dropped, because the end of a run matters most. `report/runs/timeline.ts` describes the events in words.
 */
import type { Answer, Effect, Micros, NodeEvent, NodeId, RequestId } from '../protocol.ts';
import type { CrashDamage } from './disk.ts';
import type { LossReason } from './network.ts';
import type { DiskFailure, Moment, Observer } from './observer.ts';
import type { FaultAction } from './plan.ts';
import type { PhaseName } from './plan-parts.ts';

/**
 * A change of a node's state. Its aspects are the parts of the state that it concerns, by names that the
 * system defines, such as `term` or `log/7`. A later change of an aspect replaces the earlier one.
 */
export interface Change {
  /**
   * Half a sentence that starts with a verb. Null: the change counts as a cause, but is not worth mentioning.
   */
  readonly text: string | null;
  /** Explanations mention the event even if this change has no text. Absent: only events whose changes have one. */
  readonly isNotable?: boolean;
  /** The aspects that it changed. */
  readonly sets: readonly string[];
  /**
   * The earlier aspects of the node that caused the change. Absent: all of them. An aspect that is also in
   * `sets` depends only on its own earlier value, such as index 7 on index 7.
   */
  readonly needs?: readonly string[];
  /** If a message caused the change: the same for the state of its sender. Absent: all aspects. */
  readonly heard?: readonly string[];
  /**
   * The aspects whose absence caused the change: they were removed, or never set. For a numbered aspect, such
   * as `log/7`, all later numbers are included.
   */
  readonly lacks?: readonly string[];
}

export type Happening =
  | { readonly type: 'phase'; readonly name: PhaseName }
  | {
      readonly type: 'fault';
      readonly action: FaultAction;
      readonly subject: NodeId | null;
      /** All nodes of the plan. */
      readonly nodes?: readonly NodeId[];
    }
  | {
      readonly type: 'booted';
      readonly node: NodeId;
      readonly records: number;
      readonly torn: boolean;
      readonly changes: readonly Change[];
    }
  | { readonly type: 'refused'; readonly node: NodeId; readonly reason: string }
  | { readonly type: 'crashed'; readonly node: NodeId; readonly damage: CrashDamage }
  | { readonly type: 'diskFailed'; readonly node: NodeId; readonly failure: DiskFailure }
  | { readonly type: 'paused'; readonly node: NodeId; readonly untilUs: Micros }
  | { readonly type: 'retired'; readonly node: NodeId }
  | { readonly type: 'stepped'; readonly node: NodeId; readonly event: NodeEvent; readonly changes: readonly Change[] }
  | { readonly type: 'durable'; readonly node: NodeId; readonly length: number }
  | { readonly type: 'sent'; readonly node: NodeId; readonly to: NodeId; readonly message: { readonly type: string } }
  | {
      readonly type: 'undelivered';
      readonly from: NodeId;
      readonly node: NodeId;
      readonly message: { readonly type: string };
      readonly reason: LossReason;
    }
  | {
      readonly type: 'duplicated';
      readonly node: NodeId;
      readonly to: NodeId;
      readonly message: { readonly type: string };
    }
  | { readonly type: 'did'; readonly node: NodeId; readonly effect: Effect & { readonly type: 'apply' | 'reply' } }
  | { readonly type: 'invoked'; readonly client: number; readonly operation: number; readonly command: unknown }
  | {
      readonly type: 'attempted';
      readonly client: number;
      readonly operation: number;
      readonly request: RequestId;
      readonly node: NodeId;
    }
  | { readonly type: 'returned'; readonly client: number; readonly operation: number; readonly answer: Answer };

/**
 * Everything that one event did, in order. Event 0 stands for the time before the first event. What happens
 * between two events, such as the loss of a message on a cut link, has the number of the earlier one, and its
 * own time.
 */
export interface TracedEvent {
  readonly event: number;
  readonly timeUs: Micros;
  /** The event that caused it; 0 if none did. */
  readonly cause: number;
  readonly happenings: readonly Happening[];
}

/** Returns the changes of a node's state since the last call for this node. */
export interface Teller {
  tell(node: NodeId, state: unknown, event?: NodeEvent): readonly Change[];
}

/** The default for the largest number of events in a trace. */
const LIMIT = 100_000;

export class Trace {
  private kept: OpenEvent[] = [];
  private readonly teller: Teller;
  private readonly limit: number;
  private dropped = 0;

  constructor(teller: Teller, limit = LIMIT) {
    this.teller = teller;
    this.limit = limit;
  }

  /** The last events, oldest first. Events without a visible effect are left out. */
  get events(): readonly TracedEvent[] {
    return this.kept.length > this.limit ? this.kept.slice(-this.limit) : this.kept;
  }

  /** How many of the recorded events were dropped. */
  get forgotten(): number {
    return this.dropped + Math.max(0, this.kept.length - this.limit);
  }

  /** Creates the observer for the run. A trace records one run only. */
  readonly watch = (moment: Moment): Observer => {
    const note = (happening: Happening): void => {
      this.note(moment, happening);
    };
    return {
      phase: (name) => note({ type: 'phase', name }),
      fault: (action, subject, nodes = []) => note({ type: 'fault', action, subject, nodes }),
      booted: (node, state, recovered) =>
        note({
          type: 'booted',
          node,
          records: recovered.length,
          torn: recovered.some(isDamaged),
          changes: this.teller.tell(node, state),
        }),
      refused: (node, reason) => note({ type: 'refused', node, reason }),
      crashed: (node, damage) => note({ type: 'crashed', node, damage }),
      diskFailed: (node, failure) => note({ type: 'diskFailed', node, failure }),
      paused: (node, untilUs) => note({ type: 'paused', node, untilUs }),
      retired: (node) => note({ type: 'retired', node }),
      stepped: (node, event, _effects, state) =>
        note({ type: 'stepped', node, event, changes: this.teller.tell(node, state, event) }),
      durable: (node, length) => note({ type: 'durable', node, length }),
      sent: (node, to, message) => note({ type: 'sent', node, to, message }),
      undelivered: (from, node, message, reason) => note({ type: 'undelivered', from, node, message, reason }),
      duplicated: (node, to, message) => note({ type: 'duplicated', node, to, message }),
      applied: (node, index, command, stateHash, tookEffect) =>
        note({ type: 'did', node, effect: { type: 'apply', index, command, stateHash, tookEffect } }),
      replied: (node, request, answer) => note({ type: 'did', node, effect: { type: 'reply', request, answer } }),
      invoked: (client, operation, command) => note({ type: 'invoked', client, operation, command }),
      attempted: (client, operation, request, node) => note({ type: 'attempted', client, operation, request, node }),
      returned: (client, operation, answer) => note({ type: 'returned', client, operation, answer }),
    };
  };

  private note({ event, nowUs, cause }: Moment, happening: Happening): void {
    const last = this.kept.at(-1);
    if (last?.event === event && last.timeUs === nowUs) {
      last.happenings.push(happening);
      return;
    }
    // Drops the older half at once, because removing single events would take longer than recording them.
    if (this.kept.length >= 2 * this.limit) {
      this.kept = this.kept.slice(this.limit);
      this.dropped += this.limit;
    }
    this.kept.push({ event, timeUs: nowUs, cause, happenings: [happening] });
  }
}

interface OpenEvent extends TracedEvent {
  readonly happenings: Happening[];
}

function isDamaged(record: unknown): boolean {
  return typeof record === 'object' && record !== null && 'type' in record && record.type === 'damaged';
}
