/**
 * Protocols do not promise to survive this. Syncs that end during the fault report their records as durable,
 * but keep nothing. The next crash loses these records and all later ones, unless a working sync has made
 * them durable by then.
 */
import { lasting } from '../words.ts';
import type { FaultType } from './fault-type.ts';
import { micros, target } from './fields.ts';

const fields = { node: target, forUs: micros };

export const lyingSync: FaultType<typeof fields, 'lying-sync', 'lyingSync'> = {
  fields,
  inject(world, { node, forUs }, nodeOf) {
    const { disk } = world.process(nodeOf(node));
    disk.lies++;
    world.endLater(forUs, () => {
      disk.lies--;
    });
  },
  heal: (world) => {
    for (const { disk } of world.processes) disk.lies = 0;
  },
  describe: ({ node, forUs }, words) =>
    `let the disk of ${words.node(node)} report syncs that it has not done${lasting(forUs)}`,
  /** The nodes crash shortly before or after their disks work again. */
  drawSeries: [
    'lying-sync',
    (random, atUs) => {
      const { nodes, reactionUs, stream } = random;
      const forUs = reactionUs + random.span(2);
      const downAtUs = atUs + forUs - stream.below(reactionUs);
      return random
        .shuffled()
        .slice(0, stream.between(1, nodes.length))
        .flatMap((node) => [
          { at: atUs, type: 'lyingSync', node, forUs },
          { at: downAtUs + random.shortSpan(), type: 'crash', node, downUs: random.shortSpan() },
        ]);
    },
  ],
  fixed: true,
};
