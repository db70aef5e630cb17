// Programs of tests, written to a temporary folder.

import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { loadJavaScript } from '../../src/runtimes/javascript/load-javascript.ts';
import type { Program } from '../../src/runtimes/program.ts';
import { folder } from './folder.ts';
import { runProgram, TestMachine } from './virtual-machine.ts';

/** Writes the files, and returns the path of the first one. */
export function written(files: Readonly<Record<string, string>>): string {
  const root = folder();
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), text);
  }
  return join(root, Object.keys(files)[0] ?? '');
}

export function loaded(source: string, name = 'program.mjs'): Promise<Program> {
  return loadJavaScript(written({ [name]: source }));
}

/** Runs a program to its end, and returns the lines that it prints. */
export async function printed(source: string, input: readonly string[] = [], name = 'program.mjs'): Promise<string[]> {
  const { machine } = runProgram(await loaded(source, name), input, new TestMachine());
  if (machine.errors !== '') throw new Error(machine.errors);
  return machine.output.split('\n').slice(0, -1);
}
