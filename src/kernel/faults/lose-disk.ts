/**
 * Protocols do not promise to survive this. The node crashes, and restarts after `downUs` with its old id and
 * an empty journal, even if it had refused to run on the old journal.
 */
import { restarting } from '../words.ts';
import type { FaultType } from './fault-type.ts';
import { micros, target } from './fields.ts';

const fields = { node: target, downUs: micros };

export const loseDisk: FaultType<typeof fields, 'lost-disk', 'loseDisk'> = {
  fields,
  inject(world, { node, downUs }, nodeOf) {
    const process = world.process(nodeOf(node));
    world.crash(process);
    process.disk.lose();
    process.refused = false;
    world.restart(process, world.nowUs + downUs);
  },
  describe: ({ node, downUs }, words) =>
    `replace the disk of ${words.node(node)} with an empty one${restarting(downUs)}`,
  /** One node, or up to half of the nodes and one more, one after the other. */
  drawSeries: [
    'lost-disk',
    (random, atUs) => {
      const count = random.stream.pick([1, 1, 1 + Math.floor(random.nodes.length / 2)]);
      return random
        .shuffled()
        .slice(0, count)
        .map((node) => ({ at: atUs + random.shortSpan(), type: 'loseDisk', node, downUs: random.shortSpan() }));
    },
  ],
  fixed: true,
};
