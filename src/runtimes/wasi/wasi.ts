/**
 * The system functions for WebAssembly modules that were built for WASI (`wasi_snapshot_preview1`), as C and Rust
 * compilers do. The time is that of the simulated node, and random numbers depend only on its seed. There are no files,
 * arguments and environment variables, so all other functions fail.
 */
import { Stream } from '../../base/random.ts';
import { LibraryFailure } from '../binary-interface/channel.ts';

/** The module of these functions in the imports of a WebAssembly module. */
export const WASI = 'wasi_snapshot_preview1';

/** The results of WASI's functions. */
const SUCCESS = 0;
const BAD_FILE_DESCRIPTOR = 8;

/** The maximum length of what is kept of the output in one event. */
const KEPT_CHARACTERS = 4000;
const decoder = new TextDecoder('utf-8', { ignoreBOM: true });

type SystemFunction = (...args: readonly (number | bigint)[]) => number;

export class Wasi {
  /** The node's clock. */
  nowUs = 0n;
  /** What the module has written to its standard output and error output. */
  printed = '';
  private readonly random: Stream;
  private readonly memory: () => DataView;

  /** `memory` returns the current memory of the module. */
  constructor(seed: number, memory: () => DataView) {
    this.random = new Stream(`wasi/${seed}`);
    this.memory = memory;
  }

  /** Returns the functions with these names. */
  functions(names: readonly string[]): Readonly<Record<string, SystemFunction>> {
    return Object.fromEntries(names.map((name) => [name, this.functionOf(name)]));
  }

  private functionOf(name: string): SystemFunction {
    switch (name) {
      case 'clock_time_get':
        return (_clock, _precision, time) => this.put(Number(time), this.nowUs * 1000n);
      case 'clock_res_get':
        return (_clock, resolution) => this.put(Number(resolution), 1000n);
      case 'random_get':
        return (start, length) => this.fill(Number(start), Number(length));
      case 'fd_write':
        return (file, buffers, count, written) =>
          this.write(Number(file), Number(buffers), Number(count), Number(written));
      case 'args_sizes_get':
      case 'environ_sizes_get':
        return (count, size) => this.none(Number(count), Number(size));
      case 'args_get':
      case 'environ_get':
      case 'sched_yield':
        return () => SUCCESS;
      case 'proc_exit':
        return (code) => {
          throw new LibraryFailure(`it ended itself with exit code ${Number(code)}`);
        };
      default:
        return () => BAD_FILE_DESCRIPTOR;
    }
  }

  private put(at: number, value: bigint): number {
    this.memory().setBigUint64(at, value, true);
    return SUCCESS;
  }

  private fill(start: number, length: number): number {
    const memory = this.memory();
    for (let i = 0; i < length; i++) memory.setUint8(start + i, this.random.below(256));
    return SUCCESS;
  }

  private none(count: number, size: number): number {
    const memory = this.memory();
    memory.setUint32(count, 0, true);
    memory.setUint32(size, 0, true);
    return SUCCESS;
  }

  /** Each buffer is described by its address and its length. */
  private write(file: number, buffers: number, count: number, written: number): number {
    if (file !== 1 && file !== 2) return BAD_FILE_DESCRIPTOR;
    const memory = this.memory();
    let total = 0;
    for (let i = 0; i < count; i++) {
      const [address, length] = [memory.getUint32(buffers + 8 * i, true), memory.getUint32(buffers + 8 * i + 4, true)];
      if (this.printed.length < KEPT_CHARACTERS) {
        this.printed += decoder.decode(new Uint8Array(memory.buffer, address, length));
      }
      total += length;
    }
    memory.setUint32(written, total, true);
    return SUCCESS;
  }
}
