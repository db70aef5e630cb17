/**
 * Cuts both directions between the node, together with `mates` neighbours, and all others. Its neighbours are
 * the next nodes in the order of the plan, which is a ring; if `mates` is negative, the previous ones.
 */
import type { NodeId } from '../../protocol.ts';
import { inMs, lasting } from '../words.ts';
import type { FaultType, FaultWords } from './fault-type.ts';
import { count, MAX_NODES, micros, target, type ValuesOf } from './fields.ts';
import { closeLinks, linksBetween, sides } from './links.ts';

const fields = { node: target, mates: count(-MAX_NODES, MAX_NODES), forUs: micros.exactOptional() };

export const isolate: FaultType<typeof fields> = {
  fields,
  inject(world, { node, mates, forUs }, nodeOf) {
    const { nodes } = world.plan;
    const group = isolatedGroup(nodeOf(node), mates, nodes);
    closeLinks(world, 'blocks', linksBetween(world, [group, nodes.filter((id) => !group.includes(id))]), forUs);
  },
  describe,
  sentence: describe,
  separates: ({ node, mates }, nodeOf, nodes) => isolatedGroup(nodeOf(node), mates, nodes),
  script: ({ node, mates, forUs }) => ['isolate', node, { mates: mates === 0 ? undefined : mates, forMs: inMs(forUs) }],
};

function describe({ node, mates, forUs }: ValuesOf<typeof fields>, words: FaultWords): string {
  const { subject, nodes } = words;
  const isolated = node === 'subject' ? subject : node;
  const group = isolated === null ? [] : isolatedGroup(isolated, mates, nodes);
  const neighbours = mates === 0 ? '' : ` and the ${mates < 0 ? 'previous' : 'next'} ${Math.abs(mates)}`;
  const parts =
    group.length === 0
      ? `${words.node(node)}${neighbours} | all other nodes`
      : sides([group, nodes.filter((each) => !group.includes(each))]);
  return `network partition${lasting(forUs)}: ${parts}`;
}

/** Ascending. */
function isolatedGroup(node: NodeId, mates: number, nodes: readonly NodeId[]): readonly NodeId[] {
  const own = nodes.indexOf(node);
  const { length } = nodes;
  if (own < 0) return [];
  const distance = (place: number): number => (mates < 0 ? own - place + length : place - own + length) % length;
  return nodes.filter((_, place) => distance(place) <= Math.abs(mates)).sort((one, other) => one - other);
}
