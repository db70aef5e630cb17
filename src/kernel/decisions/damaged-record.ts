/**
 * Which of the durable records a fault damages. 0 is the oldest one.
 */
import { nth } from '../words.ts';
import type { Decision } from './decision.ts';
import { wholeNumber } from './ranges.ts';

export const damagedRecord: Decision<number, number> = {
  draw: (streams, records) => streams.apart('damage').below(Math.max(1, records)),
  idle: (records) => Math.max(0, records - 1),
  subject: 'disk',
  name: (n) => `damage/${n}/record`,
  range: wholeNumber,
  describe: (value, parts) =>
    `the ${parts.nth} damage to the disk of node ${parts.node} affects the ${nth(Number(value) + 1)} possible record`,
};
