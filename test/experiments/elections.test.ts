// Simulated elections. elections.long.test.ts compares their statistics with the paper and the dissertation.

import { describe, expect, test } from 'vitest';
import { distributionOf, meanOf } from '../../src/base/statistics.ts';
import { electionTimeouts } from '../../src/experiments/election-timeouts.ts';
import { failover, type FailoverTrial } from '../../src/experiments/failover.ts';
import { FIGURE_16 } from '../../src/experiments/paper.ts';
import { runTrial } from '../../src/experiments/trial.ts';
import { trials, WORLD } from '../support/election-trials.ts';

describe('a trial', () => {
  const trial: FailoverTrial = { type: 'failover', seed: 'one', world: WORLD, shortLogs: 2 };

  test('comes to the same for the same seed, and to something else for another', () => {
    expect(failover(trial)).toEqual(failover(trial));
    expect(failover({ ...trial, seed: 'other' }).leaderlessUs).not.toBe(failover(trial).leaderlessUs);
  });

  test('lasts at least the shortest timeout from the last heartbeat, so at least half of it from the crash', () => {
    for (const { leaderlessUs, terms } of trials(100, WORLD, 2)) {
      expect(leaderlessUs).toBeGreaterThan(WORLD.electionTimeoutMinUs - WORLD.heartbeatUs);
      expect(terms).toBeGreaterThanOrEqual(1);
    }
  });

  test("takes longer where two of the survivors can't win", () => {
    const mean = (shortLogs: number): number =>
      meanOf(trials(200, WORLD, shortLogs).map(({ leaderlessUs }) => leaderlessUs ?? 0));
    expect(mean(2)).toBeGreaterThan(1.1 * mean(0));
  });
});

describe('the comparison with Figure 16', () => {
  test('is made of as many trials a row as are asked for, and a tenth of them where the paper has so', () => {
    const experiment = electionTimeouts(20, 5);
    const result = experiment.fold(experiment.trials.map(runTrial));
    expect(result.rows.map(({ name, trials: count }) => [name, count])).toEqual(
      FIGURE_16.map(({ name }) => [name, name === '150-150' ? 2 : 20]),
    );
    expect(result.broadcastMs).toBeGreaterThan(12);
    expect(result.broadcastMs).toBeLessThan(18);
    expect(result.rows.map(({ cumulative }) => cumulative.at(-1)?.[1])).toEqual(FIGURE_16.map(() => 1));
  });
});

test('without random timeouts, no leader is elected for a long time', () => {
  const same = { ...WORLD, electionTimeoutMaxUs: WORLD.electionTimeoutMinUs + 300 };
  const locked = distributionOf(trials(30, same, 2).map(({ leaderlessUs }) => leaderlessUs ?? 0));
  const spread = distributionOf(trials(30, WORLD, 2).map(({ leaderlessUs }) => leaderlessUs ?? 0));
  expect(locked?.p50).toBeGreaterThan(5 * (spread?.p50 ?? Infinity));
});
