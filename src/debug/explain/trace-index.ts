/**
 * Indexes the trace of a run, so that an explanation can search it backwards: which change was made when in
 * which node, and which changes were in effect at a given moment.
 */
import { addTo, getOrAdd } from '../../base/maps.ts';
import type { LossReason } from '../../kernel/network.ts';
import type { Change, Happening, TracedEvent } from '../../kernel/trace.ts';
import type { NodeId } from '../../protocol.ts';

/** A change with its position in the run. */
export interface Placed {
  readonly change: Change;
  readonly node: NodeId;
  readonly traced: TracedEvent;
  readonly cameOf: Happening & { readonly type: 'stepped' | 'booted' };
  /** The position of this change among all changes of the run, from 0. */
  readonly order: number;
}

/** A message that was not delivered. */
export interface Loss {
  readonly message: unknown;
  readonly from: NodeId;
  readonly node: NodeId;
  readonly reason: LossReason;
  /** The event during which it was lost. It contains only this loss. */
  readonly traced: TracedEvent;
  /** The event that sent the message. */
  readonly sentAt: number;
}

export class TraceIndex {
  readonly events: readonly TracedEvent[];
  /** All messages that were not delivered, in order. */
  readonly losses: Loss[] = [];
  private readonly byEvent = new Map<number, TracedEvent>();
  private readonly placed: Placed[] = [];
  /** The changes of each aspect of each node, in order. */
  private readonly byAspect = new Map<NodeId, Map<string, Placed[]>>();
  private readonly crashes = new Map<NodeId, TracedEvent[]>();
  private readonly calls = new Map<string, TracedEvent>();
  /** The received messages. The key consists of the receiver and the sender. */
  private readonly heard = new Map<string, TracedEvent[]>();
  /** The event that sent each message. Copies of a message share it. */
  private readonly sentAt = new Map<unknown, number>();

  constructor(events: readonly TracedEvent[]) {
    this.events = events;
    for (const traced of events) {
      if (!this.byEvent.has(traced.event)) this.byEvent.set(traced.event, traced);
      for (const happening of traced.happenings) this.note(traced, happening);
    }
  }

  /** Returns the given event, without anything that happened between it and the next event. */
  at(event: number): TracedEvent | undefined {
    return this.byEvent.get(event);
  }

  changesIn(traced: TracedEvent): readonly Placed[] {
    return this.placed.filter((placed) => placed.traced === traced);
  }

  /** Returns the change that determined an aspect of a node just before the change number `order`. */
  standing(node: NodeId, aspect: string, order: number): Placed | undefined {
    return this.byAspect
      .get(node)
      ?.get(aspect)
      ?.findLast((placed) => placed.order < order);
  }

  /** Returns all aspects of a node that have a recorded change. */
  aspects(node: NodeId): readonly string[] {
    return [...(this.byAspect.get(node)?.keys() ?? [])];
  }

  /** Returns the `order` of the first change after an event. */
  endOf(event: number): number {
    const next = this.placed.findIndex(({ traced }) => traced.event > event);
    return next < 0 ? this.placed.length : next;
  }

  /** Returns the event in which a node crashed that was down at `event`. */
  crashBefore(node: NodeId, event: number): TracedEvent | undefined {
    return this.crashes.get(node)?.findLast((traced) => traced.event <= event);
  }

  /** Returns the last event before `event` in which `node` received a message from `from`. */
  heardBefore(node: NodeId, from: NodeId, event: number): TracedEvent | undefined {
    return this.heard.get(`${node}<${from}`)?.findLast((traced) => traced.event < event);
  }

  /** Returns the event that caused this one. If it handles a postponed message, this is when the message was sent. */
  causeOf({ cause, happenings: [first] }: TracedEvent): number {
    const postponed =
      first?.type === 'stepped' && first.event.type === 'resumed' ? postponedMessage(first.event.signal) : null;
    return this.sentAt.get(postponed) ?? cause;
  }

  /** Returns the event in which a client started an operation. */
  callOf(client: number, operation: number): TracedEvent | undefined {
    return this.calls.get(`${client}/${operation}`);
  }

  private note(traced: TracedEvent, happening: Happening): void {
    const { type } = happening;
    if (type === 'stepped' || type === 'booted') {
      for (const change of happening.changes) this.place(change, traced, happening);
    }
    if (type === 'stepped' && happening.event.type === 'message') {
      addTo(this.heard, `${happening.node}<${happening.event.from}`, traced);
    } else if (type === 'crashed') {
      addTo(this.crashes, happening.node, traced);
    } else if (type === 'sent' && !this.sentAt.has(happening.message)) {
      this.sentAt.set(happening.message, traced.event);
    } else if (type === 'undelivered') {
      const { message, from, node, reason } = happening;
      const sentAt = this.sentAt.get(message) ?? 0;
      this.losses.push({ message, from, node, reason, sentAt, traced: { ...traced, happenings: [happening] } });
    } else if (type === 'invoked') {
      this.calls.set(`${happening.client}/${happening.operation}`, traced);
    }
  }

  private place(change: Change, traced: TracedEvent, cameOf: Placed['cameOf']): void {
    const { node } = cameOf;
    const placed: Placed = { change, node, traced, cameOf, order: this.placed.length };
    this.placed.push(placed);
    const aspects = getOrAdd(this.byAspect, node, () => new Map<string, Placed[]>());
    for (const aspect of change.sets) addTo(aspects, aspect, placed);
  }
}

/** A node that waits for its disk can postpone a message: it sends itself a signal that contains the event. */
function postponedMessage(signal: unknown): unknown {
  if (typeof signal !== 'object' || signal === null || !('event' in signal)) return null;
  const { event } = signal;
  return typeof event === 'object' && event !== null && 'message' in event ? event.message : null;
}
