/** The order of the classes of violations. */
import type { CheckerClass, Violation } from './checker.ts';

/** In ascending order of severity. */
export const CLASSES: readonly CheckerClass[] = ['rule', 'outcome', 'client'];

/** Whether there is a violation of this class or a more severe one. */
export function reaches(violations: readonly Violation[], least: CheckerClass): boolean {
  return violations.some((violation) => CLASSES.indexOf(violation.class) >= CLASSES.indexOf(least));
}
