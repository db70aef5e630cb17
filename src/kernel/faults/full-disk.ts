/**
 * The disk accepts no new records. A node that tries to write one crashes at that write, and none of it is
 * kept. The node restarts after `downUs` each time; without that, when something else restarts it. Earlier
 * writes are synced as usual. If two of these faults overlap, `downUs` of the later one applies.
 */
import { duration, lasting } from '../words.ts';
import type { FaultType } from './fault-type.ts';
import { count, MAX_US, micros, target } from './fields.ts';

const fields = { node: target, forUs: micros, downUs: count(1, MAX_US).exactOptional() };

export const fullDisk: FaultType<typeof fields, 'full-disk', 'fullDisk'> = {
  fields,
  inject(world, { node, forUs, downUs }, nodeOf) {
    const { disk } = world.process(nodeOf(node));
    disk.fills++;
    disk.fullDownUs = downUs;
    world.endLater(forUs, () => {
      disk.fills--;
    });
  },
  heal: (world) => {
    for (const { disk } of world.processes) disk.fills = 0;
  },
  describe({ node, forUs, downUs }, words) {
    const down = downUs === undefined ? '' : ` for ${duration(downUs)}`;
    return `fill the disk of ${words.node(node)}${lasting(forUs)} (each write crashes the node${down})`;
  },
  draw: [
    'full-disk',
    (random) => ({ type: 'fullDisk', node: random.node(), forUs: random.span(2), downUs: random.shortSpan() }),
  ],
};
