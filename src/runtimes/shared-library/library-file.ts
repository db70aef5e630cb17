/** Opens the file of a library, which is a shared library or a WebAssembly module, and calls it in this process. */
import { readFileSync } from 'node:fs';
import type { Channel } from '../binary-interface/channel.ts';
import { accelerated } from '../go/accelerated.ts';
import { compiled, wasmChannel } from '../wasi/wasm-library.ts';
import { loadSharedLibrary } from './shared-library.ts';

/** Throws a `LoadFailure` if the library can't be used. */
export async function openLibrary(file: string): Promise<Channel> {
  return isWasm(file) ? wasmChannel(compiled(accelerated(readFileSync(file)))) : loadSharedLibrary(file);
}

export function isWasm(file: string): boolean {
  return file.endsWith('.wasm');
}
