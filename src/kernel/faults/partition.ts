/**
 * Only nodes of the same group can send messages to each other. A node in no group is isolated, and a node in
 * several groups belongs to the first.
 */
import type { NodeId } from '../../protocol.ts';
import type { Target } from '../plan-parts.ts';
import { lasting } from '../words.ts';
import type { FaultType, FaultWords } from './fault-type.ts';
import { list, MAX_NODES, micros, target, type ValuesOf } from './fields.ts';
import { closeLinks, linksBetween, sides } from './links.ts';
import type { RandomParts } from './random-parts.ts';

const fields = { groups: list(MAX_NODES, list(MAX_NODES, target)), forUs: micros.exactOptional() };

export const partition: FaultType<typeof fields, 'partition', 'partition'> = {
  fields,
  inject(world, { groups, forUs }, nodeOf) {
    closeLinks(
      world,
      'blocks',
      linksBetween(
        world,
        groups.map((group) => group.map(nodeOf)),
      ),
      forUs,
    );
  },
  describe,
  sentence: describe,
  /** All nodes outside the largest group. */
  separates({ groups }, nodeOf, nodes) {
    const disjoint = withoutRepetitions(groups.map((group) => group.map(nodeOf)));
    const largest = disjoint.reduce((best, group) => (group.length > best.length ? group : best), disjoint[0] ?? []);
    return nodes.filter((node) => !largest.includes(node));
  },
  script: ({ groups, forUs }) => (forUs === undefined ? ['partition', ...groups] : null),
  draw: ['partition', (random) => ({ type: 'partition', groups: drawGroups(random), forUs: random.span(2) })],
};

function describe({ groups, forUs }: ValuesOf<typeof fields>, { subject, nodes }: FaultWords): string {
  const resolve = (target: Target): NodeId | null => (target === 'subject' ? subject : target);
  const named = withoutRepetitions(groups.map((group) => group.map(resolve)));
  const isResolved = !named.some((group) => group.includes(null));
  const alone = isResolved ? nodes.filter((node) => !named.some((group) => group.includes(node))) : [];
  return `network partition${lasting(forUs)}: ${sides([...named, ...alone.map((node) => [node])])}`;
}

/** Keeps each node only in the first group that names it. */
function withoutRepetitions<Node>(groups: readonly (readonly Node[])[]): readonly (readonly Node[])[] {
  return groups.map((group, i) => group.filter((node) => groups.findIndex((other) => other.includes(node)) === i));
}

/** Two or three groups of any sizes. */
function drawGroups({ stream, nodes }: RandomParts): readonly (readonly NodeId[])[] {
  const groups: NodeId[][] = stream.chance(250_000) ? [[], [], []] : [[], []];
  for (const node of nodes) stream.pick(groups).push(node);
  return groups.filter((group) => group.length > 0);
}
