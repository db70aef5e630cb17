/**
 * Finds the direct causes of one item in an explanation. A state change lists the aspects that it depends on
 * (`Change`), of its own node and of the sender of a message. Its causes are the last changes of these
 * aspects. For other items, the cause is the event that triggered them.
 */
import type { Happening, TracedEvent } from '../../kernel/trace.ts';
import type { NodeId } from '../../protocol.ts';
import type { Placed, TraceIndex } from './trace-index.ts';

/** An element of an explanation: a state change, a crash, a client request, or a whole event. */
export type Item =
  | { readonly type: 'change'; readonly placed: Placed; readonly aspect: string }
  | { readonly type: 'crash'; readonly node: NodeId; readonly traced: TracedEvent }
  | { readonly type: 'asked'; readonly client: number; readonly operation: number; readonly traced: TracedEvent }
  | { readonly type: 'event'; readonly traced: TracedEvent };

/** Equal items have equal keys. */
export function keyOf(item: Item): string {
  switch (item.type) {
    case 'change':
      return `change ${item.placed.order} ${item.aspect}`;
    case 'crash':
      return `crash ${item.traced.event} ${item.node}`;
    case 'asked':
      return `asked ${item.traced.event} ${item.client}`;
    case 'event':
      return `event ${item.traced.event}`;
  }
}

export function tracedOf(item: Item): TracedEvent {
  return item.type === 'change' ? item.placed.traced : item.traced;
}

/** Returns the direct causes of an item. For `answersNeed`, see `Narrator`. */
export function originsOf(item: Item, index: TraceIndex, answersNeed: readonly string[] | undefined): readonly Item[] {
  switch (item.type) {
    case 'change':
      return originsOfChange(item.placed, item.aspect, index);
    case 'crash':
      return actsItself(item.traced) ? [] : causeItem(item.traced.cause, index);
    // A client request is only caused by the start of its operation. Why the client started the operation is
    // not explained.
    case 'asked':
      return callItem(item.client, item.operation, index);
    case 'event':
      return originsOfEvent(item.traced, index, answersNeed);
  }
}

/**
 * Returns the changes that determined the aspects of a node just before the change number `order`. `only`
 * restricts the aspects; undefined means all.
 */
export function standingItems(
  node: NodeId,
  only: readonly string[] | undefined,
  order: number,
  index: TraceIndex,
): readonly Item[] {
  return (only ?? index.aspects(node)).flatMap((aspect): readonly Item[] => {
    const placed = index.standing(node, aspect, order);
    return placed === undefined ? [] : [{ type: 'change', placed, aspect }];
  });
}

export function eventItem(event: number, index: TraceIndex): readonly Item[] {
  const traced = event === 0 ? undefined : index.at(event);
  return traced === undefined ? [] : [{ type: 'event', traced }];
}

function originsOfChange(placed: Placed, aspect: string, index: TraceIndex): readonly Item[] {
  const { change, node, order, traced, cameOf } = placed;
  const asked = (aspects: readonly string[] | undefined): readonly string[] | undefined =>
    aspects?.filter((each) => each === aspect || !change.sets.includes(each));
  const own = [asked(change.needs), change.lacks ?? []].flatMap((aspects) =>
    standingItems(node, aspects, order, index),
  );
  if (cameOf.type === 'booted') return [...own, ...crashItem(node, traced.event, index)];
  const { event } = cameOf;
  if (event.type !== 'message') return [...own, ...spurOf(traced, cameOf, index)];
  const heard = standingItems(event.from, asked(change.heard), index.endOf(traced.cause), index);
  // If none of the sender's state is known as a cause, the event that sent the message is the cause.
  if (heard.length === 0 && change.heard?.length !== 0) return [...own, ...eventItem(traced.cause, index)];
  return [...own, ...heard];
}

/** Timers and disk events need no cause. Client requests and faults do. */
function spurOf(
  { cause }: TracedEvent,
  { event }: Happening & { readonly type: 'stepped' },
  index: TraceIndex,
): readonly Item[] {
  const isFault = index.at(cause)?.happenings.some(({ type }) => type === 'fault') === true;
  return event.type === 'request' || isFault ? causeItem(cause, index) : [];
}

