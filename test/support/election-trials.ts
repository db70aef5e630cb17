// Elections after the crash of a leader, in a world like that of the paper's measurements.

import { LOGCABIN } from '../../src/experiments/election-timeouts.ts';
import type { ExperimentWorld } from '../../src/experiments/experiment-world.ts';
import { failover, type FailoverSample } from '../../src/experiments/failover.ts';

export const WORLD: ExperimentWorld = {
  nodes: 5,
  heartbeatUs: 75_000,
  electionTimeoutMinUs: 150_000,
  electionTimeoutMaxUs: 300_000,
  oneWay: LOGCABIN.oneWay,
  sync: LOGCABIN.sync,
  lossPpm: 0,
};

export function trials(count: number, world: ExperimentWorld, shortLogs: number): readonly FailoverSample[] {
  return Array.from({ length: count }, (_, i) => failover({ type: 'failover', seed: `test/${i}`, world, shortLogs }));
}
