/** Records the expected result of a run in its case. */
import type { Outcome } from '../run.ts';
import type { Case } from './case-type.ts';

/**
 * Returns the case with the result of its run, so that a later replay can compare. A run with the verdict
 * `unknown` has no result to expect.
 */
export function expecting(recorded: Case, { verdict, violations: [first], digest }: Outcome): Case {
  if (verdict === 'unknown') return recorded;
  const { checker, signature } = first ?? { checker: null, signature: null };
  return { ...recorded, expect: { digest, checker, signature } };
}
