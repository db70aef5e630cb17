/**
 * Checks that everything a case names exists: nodes, the mutant, points, timers and messages. It also asks
 * the system to check the parts that only the system understands, and then the plan as a whole.
 * `case-schema.ts` has checked the shape before.
 */
import { driftPpm } from '../../kernel/faults/fields.ts';
import type { Fault, Plan } from '../../kernel/plan.ts';
import type { Json, Target, When } from '../../kernel/plan-parts.ts';
import { suggestion } from '../../system-interface/nearest.ts';
import { below, pathText } from '../../system-interface/parse.ts';
import type { Parsed, Problem, System } from '../../system-interface/system.ts';
import { findVariant, variantsOf } from '../../system-interface/variants.ts';
import { isNode, messageProblem, strangerProblem } from './case-messages.ts';
import { overrideProblems } from './case-overrides.ts';
import { LIMITS } from './case-schema.ts';
import type { Case } from './case-type.ts';
import { problemsOf } from './problems.ts';

const MOST_PROBLEMS = 20;

export function nameProblems(testCase: Case, system: System): readonly Problem[] {
  const { plan, choices } = testCase;
  const settings = system.parseSettings(plan.settings);
  const problems = [
    ...nodeProblems(plan, system),
    ...mutantProblems(plan, system),
    ...ofSystem(['plan', 'settings'], settings),
    ...workloadProblems(plan, system),
    ...journalProblems(plan, system),
    ...driftProblems(plan),
    ...plan.faults.flatMap((fault, i) => faultProblems(fault, plan, system, ['plan', 'faults', i])),
    ...reseedProblems(testCase),
  ];
  // The system checks the plan as a whole only if each part is valid.
  if (problems.length === 0 && settings.ok) problems.push(...(system.checkPlan?.(plan, settings.value) ?? []));
  const most = MOST_PROBLEMS - problems.length;
  return most <= 0 ? problems : [...problems, ...overrideProblems(choices.overrides, plan, system, most)];
}

/** Converts the problems of a part that the system has parsed into problems of the case. */
function ofSystem(path: readonly PropertyKey[], parsed: Parsed<unknown>): readonly Problem[] {
  return parsed.ok ? [] : below(path, parsed.problems);
}

function nodeProblems({ nodes }: Plan, { firstNode = 1 }: System): readonly Problem[] {
  const [first] = nodes;
  if (first === undefined) return [{ path: 'plan.nodes', problem: 'must name at least one node', value: nodes }];
  if (first < firstNode) return [{ path: 'plan.nodes[0]', problem: `must be at least ${firstNode}`, value: first }];
  const unordered = nodes.findIndex((node, i) => i > 0 && node <= (nodes[i - 1] ?? 0));
  if (unordered < 0) return [];
  const problem = 'must be greater than the node before it: list each node once, in ascending order';
  return [{ path: pathText(['plan', 'nodes', unordered]), problem, value: nodes[unordered] }];
}

function mutantProblems({ mutant }: Plan, system: System): readonly Problem[] {
  if (mutant === undefined || findVariant(system, mutant) !== undefined) return [];
  const known = variantsOf(system).map(({ id }) => id);
  return [
    {
      path: 'plan.mutant',
      problem: `names an unknown mutant of ${system.name}: ${suggestion(mutant, known)}`,
      value: mutant,
    },
  ];
}

function workloadProblems({ workload: { mix, operator } }: Plan, system: System): readonly Problem[] {
  const parsed = system.workload(mix);
  if (!parsed.ok || operator === undefined || parsed.value.operator !== undefined) {
    return ofSystem(['plan', 'workload', 'mix'], parsed);
  }
  return [
    {
      path: 'plan.workload.operator',
      problem: `must be left out, because ${system.name} has no operator`,
      value: operator,
    },
  ];
}

function journalProblems(plan: Plan, system: System): readonly Problem[] {
  const journals = Object.entries(plan.initial ?? {});
  const problems: Problem[] = [];
  let records = 0;
  for (const [node, journal] of journals) {
    const path = ['plan', 'initial', node];
    if (!isNode(node, plan.nodes)) problems.push(stranger(path, node, plan, undefined));
    if (!Array.isArray(journal)) {
      problems.push({ path: pathText(path), problem: 'must be a list of records', value: journal });
      continue;
    }
    records += journal.length;
    if (records > LIMITS.initialRecords) {
      const problem = `must have at most ${LIMITS.initialRecords} records in all, but has ${records} or more`;
      return [{ path: 'plan.initial', problem, value: undefined }];
    }
    if (problems.length >= MOST_PROBLEMS) continue;
    problems.push(...ofSystem(path, system.parseJournal(journal, plan.nodes)));
  }
  return problems;
}

function driftProblems(plan: Plan): readonly Problem[] {
  return Object.entries(plan.clocks.driftPpm).flatMap(([node, ppm]) => {
    const path = ['plan', 'clocks', 'driftPpm', node];
    if (!isNode(node, plan.nodes)) return [stranger(path, node, plan, ppm)];
    const parsed = driftPpm.safeParse(ppm);
    return parsed.success ? [] : parsed.error.issues.flatMap((issue) => problemsOf(issue, ppm, path));
  });
}

