/**
 * One of the durable records in the journal becomes unreadable. The node notices it by the record's checksum
 * when it boots next: it receives `Damaged` in place of the record, and may refuse to run.
 */
import type { FaultType } from './fault-type.ts';
import { target } from './fields.ts';

const fields = { node: target };

export const bitRot: FaultType<typeof fields, 'bit-rot', 'bitRot'> = {
  fields,
  inject: (world, { node }, nodeOf) => {
    world.digest.word(world.process(nodeOf(node)).disk.rot());
  },
  describe: ({ node }, words) => `damage a synced record on the disk of ${words.node(node)}`,
  drawSeries: [
    'bit-rot',
    (random, at) => random.crashAfter({ at, type: 'bitRot', node: random.node() }),
    // A cluster that has lost most of its disks for good can show nothing more.
    (nodes) => Math.max(1, Math.floor((nodes.length - 1) / 3)),
  ],
  fixed: true,
};
