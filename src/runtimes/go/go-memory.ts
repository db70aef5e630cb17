/**
 * The memory of a Go program, as its calls to the host use it. Arguments and results are at the stack pointer, in
 * places of 8 bytes. Addresses and lengths have 64 bits, but the upper half is always 0.
 */

const HIGH = 0x1_0000_0000;
const decoder = new TextDecoder('utf-8', { ignoreBOM: true });
const encoder = new TextEncoder();

export class GoMemory {
  bytes: Uint8Array;
  view: DataView;
  private readonly memory: WebAssembly.Memory;
  private readonly names = new NameCache();

  constructor(memory: WebAssembly.Memory) {
    this.memory = memory;
    this.bytes = new Uint8Array(memory.buffer);
    this.view = new DataView(memory.buffer);
  }

  /** The program calls this when its memory has grown, because earlier views are then invalid. */
  renew(): void {
    this.bytes = new Uint8Array(this.memory.buffer);
    this.view = new DataView(this.memory.buffer);
  }

  u32(at: number): number {
    return this.view.getUint32(at, true);
  }

  i32(at: number): number {
    return this.view.getInt32(at, true);
  }

  setI32(at: number, value: number): void {
    this.view.setInt32(at, value, true);
  }

  /** `value` is an integer between -2^53 and 2^53. */
  setI64(at: number, value: number): void {
    this.view.setUint32(at, value % HIGH, true);
    this.view.setUint32(at + 4, Math.floor(value / HIGH), true);
  }

  /** Returns an integer between -2^53 and 2^53. */
  i64(at: number): number {
    return this.i32(at + 4) * HIGH + this.u32(at);
  }

  setBoolean(at: number, value: boolean): void {
    this.view.setUint8(at, value ? 1 : 0);
  }

  /** The bytes of a slice or a string whose address and length are at `at`. They are not copied. */
  slice(at: number): Uint8Array {
    const start = this.u32(at);
    return this.bytes.subarray(start, start + this.u32(at + 8));
  }

  text(at: number): string {
    return decoder.decode(this.slice(at));
  }

  /** Like `text`, for the names of members, which are few. */
  name(at: number): string {
    return this.names.read(this.bytes, this.u32(at), this.u32(at + 8));
  }
}

export function encoded(text: string): Uint8Array {
  return encoder.encode(text);
}

const CACHED_NAMES = 256;

interface CachedName {
  readonly bytes: Uint8Array;
  readonly text: string;
}

/** Decoding a short text takes much longer than comparing it with the previous one from the same address. */
class NameCache {
  private readonly names = new Array<CachedName | undefined>(CACHED_NAMES).fill(undefined);

  read(memory: Uint8Array, start: number, length: number): string {
    const place = (start ^ length) % CACHED_NAMES;
    const cached = this.names[place];
    if (cached?.bytes.length === length && isAt(memory, start, cached.bytes)) return cached.text;
    const bytes = memory.slice(start, start + length);
    const text = decoder.decode(bytes);
    this.names[place] = { bytes, text };
    return text;
  }
}

function isAt(memory: Uint8Array, start: number, bytes: Uint8Array): boolean {
  for (let i = 0; i < bytes.length; i++) if (memory[start + i] !== bytes[i]) return false;
  return true;
}
