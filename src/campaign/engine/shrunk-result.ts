/**
 * The result of shrinking as commands report it. The nodes of services do not count, because the user has not asked for
 * them.
 */
import { shrinkResult, type ShrinkResult } from '../../debug/shrink/shrink-result.ts';
import type { Case } from '../../run/cases/case-type.ts';
import type { System } from '../../system-interface/system.ts';

export function shrunkResult(...[found, shrinker, system]: Parameters<typeof shrinkResult>): ShrinkResult {
  const result = shrinkResult(found, shrinker, system);
  const { before, after, case: small } = result;
  if (before === null || after === null || small === null) return result;
  return {
    ...result,
    before: { ...before, nodes: before.nodes - serviceCount(found.testCase, system) },
    after: { ...after, nodes: after.nodes - serviceCount(small, system) },
  };
}

function serviceCount({ plan }: Case, system: System): number {
  const settings = system.parseSettings(plan.settings);
  return settings.ok ? (system.services?.(settings.value).length ?? 0) : 0;
}
