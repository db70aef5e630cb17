// Mutants of elections and replication in drawn plans: within some seeds of its profile, each one is reported
// by the expected checker.
import { expect, test } from 'vitest';
import { present } from '../../../../src/base/assert.ts';
import { findProfile } from '../../../../src/run/plans/profile.ts';
import { drawCase } from '../../../../src/run/plans/swarm.ts';
import { run } from '../../../../src/run/run.ts';
import { raftSystem } from '../../../../src/systems/raft/system.ts';

const SEEDS = 300;

/** Whether this checker ends one of the runs. */
function isFoundBy(mutant: string, profileName: string, checker: string): boolean {
  const profile = present(findProfile(raftSystem, profileName), profileName);
  for (let seed = 1; seed <= SEEDS; seed++) {
    const { violations } = run(drawCase(raftSystem, profile, seed, 'outcome', { mutant }), raftSystem);
    if (violations.some((violation) => violation.class !== 'rule' && violation.checker === checker)) return true;
  }
  return false;
}

test.each([
  ['term-not-persisted', 'default', 'one-vote-per-term'],
  ['uptodate-length', 'default', 'leader-completeness'],
  ['no-stepdown', 'default', 'liveness-after-heal'],
  ['candidate-ignores-ae', 'default', 'liveness-after-heal'],
  ['fixed-timeout', 'default', 'liveness-after-heal'],
  ['timer-any-vote', 'elections', 'liveness-after-heal'],
  ['prevote-no-checkquorum', 'partitions', 'liveness-under-partitions'],
  ['no-stickiness', 'partitions', 'liveness-under-partitions'],
  ['prevterm-unchecked', 'default', 'log-matching'],
  ['commit-regress', 'reads', 'linearizability-online'],
])('%s is found in the profile "%s" by %s', (mutant, profile, checker) => {
  expect(isFoundBy(mutant, profile, checker)).toBe(true);
});

test.each(['elections', 'partitions'])('no checker reports the correct Raft in the profile "%s"', (name) => {
  const profile = present(findProfile(raftSystem, name), name);
  for (let seed = 1; seed <= 25; seed++) {
    const { violations, verdict } = run(drawCase(raftSystem, profile, seed, 'end', {}), raftSystem);
    expect([verdict, violations], `seed ${seed}`).toEqual(['passed', []]);
  }
});
