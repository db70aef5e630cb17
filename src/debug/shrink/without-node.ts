/**
 * Removes a node from a case, together with its faults and its decisions. The other nodes keep their numbers.
 */
import type { Fault } from '../../kernel/plan.ts';
import type { NodeId } from '../../protocol.ts';
import type { Case } from '../../run/cases/case-type.ts';
import type { System } from '../../system-interface/system.ts';

/** Returns null if the system cannot remove a node from its settings. */
export function withoutNode(testCase: Case, node: NodeId, system: System): Case | null {
  if (system.without === undefined) return null;
  const plan = system.without(testCase.plan, node);
  const { initial } = plan;
  const isOther = (name: string): boolean => name !== String(node);
  return {
    ...testCase,
    choices: { ...testCase.choices, overrides: filtered(testCase.choices.overrides, (id) => !speaksOf(id, node)) },
    plan: {
      ...plan,
      nodes: plan.nodes.filter((other) => other !== node),
      ...(initial === undefined ? {} : { initial: filtered(initial, isOther) }),
      clocks: { driftPpm: filtered(plan.clocks.driftPpm, isOther) },
      faults: plan.faults.flatMap((fault) => withoutTarget(fault, node)),
    },
  };
}

function filtered<T>(
  members: { readonly [name: string]: T },
  isKept: (name: string) => boolean,
): { readonly [name: string]: T } {
  return Object.fromEntries(Object.entries(members).filter(([name]) => isKept(name)));
}

/** Whether the name of a decision or of a message refers to the node. */
function speaksOf(name: string, node: NodeId): boolean {
  return new RegExp(`^(?:disk/|timer/|net/|)${node}[/>]|^(?:net/)?\\d+>${node}/`).test(name);
}

/** Returns the fault without the node, or nothing if the fault affects only this node. */
function withoutTarget(fault: Fault, node: NodeId): readonly Fault[] {
  if ('when' in fault && fault.when.node === node) return [];
  if ('groups' in fault) {
    const groups = fault.groups.map((group) => group.filter((target) => target !== node));
    return [{ ...fault, groups: groups.filter((group) => group.length > 0) }];
  }
  if ('from' in fault) return fault.from === node || fault.to === node ? [] : [fault];
  if ('message' in fault) return speaksOf(fault.message, node) ? [] : [fault];
  return 'node' in fault && fault.node === node ? [] : [fault];
}
