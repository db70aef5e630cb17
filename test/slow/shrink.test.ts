// The shrinker on its hardest cases.

import { expect, test } from 'vitest';
import { shrinkCase } from '../../src/debug/shrink/shrink-case.ts';
import { raftSystem } from '../../src/systems/raft/system.ts';
import { MEMBERSHIP_BUG_CASES, savedRun } from '../debug/shrink/saved-cases.ts';
import { known } from '../support/failing.ts';

test.each(MEMBERSHIP_BUG_CASES)('%s shrinks to at most twelve faults, requests and decisions', (name) => {
  const { faults, operations, decisions } = known(shrinkCase(savedRun(name), raftSystem, 60_000).after);
  expect(faults + operations + decisions).toBeLessThanOrEqual(12);
});
