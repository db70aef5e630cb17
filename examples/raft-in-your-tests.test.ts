/**
 * Whitewater in your own tests, with vitest and fast-check. `plan()` generates faults for a cluster, and
 * `toSurvive()` runs them and fails if a checker reports a violation. To see a test fail with only the
 * necessary faults, plant a bug in Raft:
 *
 *     plan({ profile: 'crashes', mutant: 'vote-not-persisted' })
 */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { runPlan } from 'whitewater';
import { plan, type PlanOptions } from 'whitewater/fast-check';
import 'whitewater/vitest';

/** A run takes milliseconds, but shrinking a failure can take longer than vitest's default of 5 seconds. */
const TIMEOUT_MS = 120_000;

/** Every plan contains crashes and restarts. */
export const survives = (options: PlanOptions = {}) =>
  fc.property(plan({ profile: 'crashes', ...options }), (drawn) => {
    expect(drawn).toSurvive();
  });

test(
  'Raft survives crashes',
  () => {
    fc.assert(survives(), { numRuns: 30 });
  },
  TIMEOUT_MS,
);

test(
  'Raft serves its clients under all kinds of faults',
  () => {
    fc.assert(
      fc.property(plan(), (drawn) => runPlan(drawn).ok),
      { numRuns: 30 },
    );
  },
  TIMEOUT_MS,
);
