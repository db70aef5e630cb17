/**
 * Values that a user has fixed for every run (`campaign --set`). Inserts them into a drawn plan, and adapts
 * the drawn values that depend on them.
 */
import { MAX_US } from '../../kernel/faults/fields.ts';
import type { Fault, Plan } from '../../kernel/plan.ts';
import type { Json, Latency, Ppm, WorkloadSettings } from '../../kernel/plan-parts.ts';
import type { Micros, NodeId } from '../../protocol.ts';
import { memberAt } from '../../system-interface/parse.ts';
import type { FixedValues, WorldPace } from '../../system-interface/system.ts';

/**
 * Returns the drawn pace of the world, adapted to fixed latencies. Settings and faults are then drawn to suit
 * this pace.
 */
export function paceWith({ oneWayUs, syncUs }: WorldPace, fixed: FixedValues): WorldPace {
  return {
    oneWayUs: medianWithin(oneWayUs, memberAt(fixed, ['network', 'latency'])),
    syncUs: medianWithin(syncUs, memberAt(fixed, ['disk', 'sync'])),
  };
}

/** Returns the drawn settings, with the fixed ones replaced. */
export function withSettings(drawn: Json, { settings }: FixedValues): Json {
  return settings === undefined ? drawn : merge(drawn, settings);
}

function medianWithin(drawnUs: Micros, latency: unknown): Micros {
  const fixed = (name: string): number | undefined => numberAt(latency, [name]);
  return fixed('medianUs') ?? Math.max(fixed('minUs') ?? 0, Math.min(fixed('maxUs') ?? Infinity, drawnUs));
}

/** Returns the number that is fixed at this path, or undefined if there is none. */
export function numberAt(fixed: unknown, path: readonly string[]): number | undefined {
  const value = memberAt(fixed, path);
  return typeof value === 'number' ? value : undefined;
}

/**
 * Returns the plan with the fixed values, except for the settings, which it already contains. The caller must
 * check the result, because the values may not fit. `reactionUs` is the time that the system takes to react.
 */
export function planWith(plan: Plan, { settings: _, ...fixed }: FixedValues, reactionUs: Micros): unknown {
  const { workload } = plan;
  const isOperated = memberAt(fixed, ['workload', 'operator']) !== undefined;
  const usual = {
    pace: { minUs: Math.floor(reactionUs / 2), medianUs: reactionUs, tailPpm: 0, maxUs: 2 * reactionUs },
  };
  // If there are more clients than were drawn, each waits longer, so that the total rate of requests stays
  // the same.
  const times = Math.max(1, (numberAt(fixed, ['workload', 'clients']) ?? 0) / Math.max(1, workload.clients));
  const suited: WorkloadSettings = {
    ...workload,
    pace: times === 1 ? workload.pace : slower(workload.pace, times),
    ...(isOperated ? { operator: workload.operator ?? usual } : {}),
  };
  const base = { ...plan, workload: suited, phases: { ...plan.phases, calmUs: calmFor(plan, fixed, reactionUs) } };
  const merged = Object.keys(fixed).length === 0 ? base : merge(base, fixed);
  return memberAt(merged, ['workload', 'operator']) === null ? withoutOperator(merged) : merged;
}

/** The time that a system has to recover is enough for clients that wait this many of its reaction times. */
const USUAL_WAIT = 5;

/** If clients wait much longer than was drawn, their last requests need more time. */
function calmFor({ workload, phases: { calmUs } }: Plan, fixed: FixedValues, reactionUs: Micros): Micros {
  const fixedUs = Math.max(...['timeoutUs', 'backoffUs'].map((name) => numberAt(fixed, ['workload', name]) ?? 0));
  const drawnUs = Math.max(workload.timeoutUs, workload.backoffUs, USUAL_WAIT * reactionUs);
  return fixedUs <= drawnUs ? calmUs : Math.min(MAX_US, Math.ceil((calmUs * fixedUs) / drawnUs));
}

function slower({ minUs, medianUs, tailPpm, maxUs }: Latency, times: number): Latency {
  const longer = (us: Micros): Micros => Math.ceil(us * times);
  return { minUs: longer(minUs), medianUs: longer(medianUs), tailPpm, maxUs: longer(maxUs) };
}

/**
 * Replaces the members of an object one by one and keeps their order. An empty object replaces all members.
 * In a latency, the members that are not fixed are adapted to the fixed ones.
 */
export function merge(drawn: Json, fixed: Json): Json;
export function merge(drawn: unknown, fixed: Json): unknown;
export function merge(drawn: unknown, fixed: Json): unknown {
  if (!isObject(drawn) || !isObject(fixed) || Object.keys(fixed).length === 0) return fixed;
  const members = new Map<string, unknown>(Object.entries(drawn));
  for (const [name, value] of Object.entries(fixed)) {
    members.set(name, members.has(name) ? merge(members.get(name), value) : value);
  }
  if ('medianUs' in drawn) orderLatency(members, fixed);
  return Object.fromEntries(members);
}

/** Adapts the members that are not fixed so that minUs <= medianUs <= maxUs. */
function orderLatency(latency: Map<string, unknown>, fixed: object): void {
  const [min, median, max] = ['minUs', 'medianUs', 'maxUs'].map((name) => Number(latency.get(name)));
  if (min === undefined || median === undefined || max === undefined) return;
  const lowest = 'minUs' in fixed ? min : 0;
  const highest = 'maxUs' in fixed ? max : Infinity;
  const middle = 'medianUs' in fixed ? median : Math.max(lowest, Math.min(highest, median));
  if (!('minUs' in fixed)) latency.set('minUs', Math.min(min, middle));
  if (!('medianUs' in fixed)) latency.set('medianUs', middle);
  if (!('maxUs' in fixed)) latency.set('maxUs', Math.max(max, 2 * middle));
}

function withoutOperator(plan: unknown): unknown {
  if (!isObject(plan) || !('workload' in plan) || !isObject(plan.workload)) return plan;
  return {
    ...plan,
    workload: Object.fromEntries(Object.entries(plan.workload).filter(([name]) => name !== 'operator')),
  };
}

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/**
 * Returns the plan with every clock drift limited to `mostPpm`, except for drifts that the user has fixed.
 */
export function withDriftWithin(plan: Plan, mostPpm: Ppm, fixed: FixedValues): Plan {
  const within = (ppm: number): number => Math.max(-mostPpm, Math.min(mostPpm, ppm));
  const isFixed = (node: NodeId | string): boolean =>
    memberAt(fixed, ['clocks', 'driftPpm', String(node)]) !== undefined;
  const drifts = Object.entries(plan.clocks.driftPpm).map(
    ([node, ppm]) => [node, isFixed(node) ? ppm : within(ppm)] as const,
  );
  const slowed = (fault: Fault): Fault => (fault.type === 'drift' ? { ...fault, ppm: within(fault.ppm) } : fault);
  return {
    ...plan,
    clocks: { driftPpm: Object.fromEntries(drifts) },
    faults: fixed['faults'] === undefined ? plan.faults.map(slowed) : plan.faults,
  };
}
