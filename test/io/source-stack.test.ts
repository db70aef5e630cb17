// Stack traces name our source files and lines, although the program runs from rewritten bundles.

import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { Worker } from 'node:worker_threads';
import { expect, test } from 'vitest';
import { packagePath, packageUrl } from '../../src/io/package-files.ts';
import { sourceStack } from '../../src/io/source-stack.ts';
import { folder } from '../support/folder.ts';
import { savedText } from '../support/saved-case.ts';

const MAIN = packagePath('dist/cli/main.js');
const MAPS = '--enable-source-maps';

const node = (...args: readonly string[]) => spawnSync(process.execPath, args, { encoding: 'utf8', env: {} });

/** For each frame in our source: its file, and the text of its line from its column on. */
function framesOf(stack: string): readonly string[] {
  return [...stack.matchAll(/^ +at (?:.*\()?(\/.*\.ts):(\d+):(\d+)\)?$/gm)].map(([, file = '', line, column]) => {
    const text = readFileSync(file, 'utf8').split('\n')[Number(line) - 1] ?? '';
    return `${relative(packagePath('.'), file)}: ${text.slice(Number(column) - 1)}`;
  });
}

function stackAt(place: string): string {
  return sourceStack(Object.assign(new Error(), { stack: `Error\n    at ${place}` }));
}

function written(name: string, text: string): string {
  const file = join(folder(), name);
  writeFileSync(file, text);
  return file;
}

test('the first function that the build has moved in each chunk is found at its declaration', () => {
  const found = readdirSync(packagePath('dist/chunks')).flatMap((chunk) => {
    const url = packageUrl(`dist/chunks/${chunk}`);
    const lines = readFileSync(url, 'utf8').split('\n');
    const line = lines.findIndex((text) => /^const (\w+) = function \1\(/.test(text));
    // esbuild appends a number to a name that two files use.
    const match = /(?<= = function )\w+?(?=\d*\()/.exec(lines[line] ?? '');
    if (match === null) return [];
    return [{ name: match[0], frames: framesOf(stackAt(`${url.href}:${line + 1}:${match.index + 1}`)) }];
  });
  expect(found.length).toBeGreaterThan(20);
  for (const { name, frames } of found) expect(frames).toEqual([expect.stringContaining(`.ts: ${name}`)]);
});

test('the command names the place of its own bug', () => {
  const broken = written('broken.cjs', 'process.stdout.write = () => { throw new Error("broken"); };');
  const { stderr } = node('--require', broken, MAIN, '--version');
  expect(stderr).toContain('this is a bug in whitewater: Error: broken');
  expect(framesOf(stderr)).toEqual([expect.stringMatching(/^src\/cli\/main\.ts: write\(/)]);
});

test('the error of a worker thread names our source', async () => {
  const worker = new Worker(packageUrl('dist/loading/histories/history-worker.js'));
  worker.postMessage(null);
  const [error] = (await once(worker, 'error')) as [Error];
  expect(framesOf(sourceStack(error)).at(-1)).toMatch(/^src\/loading\/histories\/history-worker\.ts: judgeFile\(/);
  expect(sourceStack(error)).not.toContain('/dist/');
});

test('Node.js finds the source maps of the package', () => {
  const { href } = packageUrl('dist/index.js');
  const script = `import { defineConsensusSystem } from '${href}'; defineConsensusSystem({});`;
  expect(framesOf(node(MAPS, written('user.mjs', script)).stderr).at(-1)).toMatch(
    /^src\/consensus\/define\.ts: checkersOf\(contract\)/,
  );
});

test.each([
  ['user.mjs', []],
  ['user.mjs', [MAPS]],
  ['user.ts', []],
])('an error below the code of %s is reported at its place in that file (options: %j)', (name, options) => {
  const file = written(name, "import { defineConsensusSystem } from 'whitewater';\n\ndefineConsensusSystem({});\n");
  const { stderr } = node(...options, MAIN, 'replay', written('case.json', savedText), '--system', file);
  expect(stderr).toContain(`${name}:3:1: `);
});

test('a replay prints the same with and without the source maps of Node.js', () => {
  const args = [MAIN, 'replay', written('case.json', savedText), '--json'];
  const { stdout } = node(...args);
  expect(stdout).toContain('"digest"');
  expect(node(MAPS, ...args).stdout).toBe(stdout);
});

test.each([`${packageUrl('dist/missing.js').href}:1:1`, 'file:///elsewhere/user.js:3:7', 'node:fs:1:1'])(
  'the frame %s stays as it is',
  (place) => {
    expect(stackAt(place)).toBe(`Error\n    at ${place}`);
  },
);
