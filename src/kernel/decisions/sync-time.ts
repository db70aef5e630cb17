/**
 * How long a sync takes.
 */
import { duration } from '../words.ts';
import { drawnLatency, type LatencyDecision } from './latency.ts';
import { time } from './ranges.ts';

export const syncTime: LatencyDecision = {
  ...drawnLatency,
  subject: 'disk',
  name: (n) => `sync/${n}/time`,
  range: time,
  describe: (value, { nth, node }) => `the ${nth} sync of node ${node} takes ${duration(Number(value))}`,
};
