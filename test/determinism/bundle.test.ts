// The build rewrites its bundles (scripts/constants.mjs). That must not change what the program does.
// bundle.long.test.ts compares more runs.

import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { drawCase } from '../../src/run/plans/swarm.ts';
import { run } from '../../src/run/run.ts';
import { raftSystem } from '../../src/systems/raft/system.ts';
import { bundled, imported } from '../support/bundled.ts';
import { folder } from '../support/folder.ts';

interface Script {
  readonly withConstants: (files: readonly { path: string; text: string }[]) => ReadonlyMap<string, string>;
}

const EMPTY_MAP = JSON.stringify({ version: 3, sources: [], names: [], mappings: '' });
const SHARED = `
// src/counter.ts
var count = 0;
var pair = 0;
var STEP = twice(1);
function twice(value) { return 2 * value; }
function raise() { count += STEP; [pair] = [count]; }
// node_modules/library/index.js
var early = early ?? 'set';
export { count, pair, raise, early };
`;
const MAIN = `#!/usr/bin/env node
import { count, pair, raise as more, early } from './shared.mjs';
// src/main.ts
more();
console.log(count, pair, early);
`;

test('only names of our own code that never change become constants', async () => {
  const { withConstants } = await imported<Script>('scripts/constants.mjs');
  const directory = folder();
  const main = join(directory, 'main.mjs');
  const files = [
    { path: join(directory, 'shared.mjs'), text: SHARED },
    { path: main, text: MAIN },
  ];
  const bundles = withConstants(files.flatMap((file) => [file, { path: `${file.path}.map`, text: EMPTY_MAP }]));
  for (const [path, text] of bundles) writeFileSync(path, text);
  const constants = [...[...bundles.values()].join('\n').matchAll(/^const (\w+)/gm)].map(([, name]) => name);
  expect(constants).toEqual(['twice', 'raise', 'STEP', 'more']);
  expect(execFileSync(process.execPath, [main], { encoding: 'utf8', env: {} })).toBe('2 2 set\n');
});

test('the bundles of the package are rewritten', () => {
  const chunks = readdirSync('dist/chunks').map((name) => readFileSync(join('dist/chunks', name), 'utf8'));
  expect(chunks.some((text) => text.includes('const drive = function drive('))).toBe(true);
});

test('the bundles and the source give the same outcome in every profile', () => {
  for (const profile of raftSystem.profiles) {
    const testCase = drawCase(raftSystem, profile, 1, 'outcome', {});
    expect(bundled.run(testCase, bundled.raftSystem)).toEqual(run(testCase, raftSystem));
  }
});
