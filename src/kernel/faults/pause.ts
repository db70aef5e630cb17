/**
 * The node handles no events for a while, as in a long garbage collection. Effects that it has requested
 * before continue.
 */
import { duration, inMs, lasting } from '../words.ts';
import type { FaultType } from './fault-type.ts';
import { micros, target } from './fields.ts';

const fields = { node: target, forUs: micros };

export const pause: FaultType<typeof fields, 'pause', 'pause'> = {
  fields,
  inject(world, { node, forUs }, nodeOf) {
    world.pause(world.process(nodeOf(node)), forUs);
  },
  describe: ({ node, forUs }, words) => `pause ${words.node(node)}${lasting(forUs)}`,
  sentence: ({ node, forUs }, words) => `${words.node(node)} pauses for ${duration(forUs)}`,
  shownBy: 'paused',
  script: ({ node, forUs }) => ['pause', node, inMs(forUs)],
  draw: ['pause', (random) => ({ type: 'pause', node: random.node(), forUs: random.span() })],
};
