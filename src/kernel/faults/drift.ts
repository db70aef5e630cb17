/**
 * From now on, the clocks of the node run faster or slower than true time. Timers that are already set keep
 * their true time.
 */
import type { FaultType } from './fault-type.ts';
import { driftPpm, target } from './fields.ts';

const fields = { node: target, ppm: driftPpm };

export const drift: FaultType<typeof fields, 'drift', 'drift'> = {
  fields,
  inject: (world, { node, ppm }, nodeOf) => {
    world.process(nodeOf(node)).clock.setDrift(ppm, world.nowUs);
  },
  describe: ({ node, ppm }, words) =>
    `let the clock of ${words.node(node)} run ${Math.abs(ppm)} ppm ${ppm < 0 ? 'slow' : 'fast'}`,
  script: ({ node, ppm }) => ['drift', node, ppm],
  draw: ['drift', (random) => ({ type: 'drift', node: random.node(), ppm: random.stream.between(-100_000, 100_000) })],
};
