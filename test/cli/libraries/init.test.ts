// The folders that `init` creates, without building their libraries.
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folder, whitewater } from '../program.ts';

test('the script of the C adapter works in a folder whose name has spaces', async () => {
  const parent = join(folder(), 'my libraries');
  const target = join(parent, 'in c');
  await whitewater('init', '--lang', 'c', target);
  // Takes the place of the compiler, and writes each of its arguments to a line.
  const tools = join(parent, 'tools');
  mkdirSync(tools);
  writeFileSync(join(tools, 'cc'), '#!/bin/sh\nif [ "$1" != -E ]; then printf "%s\\n" "$@"; fi\n', { mode: 0o755 });
  const words = execFileSync('sh', [join(target, 'build.sh')], {
    encoding: 'utf8',
    env: { PATH: `${tools}:${process.env['PATH'] ?? ''}` },
  }).split('\n');
  const [headers] = words.filter((word) => word.startsWith('-I'));
  expect(existsSync(join(headers?.slice(2) ?? '', 'whitewater.h'))).toBe(true);
  expect(words).toContain(join(target, 'adapter.c'));
});

test('the folder of a Go adapter has all source files of the example', async () => {
  const target = join(folder(), 'in-go');
  await whitewater('init', '--lang', 'go', target);
  const sources = (path: string): readonly string[] => readdirSync(path).filter((file) => /\.(go|diff)$/.test(file));
  expect(sources(target)).toEqual(sources('examples/libraries/etcd-raft'));
});

test('the folder of a Go adapter has everything for the older release that its script can build', async () => {
  const target = join(folder(), 'in-go');
  await whitewater('init', '--lang', 'go', target);
  for (const module of [target, join(target, 'v3.6')]) {
    const support = /^replace whitewater => (.*)$/m.exec(readFileSync(join(module, 'go.mod'), 'utf8'))?.[1] ?? '';
    expect(support).toMatch(/^\.\.?\//);
    expect(existsSync(join(module, support, 'whitewater.go'))).toBe(true);
  }
});
