/** The global names that Node.js adds to those of the language. */
import { makeConsole } from './console.ts';
import { addTick } from '../event-loop/event-loop.ts';
import { moduleNamed } from '../modules/modules.ts';
import { buffer, clone } from '../modules/packages.cjs';
import { process } from '../process/process.ts';
import { clearImmediate, clearTimeout, setImmediate, setInterval, setTimeout } from '../event-loop/timers.ts';

/** These are made when the program uses them. */
const LAZY: { readonly [name: string]: () => unknown } = {
  Buffer: () => buffer().Buffer,
  console: () => makeConsole(),
  structuredClone: clone,
};

/** Members of modules that are global too. */
const FROM_MODULES: { readonly [module: string]: readonly string[] } = {
  'whitewater:web': ['AbortController', 'AbortSignal', 'DOMException', 'Event', 'EventTarget', 'CustomEvent', 'fetch'],
  'whitewater:text': ['TextEncoder', 'TextDecoder', 'atob', 'btoa'],
  'url': ['URL', 'URLSearchParams'],
  'perf_hooks': ['performance'],
};

export function addGlobals(): void {
  const global: object = globalThis;
  const define = (name: string, value: unknown): void => {
    Object.defineProperty(global, name, { value, writable: true, configurable: true, enumerable: false });
  };
  const values = {
    global,
    process,
    setTimeout,
    setInterval,
    setImmediate,
    clearTimeout,
    clearInterval: clearTimeout,
    clearImmediate,
    queueMicrotask,
  };
  for (const [name, value] of Object.entries(values)) define(name, value);
  const lazy = (name: string, make: () => unknown): void => {
    Object.defineProperty(global, name, {
      configurable: true,
      enumerable: false,
      set: (value: unknown) => {
        define(name, value);
      },
      get: () => {
        const value = make();
        define(name, value);
        return value;
      },
    });
  };
  for (const [name, make] of Object.entries(LAZY)) lazy(name, make);
  lazy('crypto', () => Reflect.get(Object(moduleNamed('crypto')), 'webcrypto'));
  for (const [module, names] of Object.entries(FROM_MODULES)) {
    for (const name of names) lazy(name, () => Reflect.get(Object(moduleNamed(module)), name));
  }
  // Garbage collection must not change a run.
  define('WeakRef', StrongRef);
  define('FinalizationRegistry', IdleRegistry);
}

function queueMicrotask(callback: () => void): void {
  Promise.resolve()
    .then(callback)
    .catch((error: unknown) => {
      addTick(() => {
        throw error;
      });
    });
}

class StrongRef {
  readonly #target: unknown;

  constructor(target: unknown) {
    this.#target = target;
  }

  deref(): unknown {
    return this.#target;
  }
}

class IdleRegistry {
  register(): void {}

  unregister(): boolean {
    return false;
  }
}
