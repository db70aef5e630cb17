/**
 * Renumbers the nodes of a case. The new numbers must keep the order of the nodes, because it determines the
 * order of timeouts in the `calm` fallback.
 */
import type { Fault } from '../../kernel/plan.ts';
import type { NodeId } from '../../protocol.ts';
import type { Case } from '../../run/cases/case-type.ts';
import { retarget } from '../../run/plans/fault-targets.ts';
import type { System } from '../../system-interface/system.ts';

export type NewName = (node: NodeId) => NodeId;

/** Returns null if the system cannot tell which of its numbers are nodes. */
export function renamed(testCase: Case, newName: NewName, system: System): Case | null {
  if (system.renamed === undefined) return null;
  const plan = system.renamed(testCase.plan, newName);
  const byNode = <T>(members: { readonly [node: string]: T }): { readonly [node: string]: T } =>
    Object.fromEntries(Object.entries(members).map(([node, member]) => [newName(Number(node)), member]));
  return {
    ...testCase,
    plan: {
      ...plan,
      nodes: plan.nodes.map(newName),
      ...(plan.initial === undefined ? {} : { initial: byNode(plan.initial) }),
      clocks: { driftPpm: byNode(plan.clocks.driftPpm) },
      faults: plan.faults.map((fault) => renamedFault(fault, newName)),
    },
    choices: {
      ...testCase.choices,
      overrides: Object.fromEntries(
        Object.entries(testCase.choices.overrides).map(([decision, value]) => [
          renamedDecision(decision, newName),
          value,
        ]),
      ),
    },
  };
}

function renamedFault(fault: Fault, newName: NewName): Fault {
  if ('message' in fault) return { ...fault, message: renamedLink(fault.message, newName) };
  const struck = retarget(fault, (target) => (target === 'subject' ? target : newName(target)));
  return 'at' in struck || struck.when.node === undefined
    ? struck
    : { ...struck, when: { ...struck.when, node: newName(struck.when.node) } };
}

function renamedDecision(decision: string, newName: NewName): string {
  const [subject = '', ...rest] = decision.split('/');
  const [who = '', ...which] = rest;
  if (subject === 'net') return ['net', renamedLink(who, newName), ...which].join('/');
  return subject === 'client' ? decision : [subject, newName(Number(who)), ...which].join('/');
}

/** Renumbers a link such as `1>2`, and keeps everything after it. */
function renamedLink(link: string, newName: NewName): string {
  return link.replace(
    /^(\d+)>(\d+)/,
    (_whole, from: string, to: string) => `${newName(Number(from))}>${newName(Number(to))}`,
  );
}
