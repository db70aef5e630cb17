/**
 * Indexes for fast searches in a run. They are created once after loading, so that the time to draw depends
 * only on what is visible.
 */
import { at, unreachable } from '../../base/assert.ts';
import { addTo } from '../../base/maps.ts';
import type { Micros, NodeId } from '../../protocol.ts';
import type {
  CutSpan,
  EventKind,
  LinkSpan,
  NodeSpan,
  OperationSpan,
  RunView,
  Travel,
} from '../../report/recording/run-view.ts';
import type { TimeWindow } from '../state/window.ts';
import { CLIENTS, DISKS, familyOf, TIMERS } from './kinds.ts';
import { SpanIndex } from './span-index.ts';

export interface RunIndex {
  /** Messages by family. Heartbeats are a separate family. */
  readonly travels: ReadonlyMap<string, SpanIndex<Travel>>;
  readonly operations: SpanIndex<OperationSpan>;
  readonly cuts: SpanIndex<CutSpan>;
  readonly closedLinks: SpanIndex<LinkSpan>;
  readonly nodeSpans: ReadonlyMap<NodeId, SpanIndex<NodeSpan>>;
  readonly clients: readonly number[];
  /** The categories that the user can hide, in the order of their buttons. */
  readonly kinds: readonly string[];
  /** Whether the system describes the state of its nodes. */
  readonly draws: boolean;
  /** Returns the message that arrived with this event, or null. */
  arrival(event: number): Travel | null;
  /** Returns at most `most` events that were directly caused by this event, in ascending order. */
  effects(event: number, most: number): readonly number[];
  /** Returns the category with which the user can hide this event. Null: the event is always visible. */
  kindOf(event: number): string | null;
  /** Returns the messages in transit: sent by `event` or earlier, and not yet arrived or lost. */
  underWay(event: number, timeUs: Micros): readonly Travel[];
}

export function indexRun(view: RunView): RunIndex {
  const families = grouped(view.travels, familyOf);
  const travels = new Map([...families].map(([family, members]) => [family, travelIndex(members)] as const));
  const spansByNode = grouped(view.nodeSpans, ({ node }) => node);
  const arrivals = new Map(view.travels.map((travel) => [travel.arrivedAt, travel] as const));
  return {
    travels,
    operations: lastingIndex(view.operations),
    cuts: lastingIndex(view.cutSpans),
    closedLinks: lastingIndex(view.closedLinks),
    nodeSpans: new Map([...spansByNode].map(([node, spans]) => [node, lastingIndex(spans)] as const)),
    clients: [...new Set(view.operations.map(({ client }) => client))].sort((a, b) => a - b),
    kinds: [...families.keys(), TIMERS, DISKS, ...(view.operations.length > 0 ? [CLIENTS] : [])],
    draws: draws(view),
    arrival: (event) => arrivals.get(event) ?? null,
    effects: effectsIn(view),
    kindOf: (event) => {
      const travel = arrivals.get(event);
      return travel === undefined ? kindOfEvent(view.events.kind[event] ?? 'start') : familyOf(travel);
    },
    underWay: (event, timeUs) => {
      const there = [...travels.values()].flatMap((index) => index.at(timeUs));
      return there.filter((travel) => isUnderWay(travel, event, timeUs));
    },
  };
}

/**
 * Whether there is a description of any node at the start, in the middle or at the end. Some nodes can be
 * down, but hardly all of them at all three times.
 */
function draws(view: RunView): boolean {
  const {
    nodes,
    events: { count },
  } = view;
  const moments = [nodes.length, Math.floor(count / 2), count - 1];
  return moments.some((event) => nodes.some((node) => view.picture(node, event) !== null));
}

function isUnderWay({ sentAt, arrivedAt, lost, endUs }: Travel, event: number, timeUs: Micros): boolean {
  if (sentAt > event) return false;
  if (arrivedAt !== null) return arrivedAt > event;
  return lost === null || endUs > timeUs;
}

function kindOfEvent(kind: EventKind): string | null {
  switch (kind) {
    case 'timer':
      return TIMERS;
    case 'disk':
      return DISKS;
    case 'request':
    case 'client':
      return CLIENTS;
    case 'start':
    case 'message':
    case 'boot':
    case 'crash':
    case 'fault':
    case 'phase':
      return null;
    default:
      return unreachable(kind);
  }
}

function travelIndex(travels: readonly Travel[]): SpanIndex<Travel> {
  return new SpanIndex(
    travels,
    ({ sentUs }) => sentUs,
    ({ endUs }) => endUs,
  );
}

function lastingIndex<T extends TimeWindow>(spans: readonly T[]): SpanIndex<T> {
  return new SpanIndex(
    spans,
    ({ fromUs }) => fromUs,
    ({ toUs }) => toUs,
  );
}

function grouped<T, K>(items: readonly T[], keyOf: (item: T) => K): ReadonlyMap<K, readonly T[]> {
  const groups = new Map<K, T[]>();
  for (const item of items) addTo(groups, keyOf(item), item);
  return groups;
}

/** Returns a function that finds the effects of an event. They are stored as linked lists, in ascending order. */
function effectsIn({ events: { cause: causes, count } }: RunView): RunIndex['effects'] {
  const first = new Int32Array(count);
  const next = new Int32Array(count);
  for (let event = count - 1; event > 0; event--) {
    const cause = at(causes, event);
    next[event] = at(first, cause);
    first[cause] = event;
  }
  return (event, most) => {
    const found: number[] = [];
    let effect = event === 0 ? 0 : (first[event] ?? 0);
    for (; effect !== 0 && found.length < most; effect = at(next, effect)) found.push(effect);
    return found;
  };
}
