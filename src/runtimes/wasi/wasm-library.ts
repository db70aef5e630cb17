/**
 * Calls a library that was compiled to WebAssembly, in this process or in the page of a run. When no node is running,
 * the next one gets a new instance of the module. So nothing remains from earlier runs, and the module can't make runs
 * differ.
 */
import { present } from '../../base/assert.ts';
import { type Answered, type Channel, LoadFailure } from '../binary-interface/channel.ts';
import { EVENT, PLACE } from '../binary-interface/codes.ts';
import { GoLibrary } from '../go/go-library.ts';
import { WASI } from './wasi.ts';
import { WasmInstance } from './wasm-instance.ts';

/** Throws a `LoadFailure` if the module can't be used. */
export function wasmChannel(module: WebAssembly.Module): Channel {
  return WebAssembly.Module.imports(module).some((each) => each.module === 'gojs')
    ? new GoLibrary(module)
    : new WasmLibrary(module);
}

/**
 * Throws a `LoadFailure` if this is no WebAssembly module. Browsers compile large modules only with
 * `WebAssembly.compile`.
 */
export function compiled(bytes: Uint8Array): WebAssembly.Module {
  try {
    return new WebAssembly.Module(bytes);
  } catch (error) {
    throw new LoadFailure(
      `it is no valid WebAssembly module (${error instanceof Error ? error.message : String(error)})`,
    );
  }
}

export class WasmLibrary implements Channel {
  life = 1;
  private readonly module: WebAssembly.Module;
  /** The names of the functions that the module imports. */
  private readonly imports: readonly string[];
  private instance: WasmInstance | null = null;
  /**
   * The numbers of the running nodes in requests, with those that the module sees. The latter start from 1 in each
   * instance, because they could change the addresses of the module's memory.
   */
  private readonly nodes = new Map<number, number>();
  private started = 0;

  /** Throws a `LoadFailure` if the module imports something unknown. */
  constructor(module: WebAssembly.Module) {
    this.module = module;
    const imports = WebAssembly.Module.imports(module);
    this.imports = imports.map(({ name }) => name);
    const unknown = imports.find((each) => each.module !== WASI || each.kind !== 'function');
    if (unknown === undefined) return;
    throw new LoadFailure(
      `it imports the ${unknown.kind} ${unknown.module}.${unknown.name}, ` +
        `but only the functions of ${WASI} are available; link it with all libraries that it needs`,
    );
  }

  call(request: Uint8Array, length: number): Answered {
    const header = new DataView(request.buffer, request.byteOffset, length);
    const [event, number] = [header.getUint8(0), header.getUint32(PLACE.node, true)];
    if (event === EVENT.describe) return new WasmInstance(this.module, this.imports, 0).call(request, length, 0);
    try {
      if (event === EVENT.start) this.nodes.set(number, ++this.started);
      this.instance ??= new WasmInstance(this.module, this.imports, header.getUint32(PLACE.seed, true));
      if (event !== EVENT.stop) this.instance.system.nowUs = header.getBigUint64(PLACE.now, true);
      const answer = this.instance.call(request, length, present(this.nodes.get(number), 'the node is running'));
      if (event === EVENT.stop) this.nodes.delete(number);
      if (this.nodes.size === 0) this.discard();
      return answer;
    } catch (error) {
      // The module may have stopped in the middle of a change.
      this.discard();
      this.life++;
      throw error;
    }
  }

  private discard(): void {
    this.instance = null;
    this.nodes.clear();
    this.started = 0;
  }
}
