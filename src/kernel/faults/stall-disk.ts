/**
 * No sync ends during the fault, not even the running one. A sync that is due ends when the fault does. The
 * disk still accepts writes.
 */
import type { Disk } from '../disk.ts';
import { lasting } from '../words.ts';
import type { FaultHost } from './fault-host.ts';
import type { FaultType } from './fault-type.ts';
import { micros, target } from './fields.ts';

const fields = { node: target, forUs: micros };

export const stallDisk: FaultType<typeof fields, 'stalled-disk', 'stallDisk'> = {
  fields,
  inject(world, { node, forUs }, nodeOf) {
    const { disk } = world.process(nodeOf(node));
    disk.stalls++;
    world.endLater(forUs, () => {
      setStalls(world, disk, disk.stalls - 1);
    });
  },
  heal: (world) => {
    for (const { disk } of world.processes) setStalls(world, disk, 0);
  },
  describe: ({ node, forUs }, words) => `stall the disk of ${words.node(node)}${lasting(forUs)}`,
  draw: ['stalled-disk', (random) => ({ type: 'stallDisk', node: random.node(), forUs: random.span(2) })],
};

/** When the last stall ends, so does the sync that it has held. */
function setStalls(world: FaultHost, disk: Disk, stalls: number): void {
  disk.stalls = stalls;
  if (stalls > 0) return;
  const cause = disk.letGo(world.nowUs);
  if (cause !== null) world.queue.push(world.nowUs, cause, disk);
}
