/**
 * Loads a shared library and calls it in this process: with Node's own interface for native code, or with the package
 * koffi if this version of Node.js has none. With koffi, calls into Go take about a hundred times as long on the main
 * thread as on a worker thread, because Go looks up the bounds of the stack each time.
 */
import { type Answered, type Channel, LoadFailure } from '../binary-interface/channel.ts';

type Call = (request: Uint8Array | null, length: number, answer: Uint8Array, capacity: number) => number;

const SYMBOL = 'whitewater_call';
const FIRST_SIZE = 1 << 16;

export async function loadSharedLibrary(file: string): Promise<Channel> {
  try {
    return new SharedLibrary(await callOf(file));
  } catch (error) {
    if (error instanceof LoadFailure) throw error;
    throw new LoadFailure(explanation(error instanceof Error ? error.message : String(error)));
  }
}

function explanation(reason: string): string {
  if (reason.includes(SYMBOL)) return `it does not export the function ${SYMBOL}`;
  return (
    `${reason} (it must be built for ${process.platform} on ${process.arch}, ` +
    'and needs all libraries that it was linked with)'
  );
}

class SharedLibrary implements Channel {
  readonly life = 1;
  private readonly function: Call;
  private bytes = Buffer.alloc(FIRST_SIZE);

  constructor(call: Call) {
    this.function = call;
  }

  call(request: Uint8Array, length: number): Answered {
    const size = this.function(request, length, this.bytes, this.bytes.length);
    if (size > this.bytes.length) {
      this.bytes = Buffer.alloc(2 * size);
      this.function(request, 0, this.bytes, this.bytes.length);
    }
    return { bytes: this.bytes, length: size };
  }
}

async function callOf(file: string): Promise<Call> {
  const own = await optional('node:ffi');
  if (own !== null && canOpen(own)) {
    const { functions } = own.dlopen(file, {
      [SYMBOL]: { arguments: ['pointer', 'uint32', 'pointer', 'uint32'], return: 'uint32' },
    });
    const call = functions[SYMBOL];
    if (call !== undefined) return call;
  }
  const koffi = await optional('koffi');
  if (koffi === null) throw new LoadFailure('this needs Node.js 26 or newer, or the package koffi: npm install koffi');
  const { load } = (await import('koffi')).default;
  const call: unknown = load(file).func(
    `uint32_t ${SYMBOL}(uint8_t *request, uint32_t length, uint8_t *answer, uint32_t capacity)`,
  );
  if (isCall(call)) return call;
  throw new LoadFailure(`it has no function ${SYMBOL}`);
}

async function optional(name: string): Promise<object | null> {
  try {
    const found: unknown = await import(name);
    return typeof found === 'object' ? found : null;
  } catch {
    return null;
  }
}

/** The part of `node:ffi` that is used here. Older versions of Node.js do not have this module. */
interface NodeFfi {
  dlopen(file: string, types: object): { readonly functions: { readonly [name: string]: Call } };
}

function canOpen(module: object): module is NodeFfi {
  return 'dlopen' in module;
}

function isCall(value: unknown): value is Call {
  return typeof value === 'function';
}
