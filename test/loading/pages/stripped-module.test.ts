import { expect, test } from 'vitest';
import { strippedModule } from '../../../src/loading/pages/stripped-module.ts';
import { wasmModule } from '../../support/wasm-module.ts';

test('only the custom sections of a module are removed', () => {
  const module = wasmModule();
  const [short, long] = [
    [0, 3, 1, 0x61, 7],
    [0, 0x82, 0x01, 1, 0x62, ...Array<number>(128).fill(7)],
  ];
  const debug = new Uint8Array([...module.subarray(0, 8), ...short, ...module.subarray(8), ...long]);
  expect(WebAssembly.validate(debug)).toBe(true);
  expect(Buffer.from(strippedModule(debug))).toEqual(Buffer.from(module));
});
