/**
 * The disk is so slow that the node waits for it: during the fault, a node that writes handles no events for
 * `blockUs`. Its timers are late by this time.
 */
import { duration, lasting } from '../words.ts';
import type { FaultType } from './fault-type.ts';
import { micros, target } from './fields.ts';

const fields = { node: target, blockUs: micros, forUs: micros };

export const blockingDisk: FaultType<typeof fields, 'blocking-disk', 'blockingDisk'> = {
  fields,
  inject(world, { node, blockUs, forUs }, nodeOf) {
    const { disk } = world.process(nodeOf(node));
    disk.blockUs += blockUs;
    world.endLater(forUs, () => {
      disk.blockUs -= blockUs;
    });
  },
  heal: (world) => {
    for (const { disk } of world.processes) disk.blockUs = 0;
  },
  describe: ({ node, blockUs, forUs }, words) =>
    `block ${words.node(node)} for ${duration(blockUs)} at each write${lasting(forUs)}`,
  draw: [
    'blocking-disk',
    (random) => ({
      type: 'blockingDisk',
      node: random.node(),
      forUs: random.span(2),
      blockUs: 1 + random.stream.below(random.reactionUs),
    }),
  ],
};
