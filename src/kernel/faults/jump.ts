/**
 * The wall clock of the node jumps forward, or back if `byUs` is negative.
 */
import { duration } from '../words.ts';
import type { FaultType } from './fault-type.ts';
import { count, MAX_US, target } from './fields.ts';

const fields = { node: target, byUs: count(-MAX_US, MAX_US) };

export const jump: FaultType<typeof fields, 'jump', 'jump'> = {
  fields,
  inject: (world, { node, byUs }, nodeOf) => {
    world.process(nodeOf(node)).clock.jump(byUs);
  },
  describe: ({ node, byUs }, words) =>
    `set the wall clock of ${words.node(node)} ${duration(Math.abs(byUs))} ${byUs < 0 ? 'back' : 'forward'}`,
  draw: [
    'jump',
    (random) => ({ type: 'jump', node: random.node(), byUs: random.stream.between(-10, 10) * random.reactionUs }),
  ],
};
