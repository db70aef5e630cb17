/**
 * Mutates a plan that reached a new situation, so that the next run may get further. A mutation only produces
 * plans that the swarm could have drawn: it moves faults, and takes other values from another drawn plan. The
 * speed of the world, the members of the cluster and the timeouts are kept together as drawn, because the
 * system's promise to recover depends on them.
 */
import { at } from '../../base/assert.ts';
import type { Stream } from '../../base/random.ts';
import type { Plan } from '../../kernel/plan.ts';
import type { Json } from '../../kernel/plan-parts.ts';
import type { System, SystemSwarm } from '../../system-interface/system.ts';
import { type FaultGroup, fitted, recounted, retargeted, shifted, sortFaults, stretched } from './fault-groups.ts';

/** What a mutation needs in addition to the plan. */
export interface MutationContext {
  readonly system: System;
  readonly swarm: SystemSwarm;
  readonly stream: Stream;
  /** Picks another plan from the corpus. */
  readonly mate: () => Plan;
  /** Draws a new plan with the swarm. */
  readonly freshPlan: () => Plan;
}

/** Returns null if the mutation does not apply to the plan. */
type Mutator = (plan: Plan, context: MutationContext) => Plan | null;

/** More faults than this make runs slower, but do not lead to new situations. */
const MOST_FAULTS = 400;
const MOST_TRIES = 20;

/**
 * Returns a plan with a few changes. `seed` replaces the seed of the plan if the random decisions change too.
 */
export function mutatePlan(plan: Plan, context: MutationContext, seed: string): Plan {
  const { stream } = context;
  let mutated = stream.chance(500_000) ? { ...plan, seed } : plan;
  let left = 1 + (stream.chance(500_000) ? stream.below(4) : 0);
  for (let tries = 0; tries < MOST_TRIES && left > 0; tries++) {
    const next = stream.pick(MUTATORS)(mutated, context);
    if (next === null || next.faults.length > Math.max(MOST_FAULTS, plan.faults.length)) continue;
    mutated = next;
    left--;
  }
  // If the mutations changed nothing, only the seed is replaced.
  return JSON.stringify(mutated) === JSON.stringify(plan) ? { ...plan, seed } : mutated;
}

/** Removes one group of faults, and each of the others with a probability of 25 %. */
const leaveOut: Mutator = (plan, { stream }) =>
  withGroups(plan, (groups) => {
    const spared = stream.below(groups.length);
    return groups.filter((_, i) => i !== spared && !stream.chance(250_000));
  });

/** Changes one group of faults. */
const changeOne: Mutator = (plan, { stream }) =>
  withGroups(plan, (groups) => {
    const which = stream.below(groups.length);
    return groups.map((group, i) => (i === which ? changed(group, stream, plan) : group));
  });

/** Adds a changed copy of one group. */
const repeatOne: Mutator = (plan, { stream }) =>
  withGroups(plan, (groups) => {
    const group = stream.pick(groups);
    return [...groups, changed(group, stream, plan)];
  });

/** Adds one to three groups of faults from a newly drawn plan. */
const addSome: Mutator = (plan, { stream, freshPlan }) => {
  const { groups } = sortFaults(freshPlan().faults);
  if (groups.length === 0) return null;
  const added = Array.from({ length: 1 + stream.below(3) }, () => fitted(stream.pick(groups), plan.nodes));
  const faults = added.flatMap((group) => group ?? []);
  return faults.length === 0 ? null : { ...plan, faults: [...plan.faults, ...faults] };
};

/** Combines about half of the plan's faults with about half of another plan's. */
const crossFaults: Mutator = (plan, { stream, mate }) => {
  const own = sortFaults(plan.faults);
  const others = sortFaults(mate().faults).groups.flatMap((group) => {
    const fit = fitted(group, plan.nodes);
    return fit === null ? [] : [fit];
  });
  const some = (groups: readonly FaultGroup[]): readonly FaultGroup[] => groups.filter(() => stream.chance(500_000));
  const faults = [...own.fixed, ...some(own.groups).flat(), ...some(others).flat()];
  return faults.length === 0 ? null : { ...plan, faults };
};

