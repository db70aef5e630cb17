// Compiles the program to dist/ and bundles the run page. Skips unchanged parts, and removes the output of
// deleted source files.
//
// The compiler writes one module for each source file. The entry modules of the package and of the command
// are then bundled, because loading hundreds of small files takes longer than running twenty seeds. The
// bundles share their code in dist/chunks/.

import { spawnSync } from 'node:child_process';
import { chmodSync, cpSync, existsSync, readdirSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { bundleProgram } from './bundle.mjs';
import { buildJavaScriptRuntime } from './javascript-runtime.mjs';
import { buildPage } from './page.mjs';

const root = dirname(dirname(fileURLToPath(import.meta.url)));
const tsc = join(dirname(createRequire(import.meta.url).resolve('typescript-native/package.json')), 'bin', 'tsc');
const projects = ['core', 'impure', 'scenarios'];

forgetWhatIsMissing();
const compiled = spawnSync(process.execPath, [tsc, '--build', 'config/tsconfig.build.json'], {
  cwd: root,
  stdio: 'inherit',
});
if (compiled.status !== 0) process.exit(compiled.status ?? 1);
removeOrphans();
await bundleProgram();
await buildJavaScriptRuntime();
chmodSync(join(root, 'dist/cli/main.js'), 0o755);
await buildPage();
copySdks();

/** Deletes the build info of projects without output, because the compiler would skip these projects. */
function forgetWhatIsMissing() {
  for (const project of projects) {
    const output = { core: 'index.js', impure: 'cli/main.js', scenarios: 'scenarios' }[project];
    if (!existsSync(join(root, 'dist', output))) rmSync(join(root, 'dist', `${project}.tsbuildinfo`), { force: true });
  }
}

/** Adapters that were written for 0.7.0 name this folder of the package in their build files. */
function copySdks() {
  const copy = join(root, 'src/foreign/adapters');
  rmSync(copy, { recursive: true, force: true });
  cpSync(join(root, 'sdk'), copy, { recursive: true, filter: (path) => basename(path) !== 'target' });
}

function removeOrphans() {
  const dist = join(root, 'dist');
  for (const file of readdirSync(dist, { recursive: true, withFileTypes: true })) {
    const path = join(file.parentPath, file.name);
    const stem = relative(dist, path).replace(/(\.d\.ts|\.js|\.js\.map)$/, '');
    if (!file.isFile() || stem === relative(dist, path)) continue;
    if (stem.startsWith('chunks')) continue;
    const fromPublicApi = /^(scenarios|examples)[\\/]/.test(stem);
    if (!existsSync(join(root, fromPublicApi ? '' : 'src', `${stem}.ts`))) rmSync(path);
  }
}
