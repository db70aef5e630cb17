// The whole experiment `reads`, with a few seeds.

import { expect, test } from 'vitest';
import { reads } from '../../src/experiments/reads.ts';
import { runTrial } from '../../src/experiments/trial.ts';

test('the experiment has a row for each way, and finds each to be as theory promises', () => {
  const experiment = reads(4, 0);
  const { rows } = experiment.fold(experiment.trials.map(runTrial));
  expect(
    rows.map(({ way, roundTrips, syncs, runs, asPromised }) => [way, roundTrips, syncs, runs, asPromised]),
  ).toEqual([
    ['log', 1, 1, 4, true],
    ['readIndex', 1, 0, 4, true],
    ['lease', 0, 0, 4, true],
    ['follower', 2, 0, 4, true],
    ['stale', 0, 0, 4, true],
  ]);
});
