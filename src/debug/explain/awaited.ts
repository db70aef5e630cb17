/**
 * Explains liveness violations. No single event causes them, so the explanation shows how the wait began and
 * what happened last before the deadline. It omits client requests, except for those of the probe.
 */
import type { Violation } from '../../facts/checker.ts';
import { PROBE } from '../../kernel/clients.ts';
import type { Happening, TracedEvent } from '../../kernel/trace.ts';
import type { Slice, SliceOptions } from './slice.ts';
import type { TraceIndex } from './trace-index.ts';

const MOST = 30;

export function awaitedSlice(
  { event, awaitedSince = 0 }: Violation,
  index: TraceIndex,
  { limit = MOST, isShown }: Omit<SliceOptions, 'hints'>,
): Slice {
  const news: TracedEvent[] = [];
  for (const traced of index.events) {
    if (traced.event < awaitedSince || traced.event > event) continue;
    const happenings = traced.happenings.filter(isNews);
    if (happenings.length > 0 && isShown({ ...traced, happenings })) news.push({ ...traced, happenings });
  }
  const shown = news.length <= limit ? news : [...news.slice(0, 1), ...news.slice(news.length - limit + 1)];
  const positions = new Map(shown.map((traced, i) => [traced.event, i]));
  const steps = shown.map((traced, i) => {
    const cause = positions.get(traced.cause);
    return { traced, because: cause === undefined || cause >= i ? [] : [cause], kind: 'ordinary' as const };
  });
  return { steps, omitted: news.length - shown.length };
}

function isNews(happening: Happening): boolean {
  if (happening.type === 'stepped') return happening.changes.some(({ text }) => text !== null);
  if (happening.type === 'invoked' || happening.type === 'returned') return happening.client === PROBE;
  return IS_NEWS[happening.type];
}

const IS_NEWS: { readonly [type in Exclude<Happening['type'], 'stepped' | 'invoked' | 'returned'>]: boolean } = {
  phase: true,
  fault: true,
  booted: true,
  refused: true,
  crashed: true,
  diskFailed: true,
  paused: true,
  retired: true,
  sent: false,
  undelivered: false,
  duplicated: false,
  durable: false,
  did: false,
  attempted: false,
};
