// Builds Go programs for the virtual machine.
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { folder } from './folder.ts';

export const hasGo = spawnSync('go', ['version']).status === 0;
if (!hasGo) console.warn('There is no Go compiler, so the tests that build programs are skipped.');

/** Builds the program in this folder, and returns the path of the module. */
export function builtIn(place: string): string {
  const file = join(folder(), 'node.wasm');
  const env = { ...process.env, GOOS: 'js', GOARCH: 'wasm' };
  const { status, stderr } = spawnSync('go', ['build', '-buildvcs=false', '-o', file, '.'], {
    cwd: place,
    env,
    encoding: 'utf8',
  });
  if (status !== 0) throw new Error(stderr);
  return file;
}
