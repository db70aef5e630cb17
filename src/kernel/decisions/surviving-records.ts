/**
 * How many of the unsynced records survive a crash: the first ones, from none to all.
 */
import type { Decision } from './decision.ts';
import { wholeNumber } from './ranges.ts';

export const survivingRecords: Decision<number, number> = {
  draw: ({ stream }, unsynced) => stream.between(0, unsynced),
  idle: (unsynced) => unsynced,
  subject: 'disk',
  name: (n) => `crash/${n}/survivors`,
  range: wholeNumber,
  describe: (value, { nth, node }) =>
    `the ${nth} crash of node ${node} keeps ${value === 0 ? 'no' : Number(value)} ` +
    `unsynced record${value === 0 || value === 1 ? '' : 's'}`,
};
