/**
 * The lists in a case that can be shortened: its faults, its decisions, its nodes, and the features of its
 * world and its system.
 */
import type { Fault, Plan } from '../../kernel/plan.ts';
import type { Json } from '../../kernel/plan-parts.ts';
import type { NodeId } from '../../protocol.ts';
import { nameProblems } from '../../run/cases/case-names.ts';
import type { Case } from '../../run/cases/case-type.ts';
import type { Simplification, System } from '../../system-interface/system.ts';
import { worldSimplifications } from './calmer.ts';
import type { Lens } from './reduce.ts';
import { withoutNode } from './without-node.ts';

export function withPlan(testCase: Case, change: (plan: Plan) => Plan): Case {
  return { ...testCase, plan: change(testCase.plan) };
}

export const faults: Lens<Fault> = {
  pass: 'faults',
  items: ({ plan }) => plan.faults,
  keep: (testCase, kept) => withPlan(testCase, (plan) => ({ ...plan, faults: kept })),
};

/** The overrides, each with its name. */
export const decisions: Lens<readonly [string, Json]> = {
  pass: 'decisions',
  items: ({ choices }) => Object.entries(choices.overrides),
  keep: (testCase, kept) => ({ ...testCase, choices: { ...testCase.choices, overrides: Object.fromEntries(kept) } }),
};

export function nodes(system: System): Lens<NodeId> {
  return {
    pass: 'nodes',
    items: ({ plan }) => plan.nodes,
    keep(testCase, kept) {
      let smaller: Case | null = testCase;
      for (const node of testCase.plan.nodes) {
        if (smaller !== null && !kept.includes(node)) smaller = withoutNode(smaller, node, system);
      }
      return smaller !== null && isSound(smaller, system) ? smaller : null;
    },
  };
}

/** The simplifications that would still change the plan. */
export function complications(system: System): Lens<Simplification> {
  const all = [...worldSimplifications, ...(system.simplifications ?? [])];
  return {
    pass: 'features',
    items: ({ plan }) => all.filter((simple) => !isEqual(simple.apply(plan), plan)),
    keep(testCase, kept) {
      const gone = this.items(testCase).filter(({ name }) => !kept.some((other) => other.name === name));
      const calmer = withPlan(testCase, (plan) => gone.reduce((simpler, step) => step.apply(simpler), plan));
      return isSound(calmer, system) ? calmer : null;
    },
  };
}

/** A changed case may be invalid, for example if no voter is left. */
function isSound(testCase: Case, system: System): boolean {
  return nameProblems(testCase, system).length === 0;
}

/**
 * Plans are plain JSON, and changes keep the order of members. Simplifications never change faults, so these
 * are not compared.
 */
function isEqual(one: Plan, other: Plan): boolean {
  return JSON.stringify({ ...one, faults: [] }) === JSON.stringify({ ...other, faults: [] });
}
