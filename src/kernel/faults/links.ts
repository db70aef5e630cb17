/**
 * Faults close links in two ways: a cut loses messages, and a clog holds them.
 */
import type { Micros, NodeId } from '../../protocol.ts';
import type { Link } from '../network.ts';
import type { Target } from '../plan-parts.ts';
import type { FaultHost } from './fault-host.ts';
import type { NodeOf } from './fault-type.ts';

/** Closes links for a while. Without `forUs`, they stay closed until the next heal. Links to services stay open. */
export function closeLinks(
  world: FaultHost,
  by: 'blocks' | 'clogs',
  chosen: readonly Link[],
  forUs: Micros | undefined,
): void {
  const links = chosen.filter(({ from, to }) => !world.isService(from) && !world.isService(to));
  for (const link of links) world.network.close(link, by);
  if (forUs === undefined) return;
  world.endLater(forUs, () => {
    for (const link of links) world.network.reopen(link, by, world.nowUs);
  });
}

/** Every link between two groups, and every link from or to a node in no group. */
export function linksBetween(world: FaultHost, groups: readonly (readonly NodeId[])[]): readonly Link[] {
  const { nodes } = world.plan;
  const groupOf: number[] = [];
  for (const node of nodes) groupOf[node] = groups.findIndex((group) => group.includes(node));
  return world.network.all.filter(({ from, to }) => groupOf[from] === -1 || groupOf[from] !== groupOf[to]);
}

/** Empty if both are the same node, because nodes have no link to themselves. */
export function linkBetween(world: FaultHost, from: NodeId, to: NodeId): readonly Link[] {
  return from === to ? [] : [world.network.link(from, to)];
}

/** `nodes 1, 3, 4 | node 2`. Null is a node that is not known. */
export function sides(groups: readonly (readonly (NodeId | null)[])[]): string {
  return groups
    .filter(({ length }) => length > 0)
    .map((group) =>
      group.length > 1
        ? `nodes ${group.map((node) => node ?? 'that node').join(', ')}`
        : typeof group[0] === 'number'
          ? `node ${group[0]}`
          : 'that node',
    )
    .join(' | ');
}

/** The nodes of one link, as `FaultType.separates`. */
export function separated(
  { from, to }: { readonly from: Target; readonly to: Target },
  nodeOf: NodeOf,
): readonly NodeId[] {
  const ends = [nodeOf(from), nodeOf(to)];
  return ends[0] === ends[1] ? [] : ends;
}
