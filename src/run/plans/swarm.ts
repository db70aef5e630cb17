/**
 * Draws a plan from a seed and a profile. The seed first chooses which kinds of faults are enabled, and then
 * how frequent they are, so that runs differ in kind and not only in detail (swarm testing). The system draws
 * what depends on it: settings, requests of clients, and attacks.
 */
import { assert } from '../../base/assert.ts';
import { Stream } from '../../base/random.ts';
import type { Plan } from '../../kernel/plan.ts';
import type { DiskSettings, Latency, NetworkSettings, Ppm, WorkloadSettings } from '../../kernel/plan-parts.ts';
import type { Micros, NodeId } from '../../protocol.ts';
import { below } from '../../system-interface/parse.ts';
import type {
  DrawnSettings,
  FaultKind,
  FixedValues,
  Parsed,
  Profile,
  System,
  SystemSwarm,
  WorldPace,
} from '../../system-interface/system.ts';
import { LIMITS } from '../cases/case-schema.ts';
import type { Case, StopAt } from '../cases/case-type.ts';
import { checkCase } from '../cases/check-case.ts';
import { programVersion } from '../version.ts';
import { numberAt, paceWith, planWith, withDriftWithin, withSettings } from './fixed-values.ts';
import { profileOfSeed } from './profile.ts';
import { drawChaos } from './timed-faults.ts';

export interface SwarmOptions {
  readonly mutant?: string;
  /** Fixes the number of initial members. The system may add spare nodes. */
  readonly nodes?: number;
  /** Values that are the same in every plan. The drawn values are adapted to them. */
  readonly fixed?: FixedValues;
}

/** A run with more events than this ends with the verdict `unknown`. It is fifty times the usual number. */
const MAX_EVENTS = 400_000;

/** Returns the case for a seed. It depends on the version of the program. */
export function drawCase(system: System, profile: Profile, seed: number, stopAt: StopAt, options: SwarmOptions): Case {
  return caseOf(drawPlan(system, profile, seed, options), stopAt);
}

/** Returns a case with this plan in which every decision is drawn from the seed. */
export function caseOf(plan: Plan, stopAt: StopAt): Case {
  const { formatVersion, choices, maxEvents } = UNDECIDED;
  return { formatVersion, programVersion, choices, maxEvents, plan, stopAt };
}

/** A case without its plan and `stopAt`, in which every decision is drawn from the seed. */
export const UNDECIDED: Omit<Case, 'plan' | 'stopAt'> = {
  formatVersion: 1,
  programVersion,
  choices: { fallback: 'seeded', overrides: {} },
  maxEvents: MAX_EVENTS,
};

export function drawPlan(system: System, profile: Profile, seed: number, options: SwarmOptions): Plan {
  const { fixed } = options;
  const drawn =
    fixed === undefined
      ? composePlan(system, profileOfSeed(system, profile, seed, options.nodes), seed, options)
      : drawFixedPlan(system, profile, seed, { ...options, fixed });
  assert(drawn.ok, 'a system draws Plans that it accepts', system.name, drawn.ok ? null : drawn.problems);
  return drawn.value;
}

/**
 * Draws a plan with these fixed values, or returns why that is impossible. If the values name nodes that the
 * drawn cluster does not have, the cluster becomes larger.
 */
export function drawFixedPlan(
  system: System,
  profile: Profile,
  seed: number,
  options: SwarmOptions & { readonly fixed: FixedValues },
): Parsed<Plan> {
  const first = composePlan(system, profile, seed, options);
  if (first.ok || options.nodes !== undefined) return first;
  for (let size = Math.min(...profile.sizes) + 1; size <= LIMITS.initialMembers; size++) {
    const larger = composePlan(system, profile, seed, { ...options, nodes: size });
    if (larger.ok) return larger;
  }
  return first;
}

