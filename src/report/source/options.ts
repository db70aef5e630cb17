/**
 * Converts the cluster of a case into the options of a script. Options that equal the defaults are omitted. At the
 * end, the plan that results from the options is compared with the plan of the case, so that no difference is
 * silently lost.
 */
import { isEqual } from '../../base/equal.ts';
import { defaultSettings, type ConsensusSettings } from '../../consensus/log/settings.ts';
import { parseSettings } from '../../consensus/plans/parse.ts';
import {
  type ClusterOptions,
  exactly,
  firstConfiguration,
  type LogContent,
  planOf,
  type WorldOptions,
} from '../../debug/scenario/cluster-plan.ts';
import type { Decisions } from '../../debug/scenario/script.ts';
import type { Plan } from '../../kernel/plan.ts';
import { type Latency, NEVER_US } from '../../kernel/plan-parts.ts';
import type { NodeId } from '../../protocol.ts';
import { parseJournal } from '../../systems/raft/written-journal.ts';

export type WrittenOptions =
  { readonly ok: true; readonly options: ClusterOptions } | { readonly ok: false; readonly reason: string };

/** Returns the options for the cluster of a plan. The settings and journals of the plan must be valid. */
export function optionsOf(plan: Plan, decisions: Decisions, isStill: boolean): WrittenOptions {
  const parsed = parseSettings(plan.settings);
  if (!parsed.ok) return { ok: false, reason: 'its settings are not valid for Raft' };
  const settings = parsed.value;
  const initial = initialOf(plan);
  if (initial === null) return { ok: false, reason: LOGS };
  const step = stepOf(plan);
  const first: ClusterOptions = {
    nodes: plan.nodes.length,
    ...membersOf(plan, settings),
    ...initial,
    ...(plan.network.held ? { network: 'held' } : {}),
    ...(plan.workload.clients === 0 ? {} : { clients: plan.workload.clients }),
    ...(isStill ? { timers: 'still' } : timersOf(plan, settings)),
    ...(step === null ? {} : { stepMs: step }),
  };
  const paced = { ...first, ...paceOf(first, plan) };
  const base = planOf(paced, null);
  const changed = differing(settings, parsedSettings(base), MEMBERS);
  const world = worldOf(plan, base);
  const triggers = plan.faults.filter((fault) => 'when' in fault);
  const options: ClusterOptions = {
    ...paced,
    ...(isEmpty(changed) ? {} : { settings: changed }),
    ...(isEmpty(world) ? {} : { world }),
    ...(triggers.length === 0 ? {} : { triggers }),
    ...(isEmpty(decisions) ? {} : { decisions }),
  };
  const lost = whatIsLost(plan, settings, options);
  return lost === null ? { ok: true, options } : { ok: false, reason: lost };
}

/** How many milliseconds each action of the script takes. Null for the default of one millisecond. */
function stepOf({ network, faults }: Plan): number | null {
  if (!network.held) return null;
  let lastUs = 0;
  for (const { at } of faults.filter((fault) => 'at' in fault)) {
    if (at - lastUs < 1000) return 0;
    lastUs = at;
  }
  return null;
}

const LOGS =
  'its nodes start with journals that a script cannot describe (it can set a term, and a log that starts at index 1)';
const MEMBERS: readonly (keyof ConsensusSettings)[] = ['voters', 'learners'];

function membersOf({ nodes }: Plan, { voters, learners }: ConsensusSettings): Partial<ClusterOptions> {
  const others = nodes.filter((node) => !learners.includes(node));
  return {
    ...(voters === null || isEqual(voters, others) ? {} : { voters }),
    ...(learners.length === 0 ? {} : { learners }),
  };
}

function timersOf({ network }: Plan, settings: ConsensusSettings): Partial<ClusterOptions> {
  const { electionTimeoutMinUs, electionTimeoutMaxUs } = settings;
  const isScripted = electionTimeoutMinUs === NEVER_US && electionTimeoutMaxUs === NEVER_US;
  if (isScripted === network.held) return {};
  return { timers: isScripted ? 'scripted' : 'automatic' };
}

/** The latencies of the network and the disks, if they are constant. */
function paceOf(options: ClusterOptions, { network, disk }: Plan): Partial<ClusterOptions> {
  const usual = planOf(options, null);
  const isOwn = (latency: Latency, usually: Latency): boolean =>
    isEqual(latency, exactly(latency.medianUs / 1000)) && !isEqual(latency, usually);
  return {
    ...(isOwn(network.latency, usual.network.latency) ? { latencyMs: network.latency.medianUs / 1000 } : {}),
    ...(isOwn(disk.sync, usual.disk.sync) ? { syncMs: disk.sync.medianUs / 1000 } : {}),
  };
}

