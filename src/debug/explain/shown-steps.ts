/**
 * The steps of an explanation with their causes, before they are reduced to their relevant parts. Some steps
 * are lost messages, which the search through the causes does not find.
 */
import type { TracedEvent } from '../../kernel/trace.ts';
import type { CauseSearch, FoundCause } from './cause-search.ts';
import type { CutWatch } from './cut-watch.ts';
import type { Loss, TraceIndex } from './trace-index.ts';

/** A step of the explanation, with the events that caused it. */
export interface ShownStep {
  readonly traced: TracedEvent;
  /** The search result for this event, or null for a message that was not delivered. */
  readonly cause: FoundCause | null;
  /** The event number by which other steps refer to this one. Null if they cannot. */
  readonly key: number | null;
  readonly reasons: readonly number[];
}

/** Adds the lost messages as steps, together with their causes. */
export function withLosses(
  kept: readonly FoundCause[],
  losses: readonly Loss[],
  index: TraceIndex,
  cuts: CutWatch,
  search: CauseSearch,
): readonly ShownStep[] {
  const steps = new Map(kept.map((cause) => [cause.traced.event, cause]));
  for (const loss of losses) {
    const { traced, items } = whyLost(loss, index, cuts) ?? { traced: undefined, items: [] as const };
    if (traced === undefined) continue;
    const { items: known = [], distance = Infinity } = steps.get(traced.event) ?? {};
    steps.set(traced.event, { traced, items: [...known, ...items], distance });
  }
  const events = new Set(steps.keys());
  const shown: ShownStep[] = [...steps.values()].map((cause) => ({
    traced: cause.traced,
    cause,
    key: cause.traced.event,
    reasons: search.reasonsOf(cause, events),
  }));
  for (const loss of losses) {
    const reasons = [loss.sentAt, whyLost(loss, index, cuts)?.traced.event ?? 0];
    shown.push({ traced: loss.traced, cause: null, key: null, reasons });
  }
  // A message that was lost between two events comes after the first of them.
  return shown.sort(
    (one, other) =>
      one.traced.timeUs - other.traced.timeUs ||
      one.traced.event - other.traced.event ||
      Number(one.cause === null) - Number(other.cause === null),
  );
}

/** Returns the event that closed the link or crashed the receiver. */
function whyLost(loss: Loss, index: TraceIndex, cuts: CutWatch): Pick<FoundCause, 'traced' | 'items'> | undefined {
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
export function onlySome(some: readonly ShownStep[], search: CauseSearch): readonly ShownStep[] {
  const events = new Set(some.flatMap(({ key }) => key ?? []));
  return some.map((shown) =>
    shown.cause === null ? shown : { ...shown, reasons: search.reasonsOf(shown.cause, events) },
  );
}

/** Returns for each step the positions of the steps that caused it. */
export function causesOf(shown: readonly ShownStep[]): readonly (readonly number[])[] {
  const positions = new Map(shown.flatMap(({ key }, i) => (key === null ? [] : [[key, i] as const])));
  return shown.map(({ reasons }) => reasons.flatMap((event) => positions.get(event) ?? []));
}
