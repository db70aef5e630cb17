/**
 * The steps of an explanation with their causes, before they are reduced to their relevant parts. Some steps
 * are lost messages, which the search through the causes does not find.
 */
import type { TracedEvent } from '../../kernel/trace.ts';
import type { CauseSearch, Met } from './cause-search.ts';
import type { CutWatch } from './cut-watch.ts';
import type { Loss, TraceIndex } from './trace-index.ts';

/** A step of the explanation, with the events that caused it. */
export interface Told {
  readonly traced: TracedEvent;
  /** The search result for this event, or null for a message that was not delivered. */
  readonly met: Met | null;
  /** The event number by which other steps refer to this one. Null if they cannot. */
  readonly key: number | null;
  readonly reasons: readonly number[];
}

/** Adds the lost messages as steps, together with their causes. */
export function withLosses(
  kept: readonly Met[],
  losses: readonly Loss[],
  index: TraceIndex,
  cuts: CutWatch,
  search: CauseSearch,
): readonly Told[] {
  const steps = new Map(kept.map((met) => [met.traced.event, met]));
  for (const loss of losses) {
    const { traced, items } = whyLost(loss, index, cuts) ?? { traced: undefined, items: [] as const };
    if (traced === undefined) continue;
    const { items: known = [], distance = Infinity } = steps.get(traced.event) ?? {};
    steps.set(traced.event, { traced, items: [...known, ...items], distance });
  }
  const events = new Set(steps.keys());
  const told: Told[] = [...steps.values()].map((met) => ({
    traced: met.traced,
    met,
    key: met.traced.event,
    reasons: search.reasonsOf(met, events),
  }));
  for (const loss of losses) {
    const reasons = [loss.sentAt, whyLost(loss, index, cuts)?.traced.event ?? 0];
    told.push({ traced: loss.traced, met: null, key: null, reasons });
  }
  // A message that was lost between two events comes after the first of them.
  return told.sort(
    (one, other) =>
      one.traced.timeUs - other.traced.timeUs ||
      one.traced.event - other.traced.event ||
      Number(one.met === null) - Number(other.met === null),
  );
}

/** Returns the event that closed the link or crashed the receiver. */
function whyLost(loss: Loss, index: TraceIndex, cuts: CutWatch): Pick<Met, 'traced' | 'items'> | undefined {
  const {
    node,
    reason,
    traced: { event },
  } = loss;
  if (reason === 'cut') {
    const traced = index.at(cuts.cutOf(loss)?.event ?? 0);
    return traced === undefined ? undefined : { traced, items: [] };
  }
  const traced = reason === 'down' ? index.crashBefore(node, event) : undefined;
  return traced === undefined ? undefined : { traced, items: [{ type: 'crash', node, traced }] };
}

/** Returns only some of the steps. They take over the causes of the steps between them. */
export function onlySome(some: readonly Told[], search: CauseSearch): readonly Told[] {
  const events = new Set(some.flatMap(({ key }) => key ?? []));
  return some.map((told) => (told.met === null ? told : { ...told, reasons: search.reasonsOf(told.met, events) }));
}

/** Returns for each step the positions of the steps that caused it. */
export function causesOf(told: readonly Told[]): readonly (readonly number[])[] {
  const positions = new Map(told.flatMap(({ key }, i) => (key === null ? [] : [[key, i] as const])));
  return told.map(({ reasons }) => reasons.flatMap((event) => positions.get(event) ?? []));
}
