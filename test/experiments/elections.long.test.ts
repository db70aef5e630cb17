// The statistics of many simulated elections agree with those in the paper and the dissertation.

import { describe, expect, test } from 'vitest';
import { ascending, meanOf, wilson } from '../../src/base/statistics.ts';
import { compare } from '../../src/experiments/election-timeouts.ts';
import { type ExperimentWorld, uniform } from '../../src/experiments/experiment-world.ts';
import { FIGURE_16 } from '../../src/experiments/paper.ts';
import { splitVoteChance } from '../../src/experiments/split-votes.ts';
import { trials, WORLD } from '../support/election-trials.ts';

describe('split votes', () => {
  // All timers start at one moment but for the way of the heartbeat, so timeouts are long beside it; disks take no
  // time.
  const spreadUs = 100_000;
  const worldOf = (latency: number): ExperimentWorld => ({
    nodes: 5,
    heartbeatUs: 1_000_000,
    electionTimeoutMinUs: 2_000_000,
    electionTimeoutMaxUs: 2_000_000 + spreadUs,
    oneWay: uniform(latency * spreadUs, latency * spreadUs),
    sync: uniform(1, 1),
    lossPpm: 0,
  });

  test.each([0.01, 0.1, 0.2])(
    'are as frequent as the closed form says where a candidate is heard after %d of the interval',
    (latency) => {
      const samples = trials(1500, worldOf(latency), 0);
      const splits = samples.filter(({ terms }) => terms > 1).length;
      const { low, high } = wilson(splits, samples.length);
      const chance = splitVoteChance(5, 4, latency);
      // Three standard errors where Wilson's interval has two.
      const slack = (high - low) / 4;
      expect(chance).toBeGreaterThanOrEqual(low - slack);
      expect(chance).toBeLessThanOrEqual(high + slack);
    },
  );
});

test('over a wide area a leader is replaced as fast as the dissertation says', () => {
  const world: ExperimentWorld = {
    ...WORLD,
    heartbeatUs: 150_000,
    electionTimeoutMinUs: 300_000,
    electionTimeoutMaxUs: 600_000,
    oneWay: uniform(30_000, 40_000),
    sync: uniform(1, 1),
  };
  const samples = trials(2000, world, 0);
  // The dissertation counts from the last heartbeat on; here the crash comes half an interval later on average.
  const sinceHeartbeat = samples.map(({ leaderlessUs }) => (leaderlessUs ?? 0) + world.heartbeatUs / 2);
  expect(meanOf(sinceHeartbeat) / 1000).toBeGreaterThan(450);
  expect(meanOf(sinceHeartbeat) / 1000).toBeLessThan(510);
  const late = samples.filter(({ leaderlessUs }) => (leaderlessUs ?? Infinity) > 1_500_000).length;
  expect(late / samples.length).toBeLessThan(0.004);
});

describe('the comparison with Figure 16', () => {
  const row = FIGURE_16.find(({ name }) => name === '150-300');
  if (row === undefined) throw new Error('the row is there');

  test("finds a sample within that is of one kind with the paper's, and none that is slower by a tenth", () => {
    const ms = trials(1000, WORLD, 2).map(({ leaderlessUs }) => (leaderlessUs ?? 0) / 1000);
    expect(compare(row, ascending(ms)).filter(({ within }) => !within)).toEqual([]);
    expect(
      compare(row, ascending(ms.map((value) => 1.1 * value)))
        .filter(({ within }) => !within)
        .map(({ figure }) => figure),
    ).toEqual(expect.arrayContaining(['p50', 'mean']));
  });

  test('has an interval around each figure, open above for the greatest value', () => {
    const ms = trials(300, WORLD, 2).map(({ leaderlessUs }) => (leaderlessUs ?? 0) / 1000);
    for (const { figure, ms: ours, lowMs, highMs } of compare(row, ascending(ms))) {
      expect(lowMs).toBeLessThanOrEqual(ours);
      if (figure === 'max') expect(highMs).toBeNull();
      else expect(highMs ?? Infinity).toBeGreaterThanOrEqual(ours);
    }
  });
});
