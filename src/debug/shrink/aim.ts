/**
 * Decides whether a proposed case is acceptable: it must show the violation, and the system without the
 * mutant must pass it. This rejects cases in which no implementation can work, such as a cluster without a
 * voter.
 */
import type { Case } from '../../run/cases/case-type.ts';
import { run } from '../../run/run.ts';
import type { Target } from '../../run/target.ts';
import type { System } from '../../system-interface/system.ts';
import type { Shown } from './conversation.ts';

export interface Aim {
  readonly target: Target;
  /**
   * Whether the original case has a mutant, and the system without this mutant passes the case. The system
   * without the mutant must then pass every proposed case too.
   */
  readonly sparesTheUnbroken: boolean;
}

export function aimAt(testCase: Case, target: Target, system: System): Aim {
  return {
    target,
    sparesTheUnbroken: testCase.plan.mutant !== undefined && causesNoDamage(unbroken(testCase), system),
  };
}

/**
 * Returns when the violation occurred. Returns null if the case does not show it, or if the system without
 * the mutant also fails.
 */
export function violationIn(
  testCase: Case,
  system: System,
  { target, sparesTheUnbroken }: Aim,
): Omit<Shown, 'index'> | null {
  const { violations } = run(testCase, system);
  const found = violations.find(({ signature }) => signature === target.signature);
  if (found === undefined) return null;
  if (sparesTheUnbroken && !causesNoDamage(unbroken(testCase), system)) return null;
  return { timeUs: found.timeUs, event: found.event };
}

function causesNoDamage(testCase: Case, system: System): boolean {
  const { violations, unknown } = run(testCase, system);
  return violations.length === 0 && unknown === null;
}

function unbroken({ plan: { mutant: _mutant, ...plan }, ...rest }: Case): Case {
  return { ...rest, plan };
}
