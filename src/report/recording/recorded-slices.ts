/** Returns the events that led to a violation of a recorded run, which are the events of its explanation. */
import { getOrAdd } from '../../base/maps.ts';
import type { CutWatch } from '../../debug/explain/cut-watch.ts';
import { sliceIn } from '../../debug/explain/explain.ts';
import type { Violation } from '../../facts/checker.ts';
import type { TracedEvent } from '../../kernel/trace.ts';
import type { Narrator } from '../../system-interface/system.ts';
import { hasNews } from '../runs/story.ts';

/**
 * `events` contains all events of the run that have a visible effect. The slices include the event of the
 * violation.
 */
export function recordedSlices(
  events: readonly TracedEvent[],
  cuts: CutWatch,
  narrator: Narrator,
): (violation: Violation) => ReadonlySet<number> {
  const known = new Map<Violation, ReadonlySet<number>>();
  return (violation) =>
    getOrAdd(known, violation, () => {
      const upTo = events.filter(({ event }) => event <= violation.event);
      const isShown = hasNews(narrator)(upTo);
      const { steps } = sliceIn(upTo, cuts, violation, narrator, { limit: undefined, isShown });
      return new Set([...steps.map(({ traced }) => traced.event), violation.event]);
    });
}
