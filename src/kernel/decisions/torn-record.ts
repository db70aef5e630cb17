/**
 * Whether the first record that a crash destroys remains on disk as a torn record.
 */
import type { Ppm } from '../plan-parts.ts';
import type { Decision } from './decision.ts';
import { flag } from './ranges.ts';

export const tornRecord: Decision<Ppm, boolean> = {
  draw: ({ stream }, tornPpm) => stream.chance(tornPpm),
  idle: () => false,
  subject: 'disk',
  name: (n) => `crash/${n}/torn`,
  range: flag,
  describe: (value, { nth, node }) =>
    `the ${nth} crash of node ${node} leaves ${value === true ? 'a' : 'no'} torn record`,
};