function composePlan(system: System, profile: Profile, seed: number, options: SwarmOptions): Parsed<Plan> {
  const { mutant, fixed } = options;
  const stream = (what: string): Stream => new Stream(`swarm/${profile.name}/${seed}/${what}`);
  const shape = stream('shape');
  const drawnSize = shape.pick(profile.sizes);
  const size = options.nodes ?? drawnSize;
  const swarm = { ...system.swarm, ...profile.swarm };
  const nodes = drawNodes(stream('nodes'), system.name, swarm, size);
  const drawnKinds = [
    ...profile.faults.filter(() => shape.chance(500_000)),
    ...(profile.rarely ?? []).filter(() => shape.chance(125_000)),
    ...(profile.always ?? []),
  ];
  const drawnPace: WorldPace = { oneWayUs: shape.pick(ONE_WAY_US), syncUs: shape.pick(SYNC_US) };
  const { settings, pace } = drawSettings(stream, system, swarm, { nodes, size, pace: drawnPace, fixed });
  const parsed = system.parseSettings(settings);
  if (!parsed.ok) return { ok: false, problems: below(['plan', 'settings'], parsed.problems) };
  const kinds = new Set([...drawnKinds, ...(swarm.faults?.(parsed.value) ?? [])]);
  const services = system.services?.(parsed.value) ?? [];
  const reactionUs = swarm.reactionUs(parsed.value);
  const scene = { nodes: nodes.filter((node) => !services.includes(node)), timers: system.timers, kinds, reactionUs };
  const { chaosUs, timed } = drawChaos(stream, scene, profile, numberAt(fixed, ['phases', 'chaosUs']));
  const attacks = kinds.has('attack') ? swarm.attacks(stream('attacks'), nodes, parsed.value, pace) : [];
  const plan: Plan = {
    seed: String(seed),
    system: system.name,
    ...(mutant === undefined ? {} : { mutant }),
    nodes,
    settings,
    network: drawNetwork(
      stream('network'),
      pace,
      kinds,
      reactionUs,
      system.protocol.isBulk === undefined ? null : stream('bulk'),
    ),
    disk: drawDisk(stream('disk'), pace, kinds),
    clocks: { driftPpm: kinds.has('drift') ? drawDrift(stream('drift'), nodes) : {} },
    workload: drawWorkload(stream, swarm, kinds, { nodes, size, settings: parsed.value, pace, reactionUs }),
    faults: [...attacks, ...timed],
    phases: { chaosUs, calmUs: swarm.recoveryUs(parsed.value) },
  };
  if (fixed !== undefined) return fixPlan(plan, system, fixed);
  const problems = system.checkPlan?.(plan, parsed.value) ?? [];
  return problems.length === 0 ? { ok: true, value: plan } : { ok: false, problems };
}

/** Inserts the fixed values into the plan, and checks the result like a case from a file. */
export function fixPlan(plan: Plan, system: System, fixed: FixedValues): Parsed<Plan> {
  const settings = system.parseSettings(plan.settings);
  if (!settings.ok) return { ok: false, problems: below(['plan', 'settings'], settings.problems) };
  const mostPpm = system.swarm.mostDriftPpm?.(settings.value) ?? null;
  const adapted = mostPpm === null ? plan : withDriftWithin(plan, mostPpm, fixed);
  const parsed = checkCase(
    { ...UNDECIDED, stopAt: 'end', plan: planWith(adapted, fixed, system.swarm.reactionUs(settings.value)) },
    [system],
  );
  return parsed.ok ? { ok: true, value: parsed.testCase.plan } : parsed;
}

interface Drawing {
  readonly nodes: readonly NodeId[];
  readonly size: number;
  readonly pace: WorldPace;
  readonly fixed: FixedValues | undefined;
}

/**
 * If a system cannot adapt its settings to fixed ones, settings are drawn up to this number of times until
 * they fit.
 */
const MOST_DRAWS = 100;

function drawSettings(
  streamOf: (what: string) => Stream,
  system: System,
  swarm: SystemSwarm,
  { nodes, size, pace: drawnPace, fixed }: Drawing,
): DrawnSettings {
  if (fixed === undefined) {
    return { settings: swarm.settings(streamOf('settings'), drawnPace, nodes, size), pace: drawnPace };
  }
  const pace = paceWith(drawnPace, fixed);
  const drawn = swarm.settings(streamOf('settings'), pace, nodes, size);
  if (swarm.adapt !== undefined) {
    const adapted = swarm.adapt({ settings: drawn, pace }, fixed);
    return { settings: adapted.settings, pace: paceWith(adapted.pace, fixed) };
  }
  const first = withSettings(drawn, fixed);
  let settings = first;
  for (let draw = 2; draw <= MOST_DRAWS && !system.parseSettings(settings).ok; draw++) {
    settings = withSettings(swarm.settings(streamOf(`settings/${draw}`), pace, nodes, size), fixed);
  }
  return { settings: system.parseSettings(settings).ok ? settings : first, pace };
}

function drawNodes(stream: Stream, name: string, swarm: SystemSwarm, size: number): readonly NodeId[] {
  const nodes = swarm.nodes?.(stream, size) ?? Array.from({ length: size }, (_, i) => i + 1);
  assert(
    nodes.length >= size && nodes.length <= LIMITS.nodes,
    'a system draws the nodes it was asked for',
    name,
    nodes,
  );
  return nodes;
}

const ONE_WAY_US = [500, 1_000, 2_000, 5_000, 10_000];
/** Some syncs take as long as several network hops, so that a crash can lose writes. */
const SYNC_US = [200, 1_000, 5_000, 10_000, 20_000];

