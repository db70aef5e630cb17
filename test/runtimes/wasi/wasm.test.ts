// WebAssembly modules, as users of the command line see them. The modules are assembled here, so no compiler is needed.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folder, whitewater } from '../../cli/program.ts';
import { type ModuleOptions, UNREACHABLE, wasmModule } from '../../support/wasm-module.ts';

function written(module: ModuleOptions | string): string {
  const file = join(folder(), 'idle.wasm');
  writeFileSync(file, typeof module === 'string' ? module : wasmModule(module));
  return file;
}

test('the runs of a module are deterministic', async () => {
  const { replay } = await whitewater('replay', '--system', written({}), '--seed', '0', '--verify', '--json');
  expect(replay).toMatchObject({
    system: 'idle',
    deterministic: true,
    verdict: 'violated',
    violation: { checker: 'stands-for-election' },
  });
});

test('a module that stops has a violation that names the library and the event', async () => {
  const { code, replay } = await whitewater(
    'replay',
    '--system',
    written({ onTick: UNREACHABLE }),
    '--seed',
    '0',
    '--json',
  );
  expect({ code, ...replay.violation }).toMatchObject({
    code: 1,
    signature: 'no-exception/node-threw[LibraryFailure]',
  });
  expect(replay.violation?.message).toMatch(
    /^Node \d threw LibraryFailure: idle, event tick: its code stopped \(unreachable\)$/,
  );
});

test.each([
  ['is no module', 'This is a text.\n', 'it is no valid WebAssembly module ('],
  [
    'imports something unknown',
    { imports: [['env', 'absent', 'pair']] },
    'it imports the function env.absent, but only the functions of wasi_snapshot_preview1 are available',
  ],
  ['lacks the function', { names: { call: '' } }, 'it does not export the function whitewater_call'],
  ['lacks its memory', { names: { memory: '' } }, 'it does not export its memory'],
  [
    'is a program',
    { names: { allocate: '_start' } },
    'it is a program and no library; build it with -mexec-model=reactor',
  ],
] as const)('a file that %s is refused', async (_, module, reason) => {
  const file = written(module);
  const { code, stderr } = await whitewater('replay', '--system', file, '--seed', '0');
  expect(code).toBe(2);
  expect(stderr).toContain(`--system ${file}: the library can't be used: ${reason}`);
});
