// Compiles bench/ to dist-bench/, and runs each bench/*.ts in a separate process, sorted by name.
// `npm run bench -- NAME…` runs only the named ones. Slow benchmarks run only if they are named. Shared code
// is in bench/support/.
// `npm run bench -- NAME --against COMMIT` runs bench/against/NAME.ts, which compares the working tree with a
// commit. The commit is installed and compiled in dist-bench/versions/, which takes a few minutes once.

import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { bundleBenchmark } from './bundle.mjs';

const root = dirname(dirname(fileURLToPath(import.meta.url)));
const tsc = join(dirname(createRequire(import.meta.url).resolve('typescript-native/package.json')), 'bin', 'tsc');
const long = ['guidance', 'shrink'];
// The young generation of the garbage collector is large, as in the worker threads of a campaign.
const options = ['--expose-gc', '--max-semi-space-size=128'];

/** The speed of libraries is compared with that of the included Raft in this commit, unless another one is named. */
const reference = { libraries: '528c2de' };

const { against, names } = request();
run(process.execPath, [tsc, '-p', 'config/tsconfig.bench.json']);
if (against === undefined) {
  if (names.includes('throughput')) await bundleBenchmark('throughput');
  for (const name of names) run(process.execPath, [...options, join('dist-bench', 'bench', `${name}.js`)]);
} else {
  run(process.execPath, [join('scripts', 'build.mjs')]);
  const older = join(compiled(against), 'dist');
  for (const name of names) {
    run(process.execPath, [join('dist-bench', 'bench', 'against', `${name}.js`), older, join(root, 'dist')]);
  }
}

function request() {
  let parsed;
  try {
    parsed = parseArgs({ allowPositionals: true, options: { against: { type: 'string' } } });
  } catch (error) {
    fail(error.message);
  }
  const { positionals: named, values } = parsed;
  values.against ??= named.map((name) => reference[name]).find((commit) => commit !== undefined);
  const known = benchmarksIn(values.against === undefined ? 'bench' : join('bench', 'against'));
  const unknown = named.filter((name) => !known.includes(name));
  if (unknown.length > 0) fail(`no benchmark ${unknown.join(', ')}; there are: ${known.join(', ')}`);
  if (values.against !== undefined && named.length === 0) fail(`name what to compare: ${known.join(', ')}`);
  return { against: values.against, names: named.length > 0 ? named : known.filter((name) => !long.includes(name)) };
}

function benchmarksIn(folder) {
  return readdirSync(join(root, folder))
    .filter((name) => name.endsWith('.ts'))
    .map((name) => name.slice(0, -3))
    .sort();
}

/** Returns the folder of a commit, after it was installed and compiled there. */
function compiled(commit) {
  const found = spawnSync('git', ['rev-parse', '--verify', '--quiet', '--end-of-options', `${commit}^{commit}`], {
    cwd: root,
    encoding: 'utf8',
  });
  if (found.status !== 0) fail(`no commit ${commit} in this repository`);
  const hash = found.stdout.trim();
  const folder = join(root, 'dist-bench', 'versions', hash);
  if (existsSync(join(folder, 'dist', 'index.d.ts'))) return folder;
  process.stderr.write(`installing and compiling ${hash.slice(0, 10)} in ${folder}\n`);
  if (!existsSync(folder)) run('git', ['clone', '--quiet', '--shared', '--no-checkout', root, folder]);
  run('git', ['checkout', '--quiet', hash], folder);
  // Benchmarks need no native packages, and some commits are not compiled when they are installed.
  run('npm', ['ci', '--ignore-scripts', '--no-audit', '--no-fund', '--loglevel=error'], folder);
  run('npm', ['run', '--silent', 'build'], folder);
  return folder;
}

function run(command, args, cwd = root) {
  const ended = spawnSync(command, args, { cwd, stdio: 'inherit' });
  if (ended.status !== 0) process.exit(ended.status ?? 1);
}

function fail(message) {
  process.stderr.write(`${message}\n`);
  process.exit(2);
}
