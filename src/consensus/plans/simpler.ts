/**
 * Simplifies plans for shrinking: switches off features, resets settings to their defaults, and
 * removes or renames nodes.
 */
import { isPlain } from '../../base/equal.ts';
import type { Plan } from '../../kernel/plan.ts';
import type { Json } from '../../kernel/plan-parts.ts';
import type { NodeId } from '../../protocol.ts';
import type { Simplification } from '../../system-interface/system.ts';
import { type ConsensusSettings, defaultSettings } from '../log/settings.ts';

type Members = { readonly [name: string]: Json };

/** Settings that are reset to their defaults unless the violation depends on them. */
const USUAL = ['maxBatchEntries', 'maxBatchBytes', 'maxInFlight', 'snapshotChunkBytes', 'sessionTimeoutUs'] as const;

export const consensusSimplifications: readonly Simplification[] = [
  { name: 'no leases', apply: (plan) => without(plan, { leaseReads: false, maxClockDriftPpm: null }, 'lease') },
  { name: 'reads through the log', apply: (plan) => withMix(plan, { reads: ['log'] }) },
  { name: 'no sessions', apply: (plan) => withMix(plan, { sessions: false }) },
  { name: 'one key', apply: (plan) => withMix(plan, { keys: 1 }) },
  { name: 'no snapshots', apply: (plan) => withSettings(plan, { snapshotEntries: 0 }) },
  { name: 'no PreVote', apply: (plan) => withSettings(plan, { preVote: false }) },
  {
    name: 'no CheckQuorum',
    apply: (plan) => without(plan, { checkQuorum: false, leaseReads: false, maxClockDriftPpm: null }, 'lease'),
  },
  ...USUAL.map((name): Simplification => ({
    name: `usual ${name}`,
    apply: (plan) => withSettings(plan, { [name]: defaultSettings[name] }),
  })),
];

/** Removes the node from the members, and from the voters that the operator knows. */
export function withoutNode(plan: Plan, node: NodeId): Plan {
  return withNodeLists(plan, (nodes) => nodes.filter((other) => other !== node));
}

/** Renames the nodes in the settings, in the mix and in the commands of `request` faults. */
export function renamedPlan(plan: Plan, newName: (node: NodeId) => NodeId): Plan {
  const renamed = (node: Json): Json => (typeof node === 'number' ? newName(node) : node);
  const inCommand = (command: Json): Json =>
    Object.fromEntries(
      Object.entries(members(command)).map(([name, member]) => {
        if (name === 'voters' && Array.isArray(member)) return [name, member.map(renamed)];
        return [name, name === 'node' || name === 'to' ? renamed(member) : member];
      }),
    );
  const faults = plan.faults.map((fault) =>
    fault.type !== 'request' ? fault : { ...fault, command: inCommand(fault.command) },
  );
  return withNodeLists({ ...plan, faults }, (nodes) => nodes.map(renamed));
}

/** Changes the lists of members in the settings, and the list of voters that the operator knows. */
function withNodeLists(plan: Plan, change: (nodes: readonly Json[]) => readonly Json[]): Plan {
  const changed = (value: Json): Members =>
    Object.fromEntries(
      Object.entries(members(value)).map(([name, member]) => [
        name,
        (name === 'voters' || name === 'learners') && Array.isArray(member) ? change(member) : member,
      ]),
    );
  const { operator = null } = members(plan.workload.mix);
  const settings = changed(plan.settings);
  return withMix({ ...plan, settings }, operator === null ? {} : { operator: changed(operator) });
}

/** Prefers commands without a session, plain puts, and the key `x`. */
export function simplerCommands(command: Json): readonly Json[] {
  const { type, operation, key, value } = members(command);
  if (type === 'inSession' && operation !== undefined) return [...simplerCommands(operation), operation];
  const isWrite = type === 'append' || type === 'compareAndSet' || type === 'delete' || type === 'put';
  const put = isWrite && value !== undefined ? [{ type: 'put', key: 'x', value }] : [];
  return typeof key === 'string' ? [...put, { ...members(command), key: 'x' }] : put;
}

function withSettings(plan: Plan, changed: Partial<ConsensusSettings>): Plan {
  return { ...plan, settings: { ...members(plan.settings), ...changed } };
}

/** Also removes the way of reading that does not work with the changed settings. */
function without(plan: Plan, changed: Partial<ConsensusSettings>, way: string): Plan {
  const { reads } = members(plan.workload.mix);
  const others = Array.isArray(reads) ? reads.filter((other: Json) => other !== way) : [];
  const mix =
    Array.isArray(reads) && others.length < reads.length ? { reads: others.length === 0 ? ['log'] : others } : {};
  return withMix(withSettings(plan, changed), mix);
}

function withMix(plan: Plan, changed: Members): Plan {
  return { ...plan, workload: { ...plan.workload, mix: { ...members(plan.workload.mix), ...changed } } };
}

function members(value: Json): Members {
  return isPlain(value) ? value : {};
}
