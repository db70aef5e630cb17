// The examples in the README and in the tutorials: each command is run, and prints what is quoted below it.

import { spawnSync } from 'node:child_process';
import { copyFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { folder, root } from '../cli/program.ts';
import { textOf } from './markdown.ts';

const main = join(root, 'dist', 'cli', 'main.js');

interface Example {
  readonly command: string;
  /** `...` stands for any number of lines. */
  readonly quoted: readonly string[];
}

function scriptsOf(page: string): readonly string[] {
  return [...textOf(page).matchAll(/```ts\n([^]*?)```/g)].map(([, code = '']) => code);
}

function examplesOf(page: string): readonly Example[] {
  const examples: Example[] = [];
  /** Of the last command; a line of prose ends it. */
  let quoted: string[] = [];
  for (const line of textOf(page).split('\n')) {
    const command = /^ {4}\$ (?:whitewater|node dist\/cli\/main\.js) (.*)$/.exec(line)?.[1];
    if (command !== undefined) {
      quoted = [];
      examples.push({ command, quoted });
    } else if (line.startsWith('    ') && !line.startsWith('    $')) {
      quoted.push(line.slice(4).trimEnd());
    } else if (line !== '') {
      quoted = [];
    }
  }
  return examples;
}

/** Runs a command in `place` and returns the lines of its output, without empty ones, as they are in a clone. */
function outputOf(place: string, command: string): readonly string[] {
  const { stdout } = spawnSync(process.execPath, [main, ...command.split(' ')], { cwd: place, encoding: 'utf8' });
  return stdout
    .replaceAll(main, 'dist/cli/main.js')
    .split('\n')
    .map((line) => line.trimEnd())
    .filter((line) => line !== '');
}

/** The quoted lines that are missing where they should come. */
function missing(output: readonly string[], quoted: readonly string[]): readonly string[] {
  let from = 0;
  let isLoose = false;
  return quoted.filter((line) => {
    if (line === '...') {
      isLoose = true;
      return false;
    }
    const found = isLoose ? output.indexOf(line, from) : output[from] === line ? from : -1;
    isLoose = false;
    if (found < 0) return true;
    from = found + 1;
    return false;
  });
}

/** A folder that looks like a clone, for commands that write to `reports`. */
function clone(): string {
  const place = folder();
  for (const name of ['examples', 'scenarios']) symlinkSync(join(root, name), join(place, name));
  // docs/guides/maelstrom.md says that the reader copies them.
  for (const name of ['broadcast.mjs', 'raft.mjs']) {
    copyFileSync(join(root, 'examples/maelstrom', name), join(place, name));
  }
  return place;
}

describe.each(['README.md', 'docs/guides/own-protocol.md', 'docs/guides/maelstrom.md', 'docs/guides/shrinking.md'])(
  'the examples in %s',
  (page) => {
    const place = clone();
    const examples = examplesOf(page);

    test('are there', () => {
      expect(examples.length).toBeGreaterThan(1);
    });

    test.each(examples)('$command', ({ command, quoted }) => {
      const output = outputOf(place, command);
      expect(missing(output, quoted), output.join('\n')).toEqual([]);
    });
  },
);

test.each([...scriptsOf('docs/guides/scenarios.md').entries()])(
  'script %i in docs/guides/scenarios.md passes',
  (_number, script) => {
    const file = join(folder(), 'example.ts');
    writeFileSync(file, script);
    const { status, stdout, stderr } = spawnSync(process.execPath, [main, 'scenario', 'run', file], {
      encoding: 'utf8',
    });
    expect(`${stdout}${stderr}`).toContain('PASSED');
    expect(status).toBe(0);
  },
);

test('docs/guides/own-protocol.md quotes examples/counter.ts', () => {
  const source = textOf('examples/counter.ts');
  expect(scriptsOf('docs/guides/own-protocol.md').filter((code) => !source.includes(code))).toEqual([]);
});

test('docs/guides/own-consensus.md quotes the small Raft', () => {
  const source = ['small-raft.ts', 'small-raft-system.ts'].map((name) => textOf(`test/support/${name}`)).join('');
  expect(scriptsOf('docs/guides/own-consensus.md').filter((code) => !source.includes(code))).toEqual([]);
});