/** The options of clients matter only if there are clients, or a quiet phase with its probe. */
function worldOf(plan: Plan, base: Plan): WorldOptions {
  const network = differing(plan.network, base.network, ['held']);
  const disk = differing(plan.disk, base.disk, []);
  const isQuiet = plan.phases.calmUs === 0 && plan.workload.clients === 0 && plan.workload.operator === undefined;
  const workload = isQuiet ? {} : differing(plan.workload, base.workload, ['clients']);
  return {
    ...(isEmpty(network) ? {} : { network }),
    ...(isEmpty(disk) ? {} : { disk }),
    ...(isEqual(plan.clocks, base.clocks) ? {} : { clocks: plan.clocks }),
    ...(isEmpty(workload) ? {} : { workload }),
  };
}

/** Returns the members of `own` that differ from those of `usual`. */
function differing<T extends object>(own: T, usual: T, without: readonly (keyof T)[]): Partial<T> {
  const changed: Partial<T> = {};
  for (const name of namesOf(own)) {
    if (!without.includes(name) && !isEqual(own[name], usual[name])) changed[name] = own[name];
  }
  return changed;
}

function namesOf<T extends object>(value: T): readonly (keyof T)[] {
  return Object.keys(value).filter((name): name is keyof T & string => Object.hasOwn(value, name));
}

/** Returns the initial logs and terms of the nodes, or null if scripts can't express them. */
function initialOf({ nodes, initial = {} }: Plan): Partial<ClusterOptions> | null {
  const logs = new Map<NodeId, LogContent>();
  const terms = new Map<NodeId, number>();
  for (const node of nodes) {
    const parsed = parseJournal(initial[node] ?? [], nodes);
    if (!parsed.ok) return null;
    const log: LogContent[number][] = [];
    let term = 0;
    for (const record of parsed.value) {
      if (record.type === 'hardState') term = record.term;
      else if (record.type === 'append') log.push(contentOf(log.length + 1, record.entry));
      else return null;
    }
    if (log.length > 0) logs.set(node, log);
    const last = log.at(-1);
    if (term !== (typeof last === 'object' ? last.term : (last ?? 0))) terms.set(node, term);
  }
  const [log] = logs.values();
  const isShared = logs.size === nodes.length && [...logs.values()].every((other) => isEqual(other, log));
  return {
    ...(log === undefined ? {} : isShared ? { log } : { logs: Object.fromEntries(logs) }),
    ...(terms.size === 0 ? {} : { terms: Object.fromEntries(terms) }),
  };
}

type EntryContent = Exclude<LogContent[number], number>;

/** An entry can be written as its term alone if its command is the default `put`. */
function contentOf(index: number, { term, command }: EntryContent): LogContent[number] {
  const usual = { type: 'put', key: `x${index}`, value: term };
  return isEqual(command, usual) ? term : { term, command };
}

function whatIsLost(plan: Plan, settings: ConsensusSettings, options: ClusterOptions): string | null {
  const written = planOf(options, null);
  const { voters, learners } = settings;
  const others = plan.nodes.filter((node) => !learners.includes(node));
  const members = { voters: voters ?? others, oldVoters: null, learners };
  const isHeld = (part: 'network' | 'disk' | 'clocks'): boolean => isEqual(plan[part], written[part]);
  const initial = plan.nodes.map((node) => plan.initial?.[node] ?? []);
  if (
    !isEqual(
      initial,
      plan.nodes.map((node) => written.initial?.[node] ?? []),
    )
  ) {
    return LOGS;
  }
  const changed = differing(settings, parsedSettings(written), MEMBERS);
  if (!isEmpty(changed) || !isEqual(members, firstConfiguration(options))) {
    return 'it has settings that a script cannot set';
  }
  if (!isHeld('network') || !isHeld('disk') || !isHeld('clocks')) {
    return 'its network, disks or clocks have settings that a script cannot set';
  }
  return null;
}

function parsedSettings({ settings }: Plan): ConsensusSettings {
  const parsed = parseSettings(settings);
  return parsed.ok ? parsed.value : defaultSettings;
}

function isEmpty(value: object): boolean {
  return Object.keys(value).length === 0;
}
