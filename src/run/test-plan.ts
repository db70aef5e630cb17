/**
 * A plan in a test: either drawn by a swarm, or with fixed choices as the shrinker returns it. It can be run
 * without changes. Compared with a case, only the limits of the run are missing.
 */
import { assert, AssertionError } from '../base/assert.ts';
import type { Plan } from '../kernel/plan.ts';
import { suggestion } from '../system-interface/nearest.ts';
import type { System } from '../system-interface/system.ts';
import { findVariant, variantsOf } from '../system-interface/variants.ts';
import { findSystem, systems } from '../systems/registry.ts';
import { parseCase } from './cases/case.ts';
import type { Case, ChoiceTable, StopAt } from './cases/case-type.ts';
import type { ParsedCase } from './cases/check-case.ts';
import { caseOf, UNDECIDED } from './plans/swarm.ts';
import { type Outcome, run } from './run.ts';

export interface TestPlan extends Plan {
  /** Absent if every decision is drawn from the seed of the plan. */
  readonly choices?: ChoiceTable;
}

export interface RunOptions {
  /** Default: the registered system that the plan names. */
  readonly system?: System;
  /** Replaces the mutant of the plan. `none` means the system without a mutant. */
  readonly mutant?: string;
  /** The run ends at the first violation of this class or a more severe one. Default: `outcome`. */
  readonly stopAt?: StopAt;
}

export interface PlanOutcome extends Outcome {
  /** Whether the verdict is `passed`: the run was completed, and no checker found a violation. */
  readonly ok: boolean;
}

/** The default of `stopAt` in tests. */
export const TEST_STOP_AT: StopAt = 'outcome';

/** Runs a plan from `plan()`. Throws if the plan names an unknown system or mutant. */
export function runPlan(plan: TestPlan, options: RunOptions = {}): PlanOutcome {
  const outcome = run(broken(planCase(plan, options.stopAt), options), systemOf(plan, options.system));
  return { ...outcome, ok: outcome.verdict === 'passed' };
}

/** Returns the case of a plan. `formatCase` writes it, and `whitewater replay` reads it. */
export function planCase({ choices, ...plan }: TestPlan, stopAt: StopAt = TEST_STOP_AT): Case {
  const testCase = caseOf(plan, stopAt);
  return choices === undefined ? testCase : { ...testCase, choices };
}

/** Returns the plan and the choices of a case, without the limits of the run. */
export function planOf({ plan, choices }: Case): TestPlan {
  const { fallback, overrides, reseed } = choices;
  const isDrawn = fallback === 'seeded' && reseed === undefined && Object.keys(overrides).length === 0;
  return isDrawn ? plan : { ...plan, choices };
}

/**
 * Parses a plan, or a case from a file after `JSON.parse`. `options.stopAt` replaces the `stopAt` of a case.
 */
export function parseSubject(value: unknown, options: RunOptions): ParsedCase {
  const parsed = parseCase(asCase(value), options.system === undefined ? systems() : [options.system]);
  if (!parsed.ok) return parsed;
  const { testCase, system } = parsed;
  const stopAt = options.stopAt ?? testCase.stopAt;
  return { ok: true, testCase: broken({ ...testCase, stopAt }, { ...options, system }), system };
}

/** Converts a value that looks like a plan into a case. */
function asCase(value: unknown): unknown {
  if (typeof value !== 'object' || value === null || 'plan' in value || !('nodes' in value)) return value;
  const { choices, ...plan }: { readonly nodes: unknown; readonly choices?: unknown } = value;
  return { ...UNDECIDED, stopAt: TEST_STOP_AT, plan, ...(choices === undefined ? {} : { choices }) };
}

/** Returns the case with the requested mutant. */
function broken(testCase: Case, { system, mutant }: RunOptions): Case {
  const { mutant: recorded, ...plan } = testCase.plan;
  const id = mutant === undefined ? recorded : mutant === 'none' ? undefined : mutant;
  if (id === undefined) return { ...testCase, plan };
  checkMutant(systemOf(plan, system), id);
  return { ...testCase, plan: { ...plan, mutant: id } };
}

export function checkMutant(system: System, id: string): void {
  if (findVariant(system, id) !== undefined) return;
  const known = variantsOf(system).map((variant) => variant.id);
  throw new AssertionError(`${system.name} has no mutant`, [id, suggestion(id, known)]);
}

function systemOf(plan: Pick<Plan, 'system'>, given: System | undefined): System {
  const system = given ?? findSystem(plan.system);
  assert(system !== undefined, 'no system of this name is registered; give your own (`{ system }`)', plan.system);
  assert(
    system.name === plan.system,
    'the Plan is one of another system: its own, the one given',
    plan.system,
    system.name,
  );
  return system;
}
