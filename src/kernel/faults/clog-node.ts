/**
 * Clogs all links from and to a node.
 */
import { duration, lasting } from '../words.ts';
import type { FaultType } from './fault-type.ts';
import { micros, target } from './fields.ts';
import { closeLinks } from './links.ts';

const fields = { node: target, forUs: micros };

export const clogNode: FaultType<typeof fields, 'swizzle-clog', 'clogNode'> = {
  fields,
  inject(world, { node, forUs }, nodeOf) {
    const { network, plan } = world;
    const own = nodeOf(node);
    closeLinks(
      world,
      'clogs',
      plan.nodes.flatMap((other) => (other === own ? [] : [network.link(own, other), network.link(other, own)])),
      forUs,
    );
  },
  describe: ({ node, forUs }, words) => `hold back all messages from and to ${words.node(node)}${lasting(forUs)}`,
  sentence: ({ node, forUs }, words) =>
    `all messages from and to ${words.node(node)} are held back for ${duration(forUs)}`,
  separates: ({ node }, nodeOf) => [nodeOf(node)],
  /**
   * Clogs some nodes one after the other, and releases them one after the other in a different order, as
   * FoundationDB does.
   */
  drawSeries: [
    'swizzle-clog',
    (random, atUs) => {
      const some = random.shuffled().slice(0, random.stream.between(1, random.nodes.length));
      const stepUs = random.shortSpan();
      const lastUs = atUs + some.length * stepUs + random.span();
      const freed = random.shuffled(some);
      return some.map((node, i) => {
        const from = atUs + i * stepUs;
        return { at: from, type: 'clogNode', node, forUs: lastUs + freed.indexOf(node) * stepUs - from };
      });
    },
  ],
};
