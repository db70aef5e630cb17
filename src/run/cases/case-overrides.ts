/**
 * Checks that the overrides of a Case have the names of decisions, and values that fit. Names that no decision can have
 * would otherwise be ignored silently.
 */
import type { NameParts } from '../../kernel/decisions/decision.ts';
import { exampleNames, readName } from '../../kernel/decisions/decisions.ts';
import type { Plan } from '../../kernel/plan.ts';
import type { Json } from '../../kernel/plan-parts.ts';
import { suggestion } from '../../system-interface/nearest.ts';
import { pathText } from '../../system-interface/parse.ts';
import type { Problem, System } from '../../system-interface/system.ts';
import { isNode, messageProblem, strangerProblem } from './case-messages.ts';
import { LIMITS } from './case-schema.ts';

/** The first `most` problems. */
export function overrideProblems(
  table: { readonly [decision: string]: Json },
  plan: Plan,
  system: System,
  most: number,
): readonly Problem[] {
  const entries = Object.entries(table);
  if (entries.length > LIMITS.overrides) {
    const problem = `must have at most ${LIMITS.overrides} entries, but has ${entries.length}`;
    return [{ path: 'choices.overrides', problem, value: undefined }];
  }
  const problems: Problem[] = [];
  for (const [id, value] of entries) {
    if (problems.length >= most) break;
    const problem = problemOf(id, value, plan, system);
    if (problem !== null) problems.push({ path: pathText(['choices', 'overrides', id]), problem, value });
  }
  return problems;
}

function problemOf(id: string, value: Json, plan: Plan, system: System): string | null {
  const read = readName(id);
  if (read === null) {
    return `is not the name of a decision. Examples: ${exampleNames(system.messages, system.timers).join(', ')}`;
  }
  const {
    named: { range },
    parts,
  } = read;
  const problem = nameProblem(parts, plan, system);
  if (problem !== null) return problem;
  if (range !== null) return range.safeParse(value).error?.issues[0]?.message ?? null;
  return operationProblem(value, system, Number(parts['client']) > plan.workload.clients ? 'operator' : 'client');
}

/** Whether what a decision's name speaks of is there. */
function nameProblem(
  { from, to, message, node, timer, client }: NameParts,
  { nodes, workload }: Plan,
  system: System,
): string | null {
  if (from !== undefined && to !== undefined && message !== undefined) {
    return messageProblem(from, to, message, nodes, system);
  }
  const clients = workload.clients + (workload.operator === undefined ? 0 : 1);
  if (client !== undefined && Number(client) > clients) {
    const existing = clients === 0 ? 'no clients' : `only clients up to ${clients}`;
    return `names client ${client}, but this case has ${existing}`;
  }
  if (node !== undefined && !isNode(node, nodes)) return strangerProblem(node, nodes);
  if (timer === undefined || system.timers.includes(timer)) return null;
  return `names an unknown timer of ${system.name}: ${suggestion(timer, system.timers)}`;
}

function operationProblem(value: Json, system: System, by: 'client' | 'operator'): string | null {
  if (value === null) return null;
  const parsed = system.parseOperation?.(value, by) ?? system.parseCommand(value);
  return parsed.ok
    ? null
    : `must be an operation of ${by === 'client' ? 'a client' : 'the operator'}, or null: ` +
        parsed.problems.map(({ problem }) => problem).join('; ');
}
