/**
 * Searches backwards from a violation through its causes (`origins.ts`), the nearest first. Events that did
 * not contribute, such as unrelated elections and heartbeats, are never reached.
 */
import { at } from '../../base/assert.ts';
import type { TracedEvent } from '../../kernel/trace.ts';
import { type Item, keyOf, originsOf, tracedOf } from './origins.ts';
import type { TraceIndex } from './trace-index.ts';

/** These have the same meaning as in `Narrator`. */
export interface Hints {
  readonly background: readonly string[];
  readonly answersNeed: readonly string[] | undefined;
}

/** An event that the search has reached, with the items in it that are causes. */
export interface FoundCause {
  readonly traced: TracedEvent;
  readonly items: readonly Item[];
  /** The distance from the violation, in causes. */
  readonly distance: number;
}

/** The distance that a background aspect counts for. Other causes count 1. */
const BACKGROUND = 4;

export class CauseSearch {
  private readonly index: TraceIndex;
  private readonly hints: Hints;
  private readonly origins = new Map<string, readonly Item[]>();

  constructor(index: TraceIndex, hints: Hints) {
    this.index = index;
    this.hints = hints;
  }

  /** Returns all events that led to `seeds`, the nearest first. */
  run(seeds: readonly Item[]): readonly FoundCause[] {
    const cause = new Map<number, FoundCause & { readonly items: Item[] }>();
    /** The items to visit at each distance. */
    const queues: Item[][] = [[...seeds]];
    for (let distance = 0; distance < queues.length; distance++) {
      const queue = queues[distance] ?? [];
      for (let next = 0; next < queue.length; next++) {
        const item = at(queue, next);
        const key = keyOf(item);
        if (this.origins.has(key)) continue;
        const traced = tracedOf(item);
        const known = cause.get(traced.event);
        if (known === undefined) cause.set(traced.event, { traced, items: [item], distance });
        else known.items.push(item);
        const origins = originsOf(item, this.index, this.hints.answersNeed);
        this.origins.set(key, origins);
        for (const origin of origins) (queues[distance + this.lengthTo(origin)] ??= []).push(origin);
      }
    }
    return [...cause.values()];
  }

  private lengthTo(item: Item): number {
    if (item.type !== 'change') return 1;
    const [name = ''] = item.aspect.split('/');
    return this.hints.background.includes(name) ? BACKGROUND : 1;
  }

  /**
   * Returns those events of `among` that caused this one, directly or through events that are not in `among`.
   * The result is in ascending order.
   */
  reasonsOf({ traced, items }: FoundCause, among: ReadonlySet<number>): readonly number[] {
    const reasons = new Set<number>();
    const passed = new Set<string>();
    const queue: Item[] = items.slice();
    for (let next = 0; next < queue.length; next++) {
      const item = at(queue, next);
      const { event } = tracedOf(item);
      const key = keyOf(item);
      if (event < traced.event && among.has(event)) reasons.add(event);
      else if (!passed.has(key)) queue.push(...(this.origins.get(key) ?? []));
      passed.add(key);
    }
    return [...reasons].sort((a, b) => a - b);
  }
}
