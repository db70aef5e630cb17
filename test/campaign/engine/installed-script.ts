// Runs a script in a process of its own, in a folder in which this package is linked like an installed one.

import { execFile } from 'node:child_process';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { root } from '../../cli/program.ts';

/** Resolves when the script has ended by itself with the exit code 0. */
export async function ranScript(
  place: string,
  script: string,
): Promise<{ readonly stdout: string; readonly stderr: string }> {
  mkdirSync(join(place, 'node_modules'));
  symlinkSync(root, join(place, 'node_modules', 'whitewater'));
  writeFileSync(join(place, 'script.mjs'), script);
  return promisify(execFile)(process.execPath, ['script.mjs'], { cwd: place, timeout: 280_000 });
}
