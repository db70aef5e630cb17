/**
 * The same fault on other nodes.
 */
import type { Fault } from '../../kernel/plan.ts';
import type { Target } from '../../kernel/plan-parts.ts';

/** Replaces each node that the fault affects. The node of its trigger stays. */
export function retarget(fault: Fault, other: (target: Target) => Target): Fault {
  if ('groups' in fault) return { ...fault, groups: fault.groups.map((side) => side.map(other)) };
  if ('from' in fault) return { ...fault, from: other(fault.from), to: other(fault.to) };
  return 'node' in fault ? { ...fault, node: other(fault.node) } : fault;
}
