/** A process in a context of its own. */
import { constants, createContext, Script } from 'node:vm';
import { assert } from '../../base/assert.ts';
import type { Machine, Process } from '../program.ts';
import type { Guest, Host, Main } from './guest/host.ts';
import { functionsOf } from './host-functions.ts';
import { type Image, runtimeScript } from './image.ts';
import { PromiseObserver } from './promise-observer.ts';

/** Running any script in a context runs the reactions of its promises. */
const nothing = new Script('0');

type Boot = (host: Host, usesStreams: boolean) => Guest;

function isBoot(value: unknown): value is Boot {
  return typeof value === 'function';
}

function isMain(value: unknown): value is Main {
  return typeof value === 'function';
}

export class VirtualProcess implements Process {
  readonly guest: Guest;
  private readonly promises = new PromiseObserver();

  constructor(image: Image, machine: Machine, isLibrary = false) {
    const context = createContext(constants.DONT_CONTEXTIFY, { microtaskMode: 'afterEvaluate' });
    const boot: unknown = runtimeScript().runInContext(context);
    assert(isBoot(boot), 'the runtime is no function');
    const host: Host = {
      ...functionsOf(machine),
      path: image.path,
      placeOf: (line, column) => image.placeOf(line, column),
      settle: () => {
        nothing.runInContext(context);
      },
      takeUnobserved: () => this.promises.takeUnobserved(),
      unobserved: (body) => {
        this.promises.ignoring(body);
      },
      exportNames: (module) => image.exportNames.get(module) ?? '',
      followPromises: (get, set) => {
        this.promises.frame = { get, set };
      },
    };
    this.guest = boot(host, image.usesStreams);
    const main: unknown = image.script.runInContext(context);
    assert(isMain(main), 'the program is no function');
    this.during(() => {
      this.guest.run(main, image.isModule, isLibrary);
    });
  }

  read(input: Uint8Array | null): void {
    this.during(() => {
      this.guest.read(input);
    });
  }

  wake(): void {
    this.during(() => {
      this.guest.wake();
    });
  }

  get wakeAtUs(): number {
    return this.guest.wakeAtUs;
  }

  get exitCode(): number | null {
    return this.guest.exitCode;
  }

  /** Runs a function of the context. */
  during<T>(body: () => T): T {
    const result = this.promises.during(body);
    if (this.guest.exitCode !== null) this.promises.close();
    return result;
  }
}
