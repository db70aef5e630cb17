// Adapters of commit 48e1fbe name the folder `src/foreign/adapters` of the installed package in their builds.

import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { folder, root, whitewater } from '../cli/program.ts';

const ADAPTERS = 'src/foreign/adapters';
const here = join(root, 'test', 'compat', 'released-48e1fbe');
let published: readonly string[] = [];

// Some versions of npm run `prepare` despite --ignore-scripts, which would rebuild dist while other tests use it. So
// npm packs a copy without scripts, which has the sources and the files that select among them.
beforeAll(() => {
  const copy = folder();
  const manifest = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as object;
  writeFileSync(join(copy, 'package.json'), JSON.stringify({ ...manifest, scripts: {} }));
  for (const path of ['src', '.gitignore', '.npmignore'].filter((name) => existsSync(join(root, name)))) {
    cpSync(join(root, path), join(copy, path), { recursive: true });
  }
  const args = ['pack', '--dry-run', '--json', '--ignore-scripts'];
  const printed = execFileSync('npm', args, { cwd: copy, encoding: 'utf8', stdio: 'pipe' });
  const [packed] = JSON.parse(printed) as { files: { path: string }[] }[];
  published = (packed?.files ?? []).map(({ path }) => path).filter((path) => path.startsWith(`${ADAPTERS}/`));
});

test.each([
  ['c', ['whitewater.h']],
  ['go', ['go.mod', 'export.go', 'serve_js.go', 'whitewater.go', 'wire.go']],
  ['rust', ['Cargo.toml', 'src/lib.rs', 'src/wire.rs']],
])('the package has the support files in %s', (language, files) => {
  expect(published).toEqual(expect.arrayContaining(files.map((file) => `${ADAPTERS}/${language}/${file}`)));
});

test('an adapter in C compiles against the published header, and its case shows its violation again', async () => {
  const project = folder();
  for (const path of published) cpSync(join(root, path), join(project, 'whitewater', path));
  // The released header lies beside the source, and the compiler would prefer it.
  cpSync(join(here, 'shared-library', 'raft.c'), join(project, 'raft.c'));
  const headers = `whitewater/${ADAPTERS}/c`;
  execFileSync('cc', ['-shared', '-fPIC', '-I', headers, '-o', 'libraft.so', 'raft.c'], { cwd: project });
  const saved = join(here, 'cases', 'shared-library.json');
  const { code, replay } = await whitewater('replay', saved, '--system', join(project, 'libraft.so'), '--json');
  expect(code).toBe(1);
  expect(replay.violation?.message).toContain('more than six voters');
});
