/**
 * Cuts the link in one direction.
 */
import { inMs, lasting } from '../words.ts';
import type { FaultType } from './fault-type.ts';
import { micros, target } from './fields.ts';
import { closeLinks, linkBetween, separated } from './links.ts';

const fields = { from: target, to: target, forUs: micros.exactOptional() };

export const cut: FaultType<typeof fields, 'one-way-cut', 'cut'> = {
  fields,
  inject(world, { from, to, forUs }, nodeOf) {
    closeLinks(world, 'blocks', linkBetween(world, nodeOf(from), nodeOf(to)), forUs);
  },
  describe: ({ from, to, forUs }, words) =>
    `cut the link from ${words.node(from)} to ${words.node(to)}${lasting(forUs)}`,
  sentence: ({ from, to, forUs }, words) =>
    `the link from ${words.node(from)} to ${words.node(to)} is cut${lasting(forUs)}`,
  separates: separated,
  script: ({ from, to, forUs }) => ['cut', from, to, { forMs: inMs(forUs) }],
  draw: ['one-way-cut', (random) => ({ type: 'cut', from: random.node(), to: random.node(), forUs: random.span(2) })],
};
