// Some mutants prove that a condition of the simulated world is needed: campaigns find them only with it.
import { expect, test } from 'vitest';
import { present } from '../../../../src/base/assert.ts';
import { reaches } from '../../../../src/run/kills.ts';
import { findProfile } from '../../../../src/run/profile.ts';
import { run } from '../../../../src/run/run.ts';
import { drawCase } from '../../../../src/run/swarm.ts';
import { raftSystem } from '../../../../src/systems/raft/system.ts';

const SEEDS = Array.from({ length: 500 }, (_, seed) => seed);

test.each([
  ['heartbeat-cancels-snapshot', 'links that keep their order', 'network', { fifo: false }],
  ['late-copy-executed', 'duplicated requests', 'workload', { duplicatePpm: 0 }],
  ['read-asked-again', 'repeated reads', 'workload', { attempts: 1, duplicatePpm: 0 }],
  // The open operations of one client follow each other's redirects, so they can also stay with a node.
  ['gives-in-to-retries', 'clients that stay with a node', 'workload', { attemptsPerNode: 1, loop: 'closed' }],
  ['gap-refused', 'gaps among unsynced records', 'disk', { gapPpm: 0 }],
] as const)('%s is found only with %s', (mutant, _condition, part, without) => {
  const { profile: name = 'default' } = present(raftSystem.mutants.find(({ id }) => id === mutant), mutant);
  const profile = present(findProfile(raftSystem, name), name);
  const isFound = (seed: number, changes: object): boolean => {
    const drawn = drawCase(raftSystem, profile, seed, 'outcome', { mutant });
    const plan = { ...drawn.plan, [part]: { ...drawn.plan[part], ...changes } };
    return reaches(run({ ...drawn, plan }, raftSystem).violations, 'outcome');
  };
  expect(SEEDS.some((seed) => isFound(seed, {}))).toBe(true);
  expect(SEEDS.filter((seed) => isFound(seed, without))).toEqual([]);
});
