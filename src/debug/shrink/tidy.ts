/**
 * Makes a small case easier to read: round times, faults without an end, simple commands, and nodes and
 * clients that are numbered from 1. This does not make the case smaller. Every step must still show the
 * violation.
 */
import type { Fault } from '../../kernel/plan.ts';
import type { Json } from '../../kernel/plan-parts.ts';
import type { Micros, NodeId } from '../../protocol.ts';
import type { Case } from '../../run/cases/case-type.ts';
import type { System } from '../../system-interface/system.ts';
import { type Conversation, type FailingCase, tryEach } from './conversation.ts';
import { withPlan } from './lenses.ts';
import { renamed } from './renamed.ts';

/** The coarsest first. */
const GRIDS_US: readonly Micros[] = [50_000, 10_000, 1_000, 100];

export function* tidy(from: FailingCase, system: System): Conversation {
  let failing = from;
  failing = yield* eachFault('lasting faults', failing, (fault) => [lasting(fault)]);
  failing = yield* eachFault('commands', failing, (fault) => plainer(fault, system));
  failing = yield* firstOf(
    'times',
    failing,
    GRIDS_US.map((gridUs) => onGrid(failing.testCase, gridUs)),
  );
  for (const gridUs of GRIDS_US) failing = yield* eachFault('times', failing, (fault) => [rounded(fault, gridUs)]);
  return yield* firstOf('names', failing, counted(failing.testCase, system));
}

function* firstOf(pass: string, failing: FailingCase, cases: readonly Case[]): Conversation {
  const taken = yield* tryEach(pass, cases);
  return taken?.failing ?? failing;
}

/**
 * Tries to replace each fault, one after the other, with one of its alternatives. The order of the faults
 * does not change.
 */
function* eachFault(pass: string, from: FailingCase, ways: (fault: Fault) => readonly Fault[]): Conversation {
  let failing = from;
  for (let i = 0; i < failing.testCase.plan.faults.length; i++) {
    const { testCase } = failing;
    const fault = testCase.plan.faults[i];
    if (fault === undefined) break;
    const other = ways(fault).filter((way) => JSON.stringify(way) !== JSON.stringify(fault));
    const cases = other
      .map((way) => withFault(testCase, i, way))
      .filter((candidate) => isInOrder(candidate.plan.faults));
    failing = yield* firstOf(pass, failing, cases);
  }
  return failing;
}

function withFault(testCase: Case, index: number, fault: Fault): Case {
  return withPlan(testCase, (plan) => ({ ...plan, faults: plan.faults.with(index, fault) }));
}

function isInOrder(faults: readonly Fault[]): boolean {
  const times = faults.flatMap((fault) => ('at' in fault ? [fault.at] : []));
  return times.every((time, i) => i === 0 || time >= (times[i - 1] ?? 0));
}

/** Removes the end of a crash or partition, so that it lasts until the end of the run. */
function lasting(fault: Fault): Fault {
  if (fault.type === 'crash') {
    const { downUs: _downUs, ...crash } = fault;
    return crash;
  }
  if (fault.type !== 'cut' && fault.type !== 'isolate' && fault.type !== 'partition') return fault;
  const { forUs: _forUs, ...cut } = fault;
  return cut;
}

function plainer(fault: Fault, system: System): readonly Fault[] {
  if (fault.type !== 'request' || system.simplerCommands === undefined) return [];
  return system.simplerCommands(fault.command).map((command: Json) => ({ ...fault, command }));
}

function onGrid(testCase: Case, gridUs: Micros): Case {
  return withPlan(testCase, (plan) => ({ ...plan, faults: plan.faults.map((fault) => rounded(fault, gridUs)) }));
}

function rounded(fault: Fault, gridUs: Micros): Fault {
  const round = (us: Micros): Micros => Math.ceil(us / gridUs) * gridUs;
  const spans = {
    ...('forUs' in fault ? { forUs: round(fault.forUs) } : {}),
    ...('downUs' in fault ? { downUs: round(fault.downUs) } : {}),
  };
  return 'at' in fault ? { ...fault, ...spans, at: round(fault.at) } : { ...fault, ...spans };
}

/**
 * Renumbers nodes and clients as 1, 2, 3 and so on, in their order. A system can have another first node. Nodes are
 * renumbered only if the system supports it.
 */
export function counted(testCase: Case, system: System): readonly Case[] {
  const { nodes } = testCase.plan;
  const clients = withCountedClients(testCase);
  const newName = (node: NodeId): NodeId => nodes.indexOf(node) + (system.firstNode ?? 1);
  const both = renamed(clients, newName, system);
  const ways = both === null ? [clients] : [both, clients];
  return ways.filter((other) => JSON.stringify(other) !== JSON.stringify(testCase));
}

function withCountedClients(testCase: Case): Case {
  const { clients, operator } = testCase.plan.workload;
  const first = clients + (operator === undefined ? 1 : 2);
  const played = testCase.plan.faults.flatMap((fault) =>
    fault.type === 'request' && fault.client !== undefined ? [fault.client] : [],
  );
  const known = [...new Set(played)].sort((one, other) => one - other);
  return withPlan(testCase, (plan) => ({
    ...plan,
    faults: plan.faults.map((fault) =>
      fault.type !== 'request' || fault.client === undefined
        ? fault
        : { ...fault, client: first + known.indexOf(fault.client) },
    ),
  }));
}
