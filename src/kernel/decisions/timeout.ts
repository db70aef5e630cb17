/**
 * How long a timer runs, on the clock of its node. The protocol gives the range.
 */
import type { Micros } from '../../protocol.ts';
import type { NodeTimer } from '../node-process.ts';
import { NEVER_US } from '../plan-parts.ts';
import { duration } from '../words.ts';
import type { Decision } from './decision.ts';
import { time } from './ranges.ts';

export const timeout: Decision<Pick<NodeTimer, 'node' | 'minUs' | 'maxUs'>, Micros> = {
  draw: ({ stream }, { minUs, maxUs }) => stream.between(minUs, maxUs),
  /** Nodes time out in their order. */
  idle: ({ node, minUs, maxUs }, { nodes, isStill }) =>
    isStill && minUs < maxUs ? NEVER_US : minUs + Math.floor(((maxUs - minUs) * nodes.indexOf(node)) / nodes.length),
  subject: 'timer',
  name: (n, timer) => `${timer}/${n}`,
  range: time,
  describe: (value, { nth, timer, node }) =>
    `the ${nth} ${timer} timeout of node ${node} is ${duration(Number(value))}`,
};
