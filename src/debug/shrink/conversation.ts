/**
 * The protocol between the shrinker and its caller. The shrinker proposes cases, the most simplified first,
 * and the caller answers which of them is the first that shows the violation. The caller can run many
 * proposed cases in parallel, because the answer and the result do not depend on it.
 */
import type { Micros } from '../../protocol.ts';
import type { Case } from '../../run/cases/case-type.ts';

/** A list of proposed cases. The first one that shows the violation is used. */
export interface Proposal {
  /** A short name of what is tried. */
  readonly pass: string;
  readonly count: number;
  /**
   * Creates a proposed case on demand, because there may be many large ones. Returns null if there is no
   * valid case with this index.
   */
  readonly make: (index: number) => Case | null;
}

/** The first of the proposed cases that shows the violation. */
export interface Shown {
  readonly index: number;
  /** The time and the event of the violation. */
  readonly timeUs: Micros;
  readonly event: number;
}

export type Conversation<Result = FailingCase> = Generator<Proposal, Result, Shown | null>;

/** A case that shows the violation, at the given time and event. */
export interface FailingCase {
  readonly testCase: Case;
  readonly timeUs: Micros;
  readonly event: number;
}

export interface Taken {
  readonly failing: FailingCase;
  readonly index: number;
}

/**
 * Proposes cases. Returns the first that shows the violation, without everything after the violation. Returns
 * null if none shows it.
 */
export function* tryAny(pass: string, count: number, make: Proposal['make']): Conversation<Taken | null> {
  if (count === 0) return null;
  const shown = yield { pass, count, make };
  const testCase = shown === null ? null : make(shown.index);
  if (shown === null || testCase === null) return null;
  return { failing: cutBehind({ testCase, timeUs: shown.timeUs, event: shown.event }), index: shown.index };
}

/** Proposes existing cases in the same way. */
export function* tryEach(pass: string, cases: readonly Case[]): Conversation<Taken | null> {
  return yield* tryAny(pass, cases.length, (index) => cases[index] ?? null);
}

/**
 * Removes all faults after the violation, and ends the chaos phase with it. A violation in the calm phase
 * needs the whole duration of both phases, so its case is not changed.
 */
export function cutBehind({ testCase, timeUs, event }: FailingCase): FailingCase {
  const { plan } = testCase;
  if (timeUs > plan.phases.chaosUs) return { testCase, timeUs, event };
  const faults = plan.faults.filter((fault) => !('at' in fault) || fault.at <= timeUs);
  return {
    testCase: { ...testCase, plan: { ...plan, faults, phases: { chaosUs: timeUs, calmUs: 0 } } },
    timeUs,
    event,
  };
}
