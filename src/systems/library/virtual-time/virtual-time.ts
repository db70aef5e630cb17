/**
 * The entry `whitewater/virtual-time` of the package: Raft libraries in JavaScript that have timers and promises of
 * their own.
 */
import { fileURLToPath } from 'node:url';
import { assert } from '../../../base/assert.ts';
import type { NodeHost } from '../../../runtimes/javascript/guest/node-host.ts';
import type { Image } from '../../../runtimes/javascript/image.ts';
import { loadImage } from '../../../runtimes/javascript/load-javascript.ts';
import { VirtualProcess } from '../../../runtimes/javascript/virtual-process.ts';
import { LIBRARY_EPOCH_NS, type MachineClock, type MachineOwner, VirtualMachine } from '../../../runtimes/machine.ts';
import type { LibraryHost, LibraryNode, RaftLibrary } from '../library.ts';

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

const CLOCK: MachineClock = { epochNs: LIBRARY_EPOCH_NS, stepNs: 100, firstStepNs: 0 };

function startNode(image: Image, host: LibraryHost): LibraryNode {
  const log = new NodeLog(host);
  const machine = new VirtualMachine({ clock: CLOCK, random: () => Math.floor(host.random() * 2 ** 32) }, log);
  machine.setTime(host.now());
  const process = new VirtualProcess(image, machine, true);
  let wakeAtUs = Infinity;
  const enter = <T>(body: () => T): T => {
    machine.setTime(host.now());
    const result = process.during(body);
    if (log.failure !== null) throw log.failure;
    if (process.exitCode !== null) {
      throw new Error(log.lastError || `the library ended its process with the code ${process.exitCode}`);
    }
    if (process.wakeAtUs !== wakeAtUs) {
      wakeAtUs = process.wakeAtUs;
      if (wakeAtUs !== Infinity) host.wakeAt(wakeAtUs);
    }
    return result;
  };
  const node = enter(() => process.guest.startNode(outsideOf(host, log, enter)));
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

function outsideOf(host: LibraryHost, log: NodeLog, enter: (body: () => void) => void): NodeHost {
  const { id, voters, members, settings, disk, seed } = host;
  return {
    values: JSON.stringify({ id, voters, members, settings, disk, seed }),
    now: () => host.now(),
    random: () => host.random(),
    request: (method, given, done) => {
      const values = parsedList(given);
      const call: unknown = Reflect.get(host, method);
      const callbacks = done === undefined ? [] : [() => enter(done)];
      try {
        if (typeof call === 'function') Reflect.apply(call, host, [...values, ...callbacks]);
      } catch (error) {
        log.fail(error);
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

/** Turns what the library prints into notes in the reports, and keeps the reasons why a node can fail. */
class NodeLog implements MachineOwner {
  /** The first error of the host, such as that of a wrong call. The library may handle it, or lose it in a promise. */
  failure: Error | null = null;
  /** What was written to the error output last, such as the reason why the process ended. */
  lastError = '';
  private readonly host: LibraryHost;

  constructor(host: LibraryHost) {
    this.host = host;
  }

  print(stream: 1 | 2, bytes: Uint8Array): void {
    const text = Buffer.from(bytes).toString().trimEnd();
    if (stream === 2) this.lastError = text;
    this.host.note(text);
  }

  fail(error: unknown): void {
    this.failure ??= error instanceof Error ? error : new Error(String(error));
  }
}
