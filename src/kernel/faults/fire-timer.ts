/**
 * A timer of the node fires now, whether it is set or not.
 */
import type { FaultType } from './fault-type.ts';
import { name, target } from './fields.ts';

const fields = { node: target, timer: name };

export const fireTimer: FaultType<typeof fields, 'fire-timer', 'fireTimer'> = {
  fields,
  inject(world, { node, timer }, nodeOf) {
    const { id, life, up } = world.process(nodeOf(node));
    if (up) world.push(world.nowUs, { type: 'fire', node: id, life, timer });
  },
  describe: ({ node, timer }, words) => `fire the ${timer} timer of ${words.node(node)}`,
  sentence: ({ node, timer }, words) => `the ${timer} timer of ${words.node(node)} fires`,
  shownBy: 'consequences',
  draw: [
    'fire-timer',
    (random) => ({ type: 'fireTimer', node: random.node(), timer: random.stream.pick(random.timers) }),
  ],
};