/** Moves the faults into the world of another plan. Faults on nodes that do not exist there are removed. */
const replaceWorld: Mutator = (plan, { mate, freshPlan, stream }) => {
  const world = stream.chance(500_000) ? mate() : freshPlan();
  const fixed = sortFaults(world.faults).fixed;
  const groups = sortFaults(plan.faults).groups.flatMap((group) => fitted(group, world.nodes) ?? []);
  return { ...world, seed: plan.seed, faults: [...fixed, ...groups] };
};

/** Takes the unreliability of the network, the disks or the clocks from another plan, but not their speed. */
const takeChances: Mutator = (plan, { mate, stream }) => {
  const other = mate();
  const { latency } = plan.network;
  const network = { ...other.network, latency: { ...latency, tailPpm: other.network.latency.tailPpm } };
  const disk = { sync: { ...plan.disk.sync, tailPpm: other.disk.sync.tailPpm }, tornPpm: other.disk.tornPpm };
  const driftPpm = Object.fromEntries(
    Object.entries(other.clocks.driftPpm).filter(([node]) => plan.nodes.includes(Number(node))),
  );
  switch (stream.below(3)) {
    case 0:
      return { ...plan, network };
    case 1:
      return { ...plan, disk };
    default:
      return { ...plan, clocks: { driftPpm } };
  }
};

/** Takes the retry behaviour of clients from another plan, but not their number or their pace. */
const takeHabits: Mutator = (plan, { mate }) => {
  const { attempts, retryUnknown, loop } = mate().workload;
  return { ...plan, workload: { ...plan.workload, attempts, retryUnknown, loop } };
};

/**
 * Takes one setting from another plan if the system accepts the result. The recovery time does not become
 * shorter.
 */
const takeSetting: Mutator = (plan, { system, swarm, stream, mate }) => {
  const names = swarm.exchangeable ?? [];
  if (names.length === 0) return null;
  const name = stream.pick(names);
  const [own, others] = [membersOf(plan.settings), membersOf(mate().settings)];
  const value = others.get(name);
  if (value === undefined || own.get(name) === value) return null;
  const settings: Json = Object.fromEntries(own.set(name, value));
  const parsed = system.parseSettings(settings);
  if (!parsed.ok) return null;
  const calmUs = Math.max(plan.phases.calmUs, swarm.recoveryUs(parsed.value));
  const taken = { ...plan, settings, phases: { ...plan.phases, calmUs } };
  return (system.checkPlan?.(taken, parsed.value) ?? []).length > 0 ? null : taken;
};

const MUTATORS: readonly Mutator[] = [
  leaveOut,
  changeOne,
  changeOne,
  changeOne,
  repeatOne,
  addSome,
  addSome,
  crossFaults,
  replaceWorld,
  takeChances,
  takeHabits,
  takeSetting,
];

function changed(group: FaultGroup, stream: Stream, { nodes, phases }: Plan): FaultGroup {
  switch (stream.below(4)) {
    case 0:
      return shifted(group, stream, phases.chaosUs);
    case 1:
      return stretched(group, stream, phases.chaosUs);
    case 2:
      return 'when' in at(group, 0) ? recounted(group, stream) : shifted(group, stream, phases.chaosUs);
    default:
      return retargeted(group, stream.pick(nodes), stream.pick(nodes));
  }
}

/** Returns null if the plan has no movable fault. */
function withGroups(plan: Plan, change: (groups: readonly FaultGroup[]) => readonly FaultGroup[]): Plan | null {
  const { groups, fixed } = sortFaults(plan.faults);
  return groups.length === 0 ? null : { ...plan, faults: [...fixed, ...change(groups).flat()] };
}

function membersOf(settings: Json): Map<string, Json> {
  const isObject = typeof settings === 'object' && settings !== null && !Array.isArray(settings);
  return new Map(isObject ? Object.entries(settings) : []);
}
