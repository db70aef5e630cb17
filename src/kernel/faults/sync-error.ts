/**
 * The running sync fails when it ends, or the next one if none is running. The node crashes, and nothing that
 * waits for the sync is released. Unsynced records survive or not, as in any crash. The node restarts after
 * `downUs`; without that, when something else restarts it.
 */
import { restarting } from '../words.ts';
import type { FaultType } from './fault-type.ts';
import { micros, target } from './fields.ts';

const fields = { node: target, downUs: micros.exactOptional() };

export const syncError: FaultType<typeof fields, 'sync-error', 'syncError'> = {
  fields,
  inject: (world, { node, downUs }, nodeOf) => {
    world.process(nodeOf(node)).disk.error = { downUs };
  },
  heal: (world) => {
    for (const { disk } of world.processes) disk.error = null;
  },
  describe: ({ node, downUs }, words) => `let the next sync of ${words.node(node)} fail${restarting(downUs)}`,
  draw: ['sync-error', (random) => ({ type: 'syncError', node: random.node(), downUs: random.span() })],
};
