/**
 * Holds all messages of a link, and releases them in order.
 */
import { duration, inMs, lasting } from '../words.ts';
import type { FaultType } from './fault-type.ts';
import { micros, target } from './fields.ts';
import { closeLinks, linkBetween, separated } from './links.ts';

const fields = { from: target, to: target, forUs: micros };

export const clog: FaultType<typeof fields, 'clog' | 'stalling-links', 'clog'> = {
  fields,
  inject(world, { from, to, forUs }, nodeOf) {
    closeLinks(world, 'clogs', linkBetween(world, nodeOf(from), nodeOf(to)), forUs);
  },
  describe: ({ from, to, forUs }, words) =>
    `hold back messages from ${words.node(from)} to ${words.node(to)}${lasting(forUs)}`,
  sentence: ({ from, to, forUs }, words) =>
    `messages from ${words.node(from)} to ${words.node(to)} are held back for ${duration(forUs)}`,
  separates: separated,
  script: ({ from, to, forUs }) => ['clog', from, to, inMs(forUs)],
  draw: ['clog', (random) => ({ type: 'clog', from: random.node(), to: random.node(), forUs: random.span(3) })],
  /** Some links stall and recover, each at its own time, as TCP connections do. */
  drawSeries: [
    'stalling-links',
    (random, atUs) => {
      const { nodes, stream } = random;
      const share = stream.pick([200_000, 500_000]);
      return nodes.flatMap((from) =>
        nodes
          .filter((to) => to !== from && stream.chance(share))
          .map((to) => ({ at: atUs + random.span(2), type: 'clog', from, to, forUs: random.span(2) })),
      );
    },
  ],
};
