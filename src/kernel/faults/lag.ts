/**
 * Each message that is sent on a link during the fault takes `extraUs` longer. Later messages overtake it, unless the
 * link keeps its order.
 */
import { duration, lasting } from '../words.ts';
import type { FaultType } from './fault-type.ts';
import { micros, target } from './fields.ts';
import { linkBetween } from './links.ts';

const fields = { from: target, to: target, extraUs: micros, forUs: micros };

export const lag: FaultType<typeof fields> = {
  fields,
  inject(world, { from, to, extraUs, forUs }, nodeOf) {
    for (const link of linkBetween(world, nodeOf(from), nodeOf(to))) {
      link.extraUs += extraUs;
      world.endLater(forUs, () => {
        link.extraUs -= extraUs;
      });
    }
  },
  heal: (world) => {
    for (const link of world.network.all) link.extraUs = 0;
  },
  describe: ({ from, to, extraUs, forUs }, words) =>
    `delay messages from ${words.node(from)} to ${words.node(to)} by ${duration(extraUs)}${lasting(forUs)}`,
  sentence: ({ from, to, extraUs, forUs }, words) =>
    `messages from ${words.node(from)} to ${words.node(to)} take ${duration(extraUs)} longer${lasting(forUs)}`,
};
