/**
 * Each sync that begins during the fault takes `extraUs` longer.
 */
import { NEVER_US } from '../plan-parts.ts';
import { duration, inMs, lasting } from '../words.ts';
import type { FaultType } from './fault-type.ts';
import { micros, target } from './fields.ts';

const fields = { node: target, extraUs: micros, forUs: micros };

export const slowDisk: FaultType<typeof fields, 'slow-disk', 'slowDisk'> = {
  fields,
  inject(world, { node, extraUs, forUs }, nodeOf) {
    const { disk } = world.process(nodeOf(node));
    disk.extraUs += extraUs;
    world.endLater(forUs, () => {
      disk.extraUs -= extraUs;
    });
  },
  heal: (world) => {
    for (const { disk } of world.processes) disk.extraUs = 0;
  },
  describe: ({ node, extraUs, forUs }, words) =>
    `slow down the disk of ${words.node(node)}${lasting(forUs)} (each sync takes ${duration(extraUs)} longer)`,
  sentence: ({ node, extraUs, forUs }, words) =>
    'each disk sync ' +
    `of ${words.node(node)} takes ${duration(extraUs)} longer${forUs === NEVER_US ? '' : lasting(forUs)}`,
  script: ({ node, extraUs, forUs }) => [
    'slowDisk',
    node,
    inMs(extraUs),
    { forMs: forUs === NEVER_US ? undefined : inMs(forUs) },
  ],
  draw: [
    'slow-disk',
    (random) => ({
      type: 'slowDisk',
      node: random.node(),
      extraUs: 1 + random.stream.below(random.reactionUs),
      forUs: random.span(),
    }),
  ],
};