/** `bulk` is null if the protocol has no bulk messages. */
function drawNetwork(
  stream: Stream,
  pace: WorldPace,
  kinds: ReadonlySet<FaultKind>,
  reactionUs: Micros,
  bulk: Stream | null,
): NetworkSettings {
  const tailPpm = stream.pick([5_000, 20_000, 100_000]);
  const lossPpm = stream.pick([2_000, 20_000, 80_000]);
  const duplicatePpm = stream.pick([10_000, 100_000]);
  return {
    latency: latency(pace.oneWayUs, kinds.has('heavy-tail') ? tailPpm : 1_000, 4 * reactionUs),
    lossPpm: kinds.has('loss') ? lossPpm : 0,
    duplicatePpm: kinds.has('duplication') ? duplicatePpm : 0,
    cutLossPpm: stream.pick([0, 500_000, 900_000, 1_000_000]),
    fifo: stream.chance(500_000),
    bandwidth: stream.chance(100_000) ? 2_000_000 : 0,
    held: false,
    ...(bulk === null ? {} : { bulkBandwidth: drawBulkBandwidth(bulk) }),
  };
}

/**
 * Bulk messages either have the same bandwidth as an ordinary link with a limit, or they share the queue of
 * the other messages.
 */
function drawBulkBandwidth(stream: Stream): number {
  return stream.chance(500_000) ? 2_000_000 : 0;
}

function drawDisk(stream: Stream, pace: WorldPace, kinds: ReadonlySet<FaultKind>): DiskSettings {
  const tornPpm = stream.pick([100_000, 500_000]);
  return {
    sync: latency(pace.syncUs, stream.pick([1_000, 20_000, 100_000]), 20 * pace.syncUs),
    tornPpm: kinds.has('torn-write') ? tornPpm : 0,
    ...(kinds.has('lost-write') ? { gapPpm: 500_000 } : {}),
  };
}

function drawDrift(stream: Stream, nodes: readonly NodeId[]): { readonly [node: string]: number } {
  const bound: Ppm = stream.pick([500, 20_000, 100_000]);
  return Object.fromEntries(nodes.map((node) => [node, stream.between(-bound, bound)]));
}

/** The properties of a cluster on which its workload depends. */
interface Cluster {
  readonly nodes: readonly NodeId[];
  readonly size: number;
  readonly settings: unknown;
  readonly pace: WorldPace;
  readonly reactionUs: Micros;
}

function drawWorkload(
  streamOf: (what: string) => Stream,
  swarm: SystemSwarm,
  kinds: ReadonlySet<FaultKind>,
  cluster: Cluster,
): WorkloadSettings {
  const { nodes, size, settings, pace, reactionUs } = cluster;
  const stream = streamOf('workload');
  const operator = swarm.operator?.(streamOf('operator'), settings, pace) ?? null;
  const clients = stream.between(1, 4);
  const perReaction = stream.pick([3, 6, 12]);
  /**
   * The shortest interval between two requests of a client. With it, all clients together send no more than
   * the slowest cluster can process, which is one operation in two round trips.
   */
  const slowestUs = 2 * clients * (2 * pace.oneWayUs + pace.syncUs);
  const usual: WorkloadSettings = {
    clients,
    loop: stream.chance(300_000) ? 'open' : 'closed',
    pace: latency(Math.max(slowestUs, Math.floor(reactionUs / perReaction)), 20_000, 4 * reactionUs),
    timeoutUs: stream.pick([1, 2, 3]) * reactionUs,
    backoffUs: Math.floor(reactionUs / stream.pick([4, 10])),
    attempts: stream.between(2, 8),
    retryUnknown: stream.chance(500_000),
    latency: latency(pace.oneWayUs, 0, 4 * pace.oneWayUs),
    ...drawClientLinks(streamOf('client-links'), kinds),
    ...(operator === null ? {} : { operator }),
    mix: swarm.mix(stream, nodes, size, settings),
  };
  return swarm.workload?.(streamOf('clients'), usual, pace, reactionUs) ?? usual;
}

/** Some clients stay with a node that does not answer, which may be a deposed leader. */
function drawClientLinks(stream: Stream, kinds: ReadonlySet<FaultKind>): Partial<WorkloadSettings> {
  const lossPpm = stream.pick([20_000, 100_000]);
  const duplicatePpm = stream.pick([20_000, 100_000]);
  const attemptsPerNode = stream.pick([1, 1, 30]);
  return {
    ...(kinds.has('client-loss') ? { lossPpm } : {}),
    ...(kinds.has('client-duplication') ? { duplicatePpm } : {}),
    ...(kinds.has('client-partition') ? { nearNode: true } : {}),
    ...(attemptsPerNode > 1 ? { attemptsPerNode } : {}),
  };
}

function latency(medianUs: Micros, tailPpm: Ppm, maxUs: Micros): Latency {
  return { minUs: Math.floor(medianUs / 2), medianUs, tailPpm, maxUs: Math.max(maxUs, 2 * medianUs) };
}