/** Whether a node acts in this event. A fault that a trigger injects during the event has no other cause. */
function actsItself({ happenings: [first] }: TracedEvent): boolean {
  return first?.type === 'stepped' || first?.type === 'durable';
}

/**
 * Returns an event as the cause of another one. If a client sent a request in it, the cause is only this
 * request.
 */
function causeItem(cause: number, index: TraceIndex): readonly Item[] {
  const traced = cause === 0 ? undefined : index.at(cause);
  const attempt = traced?.happenings.find((happening) => happening.type === 'attempted');
  if (traced === undefined || attempt === undefined) return eventItem(cause, index);
  return [{ type: 'asked', client: attempt.client, operation: attempt.operation, traced }];
}

function callItem(client: number, operation: number, index: TraceIndex): readonly Item[] {
  const traced = index.callOf(client, operation);
  return traced === undefined ? [] : [{ type: 'asked', client, operation, traced }];
}

function crashItem(node: NodeId, event: number, index: TraceIndex): readonly Item[] {
  const traced = index.crashBefore(node, event);
  return traced === undefined ? [] : [{ type: 'crash', node, traced }];
}

function heardItem(node: NodeId, from: NodeId, event: number, index: TraceIndex): readonly Item[] {
  const traced = index.heardBefore(node, from, event);
  // Receiving a message that changed nothing is not a cause.
  return traced === undefined || index.changesIn(traced).length === 0 ? [] : [{ type: 'event', traced }];
}

/**
 * A node can keep a request from `to` until another node has replied to a message of its own. Returns the last
 * message from `to` before the node sent this message. If a request was the reason to send it, the search finds
 * that request without this function.
 */
function keptRequest(node: NodeId, to: NodeId, traced: TracedEvent, index: TraceIndex): readonly Item[] {
  const from = senderOf(traced);
  if (from === null || from === to || index.changesIn(traced).length > 0) return [];
  const reply = index.at(traced.cause);
  const asked = reply === undefined ? undefined : index.at(index.causeOf(reply));
  if (asked === undefined || !sends(asked, node, from) || sends(traced, node, senderOf(asked))) return [];
  const request = index.heardBefore(node, to, asked.event);
  return request === undefined ? [] : [{ type: 'event', traced: request }];
}

function senderOf({ happenings: [first] }: TracedEvent): NodeId | null {
  return first?.type === 'stepped' && first.event.type === 'message' ? first.event.from : null;
}

function sends({ happenings }: TracedEvent, node: NodeId, to: NodeId | null): boolean {
  return happenings.some((happening) => happening.type === 'sent' && happening.node === node && happening.to === to);
}

function originsOfEvent(
  traced: TracedEvent,
  index: TraceIndex,
  answersNeed: readonly string[] | undefined,
): readonly Item[] {
  const { happenings } = traced;
  const items: Item[] = [];
  for (const placed of index.changesIn(traced)) {
    for (const aspect of placed.change.sets) items.push({ type: 'change', placed, aspect });
  }
  const isExplained = items.length > 0 || happenings.some(({ type }) => type === 'invoked');
  for (const happening of happenings) items.push(...originsOfHappening(happening, traced, index, answersNeed));
  return isExplained ? items : [...items, ...causeItem(index.causeOf(traced), index)];
}

/**
 * Returns the causes of one happening, apart from state changes: crashes, client requests, and the state on
 * which an answer is based.
 */
function originsOfHappening(
  happening: Happening,
  traced: TracedEvent,
  index: TraceIndex,
  answersNeed: readonly string[] | undefined,
): readonly Item[] {
  const { event, cause, happenings } = traced;
  const { type } = happening;
  if (type === 'crashed') return [{ type: 'crash', node: happening.node, traced }];
  if (type === 'returned') {
    return [...callItem(happening.client, happening.operation, index), ...eventItem(cause, index)];
  }
  if (type === 'stepped' && happening.event.type === 'request') return causeItem(cause, index);
  // The node sends this message only after a write is durable. The message answers the last one that the node
  // received from the receiver.
  if (type === 'sent' && happenings[0]?.type === 'durable') {
    return heardItem(happening.node, happening.to, event, index);
  }
  if (type === 'sent') return keptRequest(happening.node, happening.to, traced, index);
  if (type !== 'did' || happening.effect.type !== 'reply') return [];
  return standingItems(happening.node, answersNeed, index.endOf(event), index);
}
