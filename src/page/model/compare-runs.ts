/**
 * Compares a modified continuation of a run with the original. Violations before the modification are not
 * compared, because both runs have them in common.
 */
import type { Violation } from '../../facts/checker.ts';
import type { RunView } from '../../report/recording/run-view.ts';

/** Says in a sentence whether and how the run still fails. `event` is the last one that both runs share. */
export function comparedWith(view: RunView, parent: RunView, event: number): string {
  const before = severestViolation(parent.violations);
  const after = view.violations.filter((violation) => violation.event > event);
  const found = severestViolation(after);
  const last = `event ${event}`;
  if (before !== null && before.event <= event) {
    const when = before.event === event ? `at ${last}` : `before ${last}`;
    return (
      `The violation of ${before.checker} had already happened ` +
      `${when}.${found === null ? '' : ` After it, ${found.checker} reports a violation too.`}`
    );
  }
  if (found === null && view.outcome.verdict === 'unknown') {
    return `This run has no verdict: ${view.outcome.unknown ?? ''}.`;
  }
  if (before === null) return found === null ? 'This run passes too.' : `This run fails: ${found.checker}.`;
  if (after.some(({ signature }) => signature === before.signature)) {
    return `This run fails in the same way: ${before.checker}.`;
  }
  if (found === null) return `This run passes: ${before.checker} reports nothing.`;
  const isKnown = parent.violations.some(({ signature }) => signature === found.signature);
  return isKnown
    ? `This run still violates ${found.checker}, but not ${before.checker}.`
    : `This run fails in another way: ${found.checker}.`;
}

/** Returns the first violation of the class `outcome` or `client`, or else the first of class `rule`. */
export function severestViolation(violations: readonly Violation[]): Violation | null {
  return violations.find(({ class: graveness }) => graveness !== 'rule') ?? violations[0] ?? null;
}
