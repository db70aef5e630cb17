// Everything that the Markdown files, the messages and the comments refer to exists.

import { describe, expect, test } from 'vitest';
import * as references from './references.ts';

const { readRepository, ...checks } = references;

describe('the repository', () => {
  const repository = readRepository();

  test.each(Object.entries(checks))('has no %s', (_name, check) => {
    expect(check(repository)).toEqual([]);
  });
});

describe('a small repository', () => {
  const files = {
    'package.json': JSON.stringify({ version: '1.2.3', engines: { node: '>=20.19' }, files: ['docs'] }),
    'README.md': '# Start\n[index](docs/README.md), whitewater-1.2.3.tgz, Node.js 20.19 or newer, `src/a/b.ts`',
    'ARCHITECTURE.md': '[code](src/a/b.ts), `a/b.ts`',
    'docs/README.md': '[one](one.md#run-it), [two](one.md#run-it-1), `mine.ts`\n\n    [code](none.md)\n',
    'docs/one.md': '## Run it\n## `Run` it',
    'src/a/b.ts': "// See src/a/b.ts and docs/one.md.\nconst advice = 'see docs/one.md#run-it';",
  };

  /** The problems after a line has been added to a file. */
  function problemsWith(path: string, line: string): readonly string[] {
    const texts = new Map(Object.entries(files));
    texts.set(path, `${texts.get(path) ?? ''}\n${line}`);
    const repository = { paths: new Set(texts.keys()), textOf: (name: string) => texts.get(name) ?? '' };
    return Object.values(checks).flatMap((check) => check(repository));
  }

  test('passes if all references are right', () => {
    expect(problemsWith('README.md', '')).toEqual([]);
  });

  test.each([
    ['docs/one.md', '[x](two.md)', 'docs/one.md: two.md does not exist'],
    ['docs/one.md', '[x](../README.md#end)', 'docs/one.md: ../README.md#end names no heading'],
    ['docs/one.md', '[x](#run-it-2)', 'docs/one.md: #run-it-2 names no heading'],
    ['docs/one.md', '[`x`](../src/a/b.ts)', 'docs/one.md: ../src/a/b.ts is not part of the package'],
    ['docs/two.md', '# Two', 'docs/two.md'],
    ['docs/one.md', '`src/b.ts`', 'docs/one.md: src/b.ts does not exist'],
    ['ARCHITECTURE.md', '`c/b.ts`', 'ARCHITECTURE.md: c/b.ts does not exist'],
    ['src/a/b.ts', '// See docs/two.md.', 'src/a/b.ts: docs/two.md does not exist'],
    ['src/a/b.ts', "fail('read src/a/b.ts first');", 'src/a/b.ts: src/a/b.ts is not part of the package'],
    ['README.md', 'npm install whitewater-1.0.0.tgz', 'README.md: the version is 1.2.3, not 1.0.0'],
    ['docs/one.md', 'Node.js 18.0 or newer', 'docs/one.md: Node.js must be >=20.19, not 18.0'],
  ])('fails if %s contains %s', (path, line, problem) => {
    expect(problemsWith(path, line)).toEqual([problem]);
  });
});
