// Builds Go programs for the virtual machine.

import { join } from 'node:path';
import { folder } from './folder.ts';
import { build } from './tools.ts';

/** Builds the program in this folder, and returns the path of the module. `args` are flags and files for `go build`. */
export function builtIn(place: string, ...args: readonly string[]): string {
  const file = join(folder(), 'node.wasm');
  build('go', ['build', '-buildvcs=false', '-o', file, ...args], { cwd: place, env: { GOOS: 'js', GOARCH: 'wasm' } });
  return file;
}
