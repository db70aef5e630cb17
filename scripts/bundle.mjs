// Bundles the entry modules of the package and of the command, and replaces the output of the compiler.
// Includes three packages that are needed at every start. All others are imported as usual.

import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { withConstants } from './constants.mjs';

const root = dirname(dirname(fileURLToPath(import.meta.url)));
const chunks = join(root, 'dist/chunks');
/** The entry modules. Other programs that import them get the same module instances as the program itself. */
const entries = [
  'index',
  'testing/fast-check',
  'testing/vitest',
  'cli/main',
  'cli/program',
  'campaign/engine/run-campaign',
  'campaign/workers/worker',
  'loading/histories/history-worker',
  'campaign/workers/process-worker',
  'runtimes/process/watchdog',
  'systems/library/virtual-time/virtual-time',
  'runtimes/shared-library/library-server',
  'systems/raft/system',
  'systems/register/system',
];
const included = ['chalk', 'yargs', 'zod'];

export async function bundleProgram() {
  const { dependencies, peerDependencies } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const external = Object.keys({ ...dependencies, ...peerDependencies }).filter((name) => !included.includes(name));
  const metafile = await bundle({
    entryPoints: entries.map((entry) => `src/${entry}.ts`),
    outbase: 'src',
    outdir: 'dist',
    chunkNames: 'chunks/[name]-[hash]',
    splitting: true,
    external,
  });
  const made = Object.keys(metafile.outputs);
  for (const name of readdirSync(chunks)) {
    if (!made.includes(`dist/chunks/${name}`)) rmSync(join(chunks, name));
  }
  writeFileSync(join(chunks, 'LICENSES.txt'), licensesOf(Object.keys(metafile.inputs)));
}

/** Bundles a benchmark like the program, so that it measures the code that users run. */
export async function bundleBenchmark(name) {
  await bundle({ entryPoints: [`bench/${name}.ts`], outdir: 'dist-bench/bench', packages: 'external' });
}

async function bundle(options) {
  const { metafile, outputFiles } = await build({
    absWorkingDir: root,
    bundle: true,
    format: 'esm',
    platform: 'node',
    target: 'node20',
    sourcemap: true,
    sourcesContent: false,
    metafile: true,
    write: false,
    logLevel: 'warning',
    ...options,
  });
  for (const [path, text] of withConstants(outputFiles)) {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
  }
  return metafile;
}

/** Returns the licenses of the included packages and of their dependencies. */
export function licensesOf(files) {
  const packages = new Set(files.flatMap((file) => /^.*node_modules\/(@[^/]+\/)?[^/]+/.exec(file)?.[0] ?? []));
  return [...packages]
    .sort()
    .map((path) => {
      const license = readdirSync(join(root, path)).find((name) => /^licen[cs]e/i.test(name));
      if (license === undefined) throw new Error(`${path} has no license file`);
      return `${path.replace(/^.*node_modules\//, '')}\n\n${readFileSync(join(root, path, license), 'utf8').trim()}\n`;
    })
    .join(`\n${'-'.repeat(80)}\n\n`);
}
