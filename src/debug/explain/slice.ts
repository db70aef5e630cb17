/**
 * The causal slice of a violation: the events of a run that led to it, in the order of the run. The search
 * starts from the event of the violation and from the events that it contradicts. A limit keeps the events
 * that are nearest to the violation.
 */
import { at } from '../../base/assert.ts';
import type { Violation } from '../../facts/checker.ts';
import type { TracedEvent } from '../../kernel/trace.ts';
import { CauseSearch, type Hints, type FoundCause } from './cause-search.ts';
import type { CutWatch } from './cut-watch.ts';
import { lossesOf } from './losses.ts';
import { eventItem, type Item, standingItems } from './origins.ts';
import { pruned } from './prune.ts';
import { causesOf, onlySome, type ShownStep, withLosses } from './shown-steps.ts';
import { kindOf, type StepKind } from './step-kind.ts';
import { summarized } from './summary.ts';
import type { Loss, TraceIndex } from './trace-index.ts';

export interface SliceStep {
  /** The event, reduced to its relevant parts. */
  readonly traced: TracedEvent;
  /** The steps that caused this one, as ascending indexes in the slice. All of them are earlier steps. */
  readonly because: readonly number[];
  readonly kind: StepKind;
}

export interface Slice {
  /** In the order of the run. */
  readonly steps: readonly SliceStep[];
  /** The most important steps. Absent if a limit was given. */
  readonly summary?: readonly SliceStep[];
  /** The number of further steps that led to the violation but exceeded the limit. */
  readonly omitted: number;
}

export interface SliceOptions {
  /** The maximum number of steps. Undefined means a number that is still easy to read. */
  readonly limit: number | undefined;
  readonly hints: Hints;
  /**
   * Whether the event can be described. An event that cannot is left out, and its causes are attributed to
   * the events that it caused.
   */
  readonly isShown: (traced: TracedEvent) => boolean;
}

export function sliceOf(violation: Violation, index: TraceIndex, cuts: CutWatch, options: SliceOptions): Slice {
  const seeds = new Set([violation.event, ...(violation.involves ?? [])]);
  const search = new CauseSearch(index, options.hints);
  const found = search.run(seedsOf(violation, index, options.hints));
  const aboutClients = [...seeds].some((event) =>
    index.at(event)?.happenings.some(({ type }) => type === 'returned' || type === 'invoked'),
  );
  const steps = unfolded(
    found.filter((each) => isStep(each, aboutClients, options)),
    violation,
    search,
  );
  const kept = steps.filter(({ distance }, i) => isKept(i, distance, options.limit));
  const losses = [...missedBy(violation, index), ...lossesOf(kept, index)].slice(
    0,
    roomForLosses(kept.length, options.limit),
  );
  const shown = withLosses(kept, losses, index, cuts, search);
  const faults = new Set(losses.flatMap((loss) => cuts.cutOf(loss)?.action ?? []));
  const stepsOf = (some: readonly ShownStep[]): readonly SliceStep[] => {
    const because = reduced(causesOf(some));
    return some.map((each, i) => ({
      traced: each.cause === null ? each.traced : pruned(each.cause, seeds.has(each.traced.event), faults),
      because: at(because, i),
      kind: kindOf(each, seeds, options.hints),
    }));
  };
  const whole = { steps: stepsOf(shown), omitted: steps.length - kept.length };
  if (options.limit !== undefined) return whole;
  const chosen = summarized(causesOf(shown).map((causes, i) => ({ causes, kind: at(whole.steps, i).kind })));
  return {
    ...whole,
    summary: stepsOf(
      onlySome(
        shown.filter((_, i) => chosen.has(i)),
        search,
      ),
    ),
  };
}

/** The lost messages that the violation names. */
function missedBy({ missed = [] }: Violation, index: TraceIndex): readonly Loss[] {
  return index.losses.filter((loss) => missed.some(({ sentAt, to }) => sentAt === loss.sentAt && to === loss.node));
}

/**
 * Without a given limit, the nearest `ENOUGH` steps are always kept. Further steps are kept up to `MOST` if
 * their distance is at most `NEAR`.
 */
const ENOUGH = 12;
const MOST = 40;
const NEAR = 14;
const MOST_LOSSES = 4;

function isKept(rank: number, distance: number, limit: number | undefined): boolean {
  if (limit !== undefined) return rank < limit;
  return rank < ENOUGH || (rank < MOST && distance <= NEAR);
}

/** Each lost message may add a second step for its cause. */
function roomForLosses(steps: number, limit = MOST): number {
  return Math.min(MOST_LOSSES, Math.floor((limit - steps) / 2));
}

/**
 * Returns the items where the search starts: the event of the violation, the events that it contradicts, and
 * the state of its node if the node did not act in that event.
 */
function seedsOf(
  { event, node, involves = [] }: Violation,
  index: TraceIndex,
  { answersNeed }: Hints,
): readonly Item[] {
  const seeds = [event, ...involves].flatMap((each) => eventItem(each, index));
  const acted =
    index.at(event)?.happenings.some((happening) => 'node' in happening && happening.node === node) === true;
  if (node === null || acted) return seeds;
  return [...seeds, ...standingItems(node, answersNeed, index.endOf(event), index)];
}

/**
 * Whether the event has something to describe. Client requests count only if the violation is about clients,
 * because the node that receives a request describes it too.
 */
function isStep({ traced, items }: FoundCause, aboutClients: boolean, { isShown }: SliceOptions): boolean {
  return items.some((item) => {
    switch (item.type) {
      case 'change':
        return item.placed.change.text !== null || item.placed.change.isNotable === true;
      case 'crash':
        return true;
      case 'asked':
        return aboutClients;
      case 'event':
        return isShown(traced);
    }
  });
}

/** Omits steps in which a node only learns that its own earlier change is durable. */
function unfolded(steps: readonly FoundCause[], violation: Violation, search: CauseSearch): readonly FoundCause[] {
  const byEvent = new Map(steps.map((step) => [step.traced.event, step]));
  const events = new Set(byEvent.keys());
  return steps.filter((step) => {
    const { traced } = step;
    const [first] = traced.happenings;
    if (traced.event === violation.event || first?.type !== 'stepped' || first.event.type !== 'resumed') return true;
    const [reason, ...others] = search.reasonsOf(step, events);
    const before = reason === undefined ? undefined : byEvent.get(reason)?.traced.happenings[0];
    return others.length > 0 || before?.type !== 'stepped' || before.node !== first.node;
  });
}

/** Removes causes that are already implied, because another cause depends on them. */
function reduced(causes: readonly (readonly number[])[]): readonly (readonly number[])[] {
  const because: (readonly number[])[] = [];
  for (const each of causes) {
    const implied = new Set<number>();
    for (const cause of each) addCauses(cause, because, implied);
    because.push([...new Set(each)].filter((cause) => !implied.has(cause)).sort((a, b) => a - b));
  }
  return because;
}

function addCauses(position: number, because: readonly (readonly number[])[], all: Set<number>): void {
  for (const cause of because[position] ?? []) {
    if (all.has(cause)) continue;
    all.add(cause);
    addCauses(cause, because, all);
  }
}
