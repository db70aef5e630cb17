/**
 * Instances of a Go module. Those of earlier processes are used again, because new memory takes most of the time of a
 * start.
 */
import { assert } from '../../base/assert.ts';
import { GoMemory } from './go-memory.ts';
import { PAGE_BYTES, VISIBLE_PAGES } from './patches/reusable-memory.ts';
import type { ImportedFunction } from './value-functions.ts';

/** Usually, not more nodes than this stop at the same time. */
const KEPT_INSTANCES = 8;

export class GoInstances {
  private readonly module: WebAssembly.Module;
  private readonly free: GoInstance[] = [];
  /** The memory of a new instance. */
  private image: Uint8Array | null = null;

  constructor(module: WebAssembly.Module) {
    this.module = module;
  }

  take(): GoInstance {
    const instance = this.free.pop() ?? new GoInstance(this.module);
    this.image ??= instance.memory.bytes.slice();
    return instance;
  }

  /** The process must not have ended with an exception. */
  giveBack(instance: GoInstance): void {
    if (this.image !== null && this.free.length < KEPT_INSTANCES && instance.reset(this.image)) {
      this.free.push(instance);
    }
  }
}

/** The functions that run the program return when it waits. */
export class GoInstance {
  readonly memory: GoMemory;
  /** Starts the program. Its words, and then its environment variables, are a list of addresses at `words`. */
  readonly run: (wordCount: number, words: number) => void;
  readonly resume: () => void;
  readonly stackPointer: () => number;
  private readonly imports: readonly Import[];
  private isUsedAgain = false;

  constructor(module: WebAssembly.Module) {
    const imports = WebAssembly.Module.imports(module).map((each) => new Import(each));
    this.imports = imports;
    const modules = new Set(imports.map((each) => each.module));
    const { exports } = new WebAssembly.Instance(
      module,
      Object.fromEntries(
        [...modules].map((name) => [
          name,
          Object.fromEntries(imports.filter((each) => each.module === name).map((each) => [each.name, each.called])),
        ]),
      ),
    );
    const { mem, run, resume, getsp } = exports;
    assert(mem instanceof WebAssembly.Memory, 'a Go module exports its memory');
    assert(isFunction(run) && isFunction(resume) && isFunction(getsp), 'a Go module exports its functions');
    this.memory = new GoMemory(mem);
    this.memory.setI32(VISIBLE_PAGES, mem.buffer.byteLength / PAGE_BYTES);
    this.run = run;
    this.resume = resume;
    this.stackPointer = () => Number(getsp()) >>> 0;
  }

  /** Sets the functions of the host. They have the names of Go's packages, such as `runtime.nanotime1`. */
  connect(functions: Readonly<Record<string, ImportedFunction>>): void {
    for (const each of this.imports) each.run = functions[each.name] ?? missing;
  }

  /**
   * Makes the memory that of a new instance. Returns false if this is impossible, because the module was not changed by
   * `accelerated`. Then memory has grown, but not the size that reusable-memory.ts keeps.
   */
  reset(image: Uint8Array): boolean {
    const { memory } = this;
    const used = memory.u32(VISIBLE_PAGES) * PAGE_BYTES;
    memory.renew();
    if (!this.isUsedAgain && used !== memory.bytes.length) return false;
    this.isUsedAgain = true;
    memory.bytes.set(image);
    memory.bytes.fill(0, image.length, used);
    return true;
  }
}

/** A function of the host. It belongs to another process when the instance is used again. */
class Import {
  readonly module: string;
  readonly name: string;
  run: ImportedFunction = missing;
  readonly called: ImportedFunction = (stackPointer) => {
    this.run(stackPointer);
  };

  constructor({ module, name }: { readonly module: string; readonly name: string }) {
    this.module = module;
    this.name = name;
  }
}

/** Go's toolchain also imports a function for debugging, which nothing calls. */
function missing(): void {}

function isFunction(value: unknown): value is (...args: readonly number[]) => unknown {
  return typeof value === 'function';
}
