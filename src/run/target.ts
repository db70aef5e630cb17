/** Selects the violation of a run that a command works on: the one to shrink, to explain or to bisect. */
import type { Violation } from '../facts/checker.ts';
import { reaches } from '../facts/severity.ts';
import type { System } from '../system-interface/system.ts';
import type { Case, StopAt } from './cases/case-type.ts';
import { type Outcome, run } from './run.ts';

/** Identifies a bug. Two violations with equal targets are the same bug, even in different runs. */
export type Target = Pick<Violation, 'signature'>;

export interface ViolatingRun {
  readonly violation: Violation;
  /** The case as it was given, except that its run ends at this violation. */
  readonly testCase: Case;
  readonly outcome: Outcome;
}

/**
 * Runs a case until the requested violation: the first one of `checker`. Without `checker`, it is the first
 * violation of class `outcome` or a more severe one, or the first of any class if there is none. Returns null
 * if there is no such violation.
 */
export function findTarget(testCase: Case, system: System, checker?: string): ViolatingRun | null {
  const wanted = (violation: Violation): boolean => checker === undefined || violation.checker === checker;
  for (const stopAt of checker === undefined ? DAMAGE_FIRST : STOPS) {
    const aimed = { ...testCase, stopAt };
    const outcome = run(aimed, system);
    const found = checker === undefined ? meant(outcome.violations, 'outcome') : outcome.violations.find(wanted);
    if (found !== undefined) {
      return { violation: found, testCase: checker === undefined ? { ...aimed, stopAt: found.class } : aimed, outcome };
    }
    if (outcome.violations.length === 0) return null;
  }
  return null;
}

/** Ordered from the shortest run to the longest. */
const STOPS: readonly StopAt[] = ['rule', 'outcome', 'client', 'end'];
const DAMAGE_FIRST: readonly StopAt[] = ['outcome'];

/**
 * Returns the first violation of class `stopAt` or a more severe one. If there is none, returns the first
 * violation of any class.
 */
export function meant(violations: readonly Violation[], stopAt: StopAt): Violation | undefined {
  const least = stopAt === 'end' ? 'outcome' : stopAt;
  return violations.find((violation) => reaches([violation], least)) ?? violations[0];
}