function faultProblems(fault: Fault, plan: Plan, system: System, path: readonly PropertyKey[]): readonly Problem[] {
  const problems: Problem[] = [];
  const known = (target: Target, at: readonly PropertyKey[]): void => {
    const where = [...path, ...at];
    if (target === 'subject' && 'at' in fault) {
      const problem = 'must be the number of a node, because only a triggered fault (`when`) has a subject';
      problems.push({ path: pathText(where), problem, value: target });
    }
    if (target !== 'subject' && !plan.nodes.includes(target)) problems.push(stranger(where, target, plan, target));
  };
  if ('node' in fault) known(fault.node, ['node']);
  if ('from' in fault) {
    known(fault.from, ['from']);
    known(fault.to, ['to']);
  }
  if ('groups' in fault) problems.push(...groupProblems(fault.groups, path, known));
  if ('message' in fault) {
    const [from = '', to = '', kind = ''] = fault.message.split(/[>/]/, 3);
    const problem = messageProblem(from, to, kind, plan.nodes, system);
    if (problem !== null) problems.push({ path: pathText([...path, 'message']), problem, value: fault.message });
  }
  if ('timer' in fault && !system.timers.includes(fault.timer)) {
    const problem = `names an unknown timer of ${system.name}: ${suggestion(fault.timer, system.timers)}`;
    problems.push({ path: pathText([...path, 'timer']), problem, value: fault.timer });
  }
  if ('command' in fault) {
    problems.push(...ofSystem([...path, 'command'], system.parseCommand(fault.command)));
    problems.push(...playedClientProblems(fault.client, plan, path));
    if (fault.operation !== undefined && fault.client === undefined) {
      const problem = 'needs the number of a client (`client`)';
      problems.push({ path: pathText([...path, 'operation']), problem, value: fault.operation });
    }
  }
  if ('when' in fault) {
    if (fault.when.node !== undefined) known(fault.when.node, ['when', 'node']);
    problems.push(...below([...path, 'when'], whenProblems(fault.when, system)));
  }
  return problems;
}

/** The client of a `request` fault must not have the number of a client of the workload. */
function playedClientProblems(
  client: number | undefined,
  { workload }: Plan,
  path: readonly PropertyKey[],
): readonly Problem[] {
  const taken = workload.clients + (workload.operator === undefined ? 0 : 1);
  if (client === undefined || client > taken) return [];
  const problem = `must be greater than ${taken}, because the clients of the workload have the numbers up to ${taken}`;
  return [{ path: pathText([...path, 'client']), problem, value: client }];
}

/** Only a write becomes durable. A trigger on the `durable` side of another effect would never fire. */
function whenProblems({ point, side }: When, system: System): readonly Problem[] {
  const points = Object.entries(system.points);
  const effect = points.find(([name]) => name === point)?.[1].effect;
  if (effect === undefined) {
    return [
      {
        path: 'point',
        problem: `names an unknown point of ${system.name}: ${suggestion(
          point,
          points.map(([name]) => name),
        )}`,
        value: point,
      },
    ];
  }
  if (side !== 'durable' || effect === 'persist') return [];
  const writes = points.filter(([, candidate]) => candidate.effect === 'persist').map(([name]) => name);
  const problem =
    `must be "before" or "after", because ${point} is a ${effect}. ` +
    `Only writes become durable: ${writes.join(', ')}`;
  return [{ path: 'side', problem, value: side }];
}

/** Checks that each node is in at most one group. */
function groupProblems(
  groups: readonly (readonly Target[])[],
  path: readonly PropertyKey[],
  known: (target: Target, at: readonly PropertyKey[]) => void,
): readonly Problem[] {
  const problems: Problem[] = [];
  const seen = new Set<Target>();
  groups.forEach((group, g) =>
    group.forEach((target, i) => {
      known(target, ['groups', g, i]);
      if (seen.has(target)) {
        const problem = 'must be in only one group';
        problems.push({ path: pathText([...path, 'groups', g, i]), problem, value: target });
      }
      seen.add(target);
    }),
  );
  return problems;
}

function reseedProblems({ choices }: Case): readonly Problem[] {
  const reseeds = choices.reseed ?? [];
  const unordered = reseeds.findIndex(({ atEvent }, i) => i > 0 && atEvent <= (reseeds[i - 1]?.atEvent ?? 0));
  if (unordered < 0) return [];
  const problem = 'must be greater than the one before it';
  return [{ path: pathText(['choices', 'reseed', unordered, 'atEvent']), problem, value: reseeds[unordered]?.atEvent }];
}

function stranger(path: readonly PropertyKey[], node: string | number, plan: Plan, value: Json | undefined): Problem {
  return { path: pathText(path), problem: strangerProblem(String(node), plan.nodes), value };
}
