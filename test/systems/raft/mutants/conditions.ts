// Some mutants prove that a condition of the simulated world is needed: campaigns find them only with it.
import { expect, test } from 'vitest';
import { present } from '../../../../src/base/assert.ts';
import { reaches } from '../../../../src/facts/severity.ts';
import type { Plan } from '../../../../src/kernel/plan.ts';
import { findProfile } from '../../../../src/run/plans/profile.ts';
import { drawCase } from '../../../../src/run/plans/swarm.ts';
import { run } from '../../../../src/run/run.ts';
import { raftSystem } from '../../../../src/systems/raft/system.ts';

const SEEDS = Array.from({ length: 500 }, (_, seed) => seed);

type Change = (plan: Plan) => Plan;

function setting<Part extends 'network' | 'workload' | 'disk'>(part: Part, values: Partial<Plan[Part]>): Change {
  return (plan) => ({ ...plan, [part]: { ...plan[part], ...values } });
}

const CONDITIONS: readonly (readonly [mutant: string, condition: string, without: Change])[] = [
  ['heartbeat-cancels-snapshot', 'links that keep their order', setting('network', { fifo: false })],
  ['late-copy-executed', 'duplicated requests', setting('workload', { duplicatePpm: 0 })],
  // A read is repeated by its client, or by the network.
  ['read-asked-again', 'repeated reads', setting('workload', { attempts: 1, duplicatePpm: 0 })],
  // In an open loop, a redirect for one operation also sends the client's other operations back to that node.
  ['gives-in-to-retries', 'clients that stay with a node', setting('workload', { attemptsPerNode: 1, loop: 'closed' })],
  ['gap-refused', 'gaps among unsynced records', setting('disk', { gapPpm: 0 })],
  ['gap-closed-up', 'gaps among unsynced records', setting('disk', { gapPpm: 0 })],
];

/** Without its condition, a mutant must pass the first seed that shows it, and the first `count` seeds. */
export function testConditions(count: number): void {
  test.each(CONDITIONS)('%s is found only with %s', (mutant, _condition, without) => {
    const { profile: name = 'default' } = present(
      raftSystem.mutants.find(({ id }) => id === mutant),
      mutant,
    );
    const profile = present(findProfile(raftSystem, name), name);
    const isFound = (seed: number, change: Change): boolean => {
      const drawn = drawCase(raftSystem, profile, seed, 'outcome', { mutant });
      return reaches(run({ ...drawn, plan: change(drawn.plan) }, raftSystem).violations, 'outcome');
    };
    const first = SEEDS.find((seed) => isFound(seed, (plan) => plan));
    expect(first).toBeDefined();
    const tried = SEEDS.filter((seed) => seed < count || seed === first);
    expect(tried.filter((seed) => isFound(seed, without))).toEqual([]);
  });
}
