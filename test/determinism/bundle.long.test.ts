// Most tests run the source, and users run the bundles. Both give the same runs, also of code that Raft does not use.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { present } from '../../src/base/assert.ts';
import { formatCase } from '../../src/run/cases/case.ts';
import { drawCase, type SwarmOptions } from '../../src/run/plans/swarm.ts';
import { run } from '../../src/run/run.ts';
import type { System } from '../../src/system-interface/system.ts';
import { raftSystem } from '../../src/systems/raft/system.ts';
import { whitewater } from '../cli/program.ts';
import { bundled, imported } from '../support/bundled.ts';
import { folder } from '../support/folder.ts';
import { systemOf } from '../support/maelstrom.ts';

const SEEDS = [1, 2, 3];
const LIBRARY = 'examples/libraries/javascript/raft.js';
const NODE = 'examples/maelstrom/raft.mjs';

function caseIn(system: System, name: string | undefined, seed: number, options: SwarmOptions = {}) {
  const profile = system.profiles.find((each) => name === undefined || each.name === name);
  return drawCase(system, present(profile, 'a profile'), seed, 'outcome', options);
}

/** Expects that the command, which loads the system as `--system NAME`, repeats a run of the source. */
async function expectSameRun(system: System, name: string, testCase: ReturnType<typeof caseIn>): Promise<void> {
  const file = join(folder(), 'case.json');
  writeFileSync(file, formatCase(testCase));
  const { digest, events, violations } = run(testCase, system);
  const { replay } = await whitewater('replay', file, '--system', name, '--json');
  expect(events).toBeGreaterThan(100);
  expect(replay).toMatchObject({ digest, events, violations });
}

test('each mutant has the same outcomes', () => {
  const checkers = new Set<string>();
  for (const { id, profile } of raftSystem.mutants) {
    for (const seed of SEEDS) {
      const testCase = caseIn(raftSystem, profile, seed, { mutant: id });
      const outcome = run(testCase, raftSystem);
      expect(bundled.run(testCase, bundled.raftSystem), `${id}, seed ${seed}`).toEqual(outcome);
      for (const { checker } of outcome.violations) checkers.add(checker);
    }
  }
  // The reports of violations were compared too.
  expect(checkers.size).toBeGreaterThan(15);
});

test('a library has the same runs in each of its profiles', async () => {
  const { system } = await imported<{ readonly system: System }>(LIBRARY);
  for (const { name } of system.profiles) await expectSameRun(system, LIBRARY, caseIn(system, name, 1));
});

test('a Maelstrom node has the same runs', async () => {
  const system = await systemOf(NODE);
  const fixed = { settings: { nemesis: ['partition', 'crash'] } };
  for (const seed of SEEDS) await expectSameRun(system, `maelstrom:${NODE}`, caseIn(system, 'lin-kv', seed, { fixed }));
});
