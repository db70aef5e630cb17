// The programs that some tests need besides Node.js. A developer may lack one, and its tests are then skipped. With
// CI=true a missing program is a failure, so a green build means that the tests ran. .ci/install installs them.
//
//     describe.runIf(has('cc'))('a library in C', () => { ... build('cc', [...]) ... });
//
// Vitest calls the function of a skipped suite too, so build in a test or in `beforeAll`.

import { spawnSync, type SpawnSyncOptions } from 'node:child_process';
import { join } from 'node:path';
import { findChromium } from './chromium.ts';
import { folder } from './folder.ts';

const PROBES = {
  'cargo': () => succeeds('cargo', ['--version']),
  'cc': () => succeeds('cc', ['--version']),
  'chromium': () => findChromium() !== null,
  'clang for WASI': linksForWasi,
  'go': () => succeeds('go', ['version']),
  'gofmt': () => succeeds('gofmt', []),
  'rustfmt': () => succeeds('rustfmt', ['--version']),
  'python3': () => succeeds('python3', ['--version']),
  'redis-server': () => succeeds('redis-server', ['--version']),
};

export type Tool = keyof typeof PROBES;

/** Whether this machine has all these tools. With CI=true, it throws if one is missing. */
export function has(...tools: readonly Tool[]): boolean {
  const missing = tools.filter((tool) => !PROBES[tool]()).join(', ');
  if (missing === '') return true;
  if (process.env['CI'] === 'true') throw new Error(`This machine lacks ${missing}. With CI=true, no test is skipped.`);
  console.warn(`Some tests are skipped, because this machine lacks ${missing}.`);
  return false;
}

/** Runs a compiler, and throws an error with its output if it fails. `env` adds to the variables of this process. */
export function build(
  command: string,
  args: readonly string[],
  options: Pick<SpawnSyncOptions, 'cwd' | 'env' | 'input'> = {},
): void {
  const env = { ...process.env, ...options.env };
  const { status, signal, error, stdout, stderr } = spawnSync(command, args, { ...options, env, encoding: 'utf8' });
  if (status === 0) return;
  const reason = error?.message ?? `${signal ?? `exit code ${status}`}\n${stdout}${stderr}`;
  throw new Error(`The build failed: ${[command, ...args].join(' ')}: ${reason}`);
}

function succeeds(command: string, args: readonly string[], input = ''): boolean {
  return spawnSync(command, args, { input }).status === 0;
}

/** Clang also needs a linker and two libraries for this target. On Debian: lld, wasi-libc, libclang-rt-dev-wasm32. */
function linksForWasi(): boolean {
  const args = ['--target=wasm32-wasi', '-o', join(folder(), 'probe.wasm'), '-x', 'c', '-'];
  return succeeds('clang', args, '#include <stdlib.h>\nint main(void) { abort(); }');
}
