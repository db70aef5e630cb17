/**
 * The node is switched off for good: it leaves the cluster, and no restart or heal brings it back.
 */
import type { FaultType } from './fault-type.ts';
import { target } from './fields.ts';

const fields = { node: target };

export const retire: FaultType<typeof fields, 'permanent-failure', 'retire'> = {
  fields,
  inject(world, { node }, nodeOf) {
    const process = world.process(nodeOf(node));
    if (process.retired) return;
    process.retired = true;
    world.clients.retire(process.id);
    world.crash(process);
    world.hooks.retired?.(process.id);
  },
  describe: ({ node }, words) => `shut down ${words.node(node)} for good`,
  sentence: ({ node }, words) => `${words.node(node)} is shut down for good`,
  shownBy: 'retired',
  /** A member fails for good. If more nodes did, the others might be unable to form a majority. */
  drawSeries: [
    'permanent-failure',
    (random, at) => [{ at, type: 'retire', node: random.node() }],
    (nodes) => (nodes.length > 2 ? 1 : 0),
  ],
  fixed: true,
};
