/**
 * Selects the violation by which a campaign reports and counts a run, given the signatures of known bugs.
 * Several checkers can find the same failure, each with its own signature. For example, the client checkers
 * and the checker that compares log positions both report a stale read.
 */
import type { Violation } from '../../facts/checker.ts';
import { reaches } from '../../facts/severity.ts';
import type { StopAt } from '../../run/cases/case-type.ts';
import { meant } from '../../run/target.ts';

/**
 * Returns the first new violation. If there is none, returns a known one, or undefined if there was no
 * violation. `stopAt` is the class of violation that ends a run.
 */
export function reportedViolation(
  violations: readonly Violation[],
  known: ReadonlySet<string>,
  stopAt: StopAt,
): Violation | undefined {
  const select = (candidates: readonly Violation[]): Violation | undefined =>
    stopAt === 'end' ? candidates[0] : meant(candidates, stopAt);
  const first = select(violations);
  if (first === undefined || known.size === 0) return first;
  // A known failure ended the run. The other violations led to it, or are what clients observed of it. This
  // does not hold for a broken rule, after which another violation may be new.
  if (known.has(first.signature) && first.class !== 'rule' && stopAt !== 'end' && reaches([first], stopAt)) {
    return first;
  }
  const ofKnown = violations.filter(({ signature }) => known.has(signature));
  const others = violations.filter((each) => !ofKnown.some((other) => other === each || isSameFailure(other, each)));
  return select(others) ?? select(ofKnown) ?? first;
}

/**
 * Whether one of the violations is what clients observed of the other one: both occurred at the same event,
 * or one involves the event of the other.
 */
function isSameFailure(one: Violation, other: Violation): boolean {
  if (one.class === 'rule' || other.class === 'rule' || (one.class !== 'client' && other.class !== 'client')) {
    return false;
  }
  return (
    one.event === other.event ||
    one.involves?.includes(other.event) === true ||
    other.involves?.includes(one.event) === true
  );
}
