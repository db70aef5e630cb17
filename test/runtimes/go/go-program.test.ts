// Which files are refused, without a Go compiler. Programs that run are in go-program.long.test.ts.

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { accelerated } from '../../../src/runtimes/go/accelerated.ts';
import { loadGoProgram } from '../../../src/runtimes/go/go-program.ts';
import { ProgramLoadError } from '../../../src/runtimes/program.ts';
import { wasmModule } from '../../support/wasm-module.ts';

test.each([
  [
    'for WASI',
    wasmModule({ imports: [['wasi_snapshot_preview1', 'fd_write', 'call']] }),
    'it was built for WASI (GOOS=wasip1 or another compiler), and not for JavaScript',
  ],
  [
    'with TinyGo',
    wasmModule({ imports: [['gojs', 'runtime.ticks', 'pair']] }),
    'it was built with TinyGo, and not with the ordinary Go compiler',
  ],
  ['from another language', wasmModule(), 'it is a WebAssembly module, but no Go program'],
  ['for Linux', Uint8Array.of(0x7f, 0x45, 0x4c, 0x46, 2, 1, 1, 0), 'it is no valid WebAssembly module ('],
  ['with nothing in it', new Uint8Array(), 'it is no valid WebAssembly module ('],
])('a program that was built %s is refused, with the command that builds it', (_, file, reason) => {
  const load = () => loadGoProgram(file);
  expect(load).toThrow(ProgramLoadError);
  expect(load).toThrow(reason);
  expect(load).toThrow(/; build the program with GOOS=js GOARCH=wasm go build -o node\.wasm \.$/);
});

test('a damaged module is refused, and never an endless loop or another error', () => {
  const intact = wasmModule({ imports: [['gojs', 'runtime.wasmWrite', 'pair']] });
  const edits = fc.array(fc.tuple(fc.nat(intact.length - 1), fc.nat(255)), { minLength: 1, maxLength: 8 });
  fc.assert(
    fc.property(edits, fc.nat(intact.length), (changes, length) => {
      const file = intact.slice(0, length);
      for (const [at, byte] of changes) if (at < length) file[at] = byte;
      expect(() => loadGoProgram(file)).toThrow(ProgramLoadError);
    }),
    { seed: 1, numRuns: 500 },
  );
});

test('a module that names neither a version of Go nor its functions is not changed', () => {
  const module = wasmModule({ imports: [['gojs', 'runtime.wasmWrite', 'pair']] });
  expect(accelerated(module)).toBe(module);
});
