/**
 * Groups the faults of a Plan, so that guidance can change one group at a time. All faults of one trigger
 * belong together, and a fault with a fixed time is a group of its own. Each type of fault says whether it
 * may be changed at all (`FaultType.fixed`).
 */
import { addTo } from '../../base/maps.ts';
import type { Stream } from '../../base/random.ts';
import { typeOf } from '../../kernel/faults/fault-types.ts';
import type { Fault } from '../../kernel/plan.ts';
import type { Target, When } from '../../kernel/plan-parts.ts';
import type { Micros, NodeId } from '../../protocol.ts';
import { retarget } from '../../run/plans/fault-targets.ts';

export type FaultGroup = readonly Fault[];

export interface Sorted {
  readonly groups: readonly FaultGroup[];
  /** These stay as they are. */
  readonly fixed: readonly Fault[];
}

/** Groups the faults. The groups have the order of the plan. */
export function sortFaults(faults: readonly Fault[]): Sorted {
  const byMoment = new Map<string, Fault[]>();
  faults.forEach((fault, i) => {
    addTo(byMoment, 'when' in fault ? momentOf(fault.when) : `timed ${i}`, fault);
  });
  const groups = [...byMoment.values()];
  const isMovable = (group: FaultGroup): boolean => group.every((fault) => typeOf(fault).fixed !== true);
  return { groups: groups.filter(isMovable), fixed: groups.filter((group) => !isMovable(group)).flat() };
}

function momentOf({ point, node, nth, side }: When): string {
  return `${point} ${node ?? ''} ${nth} ${side}`;
}

/** Adapts a group to a cluster of these nodes. Null if the group needs other nodes. */
export function fitted(group: FaultGroup, nodes: readonly NodeId[]): FaultGroup | null {
  const isKnown = (target: Target | undefined): boolean =>
    target === undefined || target === 'subject' || nodes.includes(target);
  const fits = group.every((fault) => targetsOf(fault).every(isKnown) && ('at' in fault || isKnown(fault.when.node)));
  if (!fits) return null;
  return group.map((fault) =>
    !('groups' in fault)
      ? fault
      : { ...fault, groups: fault.groups.map((side) => side.filter(isKnown)).filter((side) => side.length > 0) },
  );
}

/** Returns the nodes that must exist for a fault. A partition simply omits missing nodes. */
function targetsOf(fault: Fault): readonly Target[] {
  if ('from' in fault) return [fault.from, fault.to];
  return 'node' in fault ? [fault.node] : [];
}

/** Swaps two nodes in all faults of the group. */
export function retargeted(group: FaultGroup, one: NodeId, other: NodeId): FaultGroup {
  const swapNode = (node: NodeId): NodeId => (node === one ? other : node === other ? one : node);
  const swap = (target: Target): Target => (target === 'subject' ? target : swapNode(target));
  return group.map((fault) => {
    const renamed = retarget(fault, swap);
    return 'at' in renamed || renamed.when.node === undefined
      ? renamed
      : { ...renamed, when: { ...renamed.when, node: swapNode(renamed.when.node) } };
  });
}

/** Moves the faults to other times: within the chaos phase, or with another delay after their trigger. */
export function shifted(group: FaultGroup, stream: Stream, chaosUs: Micros): FaultGroup {
  const mostUs = Math.max(1, Math.floor(chaosUs / stream.pick([10, 50, 500])));
  return group.map((fault) => {
    const byUs = stream.between(-mostUs, mostUs);
    if ('at' in fault) return { ...fault, at: Math.max(0, Math.min(chaosUs - 1, fault.at + byUs)) };
    return { ...fault, afterUs: Math.max(0, (fault.afterUs ?? 0) + byUs) };
  });
}

/** Changes how long the faults last. */
export function stretched(group: FaultGroup, stream: Stream, chaosUs: Micros): FaultGroup {
  const tenths = stream.pick([2, 5, 15, 20, 40]);
  const stretch = (us: Micros): Micros => Math.max(1, Math.min(chaosUs, Math.floor((us * tenths) / 10)));
  return group.map((fault) => {
    if ('forUs' in fault) return { ...fault, forUs: stretch(fault.forUs) };
    return 'downUs' in fault ? { ...fault, downUs: stretch(fault.downUs) } : fault;
  });
}

/**
 * Changes how often the trigger's point must be reached before the faults happen. Faults with a fixed time do not
 * change.
 */
export function recounted(group: FaultGroup, stream: Stream): FaultGroup {
  const by = stream.pick([-4, -2, -1, 1, 1, 2, 4]);
  return group.map((fault) =>
    'at' in fault ? fault : { ...fault, when: { ...fault.when, nth: Math.max(1, fault.when.nth + by) } },
  );
}
