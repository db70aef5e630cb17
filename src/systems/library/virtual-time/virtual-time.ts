/**
 * The entry `whitewater/virtual-time` of the package: Raft libraries in JavaScript that have timers and promises of
 * their own.
 */
import { fileURLToPath } from 'node:url';
import { assert } from '../../../base/assert.ts';
import { MemoryFiles } from '../../../runtimes/files/memory-files.ts';
import type { Machine } from '../../../runtimes/program.ts';
import type { LibraryHost, LibraryNode, RaftLibrary } from '../library.ts';
import type { NodeHost } from '../../../runtimes/javascript/guest/node-host.ts';
import type { Image } from '../../../runtimes/javascript/image.ts';
import { loadImage } from '../../../runtimes/javascript/load-javascript.ts';
import { VirtualProcess } from '../../../runtimes/javascript/virtual-process.ts';

/**
 * Loads a module that exports the function `start` of a `RaftLibrary`, and returns this function for `raftLibrary`.
 * Each node runs the module in a context of its own. There, timers, promises, `Date` and `Math.random` follow the clock
 * and the random numbers of the node. The module can import packages, and can't use the files or the network of this
 * computer. Use `import.meta.url` to name it: `await onVirtualTime(new URL('node.js', import.meta.url))`.
 */
export async function onVirtualTime(module: URL | string): Promise<RaftLibrary['start']> {
  const image = await loadImage(
    typeof module === 'string' && !module.startsWith('file:') ? module : fileURLToPath(module),
  );
  return (host) => startNode(image, host);
}

const WALL_START_NS = 1_700_000_000_000_000_000n;
/** The clock advances with each look at it, so that a loop that waits for a time ends. */
const LOOK_NS = 100;

function startNode(image: Image, host: LibraryHost): LibraryNode {
  const machine = new NodeMachine(host);
  const process = new VirtualProcess(image, machine, true);
  let wakeAtUs = Infinity;
  const enter = <T>(body: () => T): T => {
    const result = process.during(body);
    if (machine.failure !== null) throw machine.failure;
    if (process.exitCode !== null)
      throw new Error(machine.lastLines() || `the library ended its process with the code ${process.exitCode}`);
    if (process.wakeAtUs !== wakeAtUs) {
      wakeAtUs = process.wakeAtUs;
      if (wakeAtUs !== Infinity) host.wakeAt(wakeAtUs);
    }
    return result;
  };
  const node = enter(() => process.guest.startNode(outsideOf(host, machine, enter)));
  const methods = node.methods.map(
    (name) =>
      [
        name,
        (...given: unknown[]): unknown => {
          const result = enter(() => node.call(name, JSON.stringify(given)));
          return result === undefined ? undefined : JSON.parse(result);
        },
      ] as const,
  );
  const wake = (): void => {
    wakeAtUs = Infinity;
    enter(() => {
      process.guest.wake();
    });
  };
  const made: unknown = { ...Object.fromEntries(methods), wake };
  assert(isNode(made), 'the node lacks methods');
  return made;
}

function outsideOf(host: LibraryHost, machine: NodeMachine, enter: (body: () => void) => void): NodeHost {
  const { id, voters, members, settings, disk, seed } = host;
  return {
    values: JSON.stringify({ id, voters, members, settings, disk, seed }),
    now: () => host.now(),
    random: () => host.random(),
    request: (method, given, done) => {
      const values = parsedList(given);
      const call: unknown = Reflect.get(host, method);
      try {
        if (typeof call === 'function')
          Reflect.apply(
            call,
            host,
            done === undefined
              ? values
              : [
                  ...values,
                  () => {
                    enter(done);
                  },
                ],
          );
      } catch (error) {
        machine.fail(error);
        throw error;
      }
    },
  };
}

function parsedList(json: string): readonly unknown[] {
  const values: unknown = JSON.parse(json);
  return Array.isArray(values) ? values : [];
}

/** The host checks the methods itself. */
function isNode(value: unknown): value is LibraryNode {
  return typeof value === 'object' && value !== null;
}

/** The machine of a node: what the library prints becomes notes in the reports, and its files are empty. */
class NodeMachine implements Machine {
  readonly args = [];
  readonly environment = {};
  readonly files = new MemoryFiles([]);
  private readonly host: LibraryHost;
  /** The first error of the host, such as that of a wrong call. The library may handle it, or lose it in a promise. */
  failure: Error | null = null;
  private nowNs = 0;
  private errors = '';

  constructor(host: LibraryHost) {
    this.host = host;
  }

  monotonicNs(): number {
    this.nowNs = Math.max(this.nowNs + LOOK_NS, 1000 * this.host.now());
    return this.nowNs;
  }

  wallNs(): bigint {
    return WALL_START_NS + BigInt(this.monotonicNs());
  }

  random(): number {
    return Math.floor(this.host.random() * 2 ** 32);
  }

  print(stream: 1 | 2, bytes: Uint8Array): void {
    const text = Buffer.from(bytes).toString().trimEnd();
    if (stream === 2) this.errors = text;
    this.host.note(text);
  }

  fail(error: unknown): void {
    this.failure ??= error instanceof Error ? error : new Error(String(error));
  }

  sync(done: () => void): void {
    done();
  }

  syncAndWait(): void {}

  /** What was written to the error output last, such as the reason why the process ended. */
  lastLines(): string {
    return this.errors;
  }
}
