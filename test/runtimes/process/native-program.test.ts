import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { nativeProgram } from '../../../src/runtimes/process/native-program.ts';
import type { Process } from '../../../src/runtimes/program.ts';
import { LineReader } from '../../../src/systems/maelstrom/node/line-reader.ts';
import { folder } from '../../support/folder.ts';
import { lines, TestMachine } from '../../support/virtual-machine.ts';

function script(text: string): string {
  const file = join(folder(), 'node');
  writeFileSync(file, `#!/bin/sh\n${text}\n`, { mode: 0o755 });
  return file;
}

/** Lets the process run until the condition holds. The test runner stops a test that never ends. */
function runUntil(process: Process, isReached: () => boolean): void {
  while (!isReached()) process.wake();
}

it('a program can print a line in several parts', () => {
  const machine = new TestMachine();
  const reader = new LineReader();
  const printed: string[] = [];
  let parts = 0;
  machine.print = (_stream, bytes) => {
    parts++;
    printed.push(...reader.read(bytes));
  };
  const process = nativeProgram(script('printf first; read go; printf " second\\n"; read go')).start(machine);
  try {
    runUntil(process, () => parts === 1);
    process.read(lines('go'));
    runUntil(process, () => parts === 2);
    expect(printed).toEqual(['first second']);
  } finally {
    process.stop?.();
  }
});
