// The code in Go and Rust is formatted. Prettier checks the other languages in `npm run lint`.

import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { root } from './cli/program.ts';
import { has } from './support/tools.ts';

/** Folders of generated files, and of files that users made with released versions. */
const IGNORED = /(^|\/)(\.git|node_modules|target)$|^(dist|reports|src\/foreign|test\/compat\/released[^/]*)$/;

function filesIn(folder: string): readonly string[] {
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = folder === '' ? entry.name : `${folder}/${entry.name}`;
    if (IGNORED.test(path)) return [];
    return entry.isDirectory() ? filesIn(path) : [path];
  });
}

for (const [formatter, flag, ending] of [
  ['gofmt', '-l', '.go'],
  ['rustfmt', '--check', '.rs'],
] as const) {
  test.runIf(has(formatter))(`${formatter} would change no file`, () => {
    const files = filesIn('').filter((path) => path.endsWith(ending));
    expect(files.length).toBeGreaterThan(0);
    const { status, stdout, stderr } = spawnSync(formatter, [flag, ...files], { cwd: root, encoding: 'utf8' });
    expect(stdout + stderr).toBe('');
    expect(status).toBe(0);
  });
}
