/**
 * Explains a violation: runs its case again with a trace, and selects the events that led to the violation.
 */
import type { Violation } from '../../facts/checker.ts';
import { type TracedEvent, Trace } from '../../kernel/trace.ts';
import { run } from '../../run/run.ts';
import { type NodeStateText, StateAt } from '../../run/state-at.ts';
import type { ViolatingRun } from '../../run/target.ts';
import type { Narrator, System } from '../../system-interface/system.ts';
import { awaitedSlice } from './awaited.ts';
import { CutWatch } from './cut-watch.ts';
import { type Slice, sliceOf, type SliceOptions } from './slice.ts';
import { TraceIndex } from './trace-index.ts';

/**
 * The maximum number of events in a trace, which is more than runs of campaigns have. Earlier events are
 * dropped and counted.
 */
const MOST_EVENTS = 2_000_000;

export interface Explanation {
  readonly violation: Violation;
  readonly slice: Slice;
  /** All events of the run that have a visible effect. */
  readonly traced: readonly TracedEvent[];
  /** The number of events in the whole run. */
  readonly events: number;
  /** The number of first events that the trace has dropped. */
  readonly forgotten: number;
  /**
   * The state of each node at the violation. Empty unless it is a liveness violation, for which the states
   * are an important part of the explanation.
   */
  readonly states: readonly NodeStateText[];
}

/**
 * `isToldIn` takes all events and returns a predicate. The predicate decides whether an event can be
 * described.
 */
export function explain(
  { violation, testCase }: ViolatingRun,
  system: System,
  limit: number | undefined,
  isShownIn: (events: readonly TracedEvent[]) => (traced: TracedEvent) => boolean,
): Explanation {
  const trace = new Trace(system.narrate.changes(), MOST_EVENTS);
  const cuts = new CutWatch();
  const isAwaited = violation.awaitedSince !== undefined;
  const states = new StateAt(violation.event, testCase.plan.nodes, system.narrate);
  const { events } = run(testCase, system, [trace.watch, cuts.watch, ...(isAwaited ? [states.watch] : [])]);
  const traced = trace.events;
  const slice = sliceIn(traced, cuts, violation, system.narrate, { limit, isShown: isShownIn(traced) });
  return { violation, slice, traced, events, forgotten: trace.forgotten, states: isAwaited ? states.states() : [] };
}

/** Returns the slice of a violation from a run that has already been traced. */
export function sliceIn(
  traced: readonly TracedEvent[],
  cuts: CutWatch,
  violation: Violation,
  { background = [], answersNeed }: Pick<Narrator, 'background' | 'answersNeed'>,
  { limit, isShown }: Omit<SliceOptions, 'hints'>,
): Slice {
  const index = new TraceIndex(traced);
  return violation.awaitedSince === undefined
    ? sliceOf(violation, index, cuts, { limit, hints: { background, answersNeed }, isShown })
    : awaitedSlice(violation, index, { limit, isShown });
}
