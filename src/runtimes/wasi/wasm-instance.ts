/** An instance of a WebAssembly module, with a memory of its own. */
import { type Answered, LibraryFailure, LoadFailure } from '../binary-interface/channel.ts';
import { PLACE } from '../binary-interface/codes.ts';
import { firstLines } from '../binary-interface/first-lines.ts';
import { Wasi, WASI } from './wasi.ts';

type Export = (...args: readonly number[]) => unknown;

const FIRST_SIZE = 1 << 12;

export class WasmInstance {
  readonly system: Wasi;
  private readonly memory: WebAssembly.Memory;
  private readonly callLibrary: Export;
  private readonly allocate: Export;
  private request: Area;
  private answer: Area;

  /**
   * `imports` are the names of the WASI functions that the module needs. Throws a `LoadFailure` if the module does not
   * export what it should.
   */
  constructor(module: WebAssembly.Module, imports: readonly string[], seed: number) {
    this.system = new Wasi(seed, () => new DataView(this.memory.buffer));
    const { exports } = new WebAssembly.Instance(module, { [WASI]: this.system.functions(imports) });
    const { memory, _initialize: initialize } = exports;
    if ('_start' in exports) {
      throw new LoadFailure('it is a program and no library; build it with -mexec-model=reactor');
    }
    if (!(memory instanceof WebAssembly.Memory)) throw new LoadFailure('it does not export its memory');
    this.memory = memory;
    this.callLibrary = exported(exports, 'whitewater_call');
    this.allocate = exported(exports, 'whitewater_allocate');
    if (isFunction(initialize)) this.run(initialize);
    this.request = this.area(FIRST_SIZE);
    this.answer = this.area(FIRST_SIZE);
  }

  /** Like `Channel.call`, but the module sees this number of the node instead of the one in the request. */
  call(request: Uint8Array, length: number, node: number): Answered {
    if (length > this.request.size) this.request = this.area(2 * length);
    const { bytes, view } = this.request.current();
    bytes.set(request.subarray(0, length));
    view.setUint32(PLACE.node, node, true);
    const size = this.ask(length);
    if (size > this.answer.size) {
      this.answer = this.area(2 * size);
      this.ask(0);
    }
    return { bytes: this.answer.current().bytes, length: size };
  }

  private ask(length: number): number {
    return this.run(this.callLibrary, this.request.start, length, this.answer.start, this.answer.size);
  }

  private area(size: number): Area {
    return new Area(this.memory, this.run(this.allocate, size), size);
  }

  /** Calls a function of the module. Its results are unsigned numbers of 32 bits. */
  private run(call: Export, ...args: readonly number[]): number {
    this.system.printed = '';
    try {
      return Number(call(...args)) >>> 0;
    } catch (error) {
      const reason =
        error instanceof LibraryFailure
          ? error.message
          : `its code stopped (${error instanceof Error ? error.message : String(error)})`;
      const printed = firstLines(this.system.printed);
      throw new LibraryFailure(printed === '' ? reason : `${reason}: ${printed}`);
    }
  }
}

/** A part of the module's memory. */
class Area {
  readonly start: number;
  readonly size: number;
  bytes = new Uint8Array();
  view = new DataView(this.bytes.buffer);
  private readonly memory: WebAssembly.Memory;

  constructor(memory: WebAssembly.Memory, start: number, size: number) {
    this.memory = memory;
    this.start = start;
    this.size = size;
  }

  /** Returns this area with valid members. When the module enlarges its memory, earlier arrays become empty. */
  current(): this {
    if (this.bytes.length === 0) {
      this.bytes = new Uint8Array(this.memory.buffer, this.start, this.size);
      this.view = new DataView(this.memory.buffer, this.start, this.size);
    }
    return this;
  }
}

function exported(exports: Readonly<Record<string, unknown>>, name: string): Export {
  const found = exports[name];
  if (isFunction(found)) return found;
  throw new LoadFailure(`it does not export the function ${name}`);
}

function isFunction(value: unknown): value is Export {
  return typeof value === 'function';
}
