// Programs as other people write them for Maelstrom run without changes, and no checker reports anything.
import { expect, test } from 'vitest';
import type { Draw } from '../../../src/kernel/choices.ts';
import type { NemesisName } from '../../../src/systems/maelstrom/vocabulary.ts';
import type { WorkloadName } from '../../../src/systems/maelstrom/workloads/workload-names.ts';
import { WORKLOADS } from '../../../src/systems/maelstrom/workloads/workloads.ts';
import { runMaelstrom, systemOf } from '../../support/maelstrom.ts';

type Example = readonly [workload: WorkloadName, file: string, nemesis: readonly NemesisName[]];

const PROGRAMS: readonly Example[] = [
  ['echo', 'commonjs/echo.js', ['partition', 'crash']],
  ['unique-ids', 'commonjs/unique-ids.js', ['partition', 'crash']],
  ['broadcast', 'commonjs/broadcast.js', ['partition']],
  ['broadcast', 'modules/broadcast-gossip.mjs', ['partition']],
  ['g-set', 'commonjs/g-set.js', ['partition']],
  ['pn-counter', 'commonjs/pn-counter.js', ['partition']],
  ['g-counter', 'modules/g-counter.mjs', ['partition', 'crash']],
  ['lin-kv', 'modules/lin-kv.mjs', ['partition', 'crash', 'pause']],
  ['kafka', 'modules/kafka.mjs', ['partition', 'crash']],
  ['txn-list-append', 'modules/txn-list-append.mjs', ['partition', 'crash', 'pause']],
  ['txn-rw-register', 'modules/txn-rw-register.mjs', ['partition', 'crash', 'pause']],
];

test.each(PROGRAMS)('%s: %s passes', async (workload, file, nemesis) => {
  const system = await systemOf(`test/systems/maelstrom/nodes/javascript/${file}`);
  for (const seed of [1, 2]) {
    const { verdict, violations, goals } = runMaelstrom(system, { workload, seed, nemesis });
    expect([seed, verdict, violations]).toEqual([seed, 'passed', []]);
    expect(goals['a client was answered']).toBeGreaterThan(20);
  }
});

test('the same seed gives the same run', async () => {
  const system = await systemOf('test/systems/maelstrom/nodes/javascript/modules/broadcast-gossip.mjs');
  const digests = [1, 2, 1].map(
    (seed) => runMaelstrom(system, { workload: 'broadcast', seed, nemesis: ['partition'] }).digest,
  );
  expect(digests[2]).toBe(digests[0]);
  expect(digests[1]).not.toBe(digests[0]);
});

test.each([
  ['kafka', 'msg'],
  ['lin-kv', 'value'],
] as const)('more than a hundred clients of %s write different values', (workload, member) => {
  const draw = { below: () => 0, chance: () => false } as unknown as Draw;
  const values = Array.from({ length: 250 }, (_, i) =>
    WORKLOADS[workload].client(i + 1, { readPpm: 0, keys: 1 }),
  ).flatMap((client) => [1, 2, 3].map((ordinal) => client.draw(ordinal, draw)[member]));
  expect(new Set(values).size).toBe(values.length);
});
