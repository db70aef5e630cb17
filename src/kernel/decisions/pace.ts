/**
 * The time until the next operation of a client.
 */
import { drawnLatency, type LatencyDecision } from './latency.ts';
import { time } from './ranges.ts';

export const pace: LatencyDecision = { ...drawnLatency, subject: 'client', name: (n) => `pace/${n}`, range: time };
