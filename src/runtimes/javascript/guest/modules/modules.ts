/** The modules of Node.js by their names. Each is made when the program loads it. */
import * as lazy from './lazy.cjs';
import { assert, buffer, path, stream, stringDecoder } from './packages.cjs';
import { process } from '../process/process.ts';
import { clearImmediate, clearTimeout, setImmediate, setInterval, setTimeout } from '../event-loop/timers.ts';

const MODULES: { readonly [name: string]: () => unknown } = {
  assert,
  'assert/strict': () => assert().strict,
  'async_hooks': lazy.asyncHooks,
  'buffer': bufferModule,
  'console': () => globalThis.console,
  'constants': () => ({}),
  'crypto': lazy.crypto,
  'diagnostics_channel': diagnosticsChannel,
  'events': lazy.events,
  'fs': lazy.fs,
  'fs/promises': lazy.fsPromises,
  'module': () => ({
    createRequire: () => requireModule,
    builtinModules: Object.keys(MODULES),
    isBuiltin: (name: string) => bare(name) in MODULES,
  }),
  'os': lazy.os,
  path,
  'path/posix': path,
  'perf_hooks': lazy.performanceHooks,
  'process': () => process,
  'readline': lazy.readline,
  'readline/promises': lazy.readlinePromises,
  stream,
  'stream/promises': () => stream().promises,
  'string_decoder': stringDecoder,
  'timers': () => ({
    setTimeout,
    setInterval,
    setImmediate,
    clearTimeout,
    clearInterval: clearTimeout,
    clearImmediate,
    promises: moduleNamed('timers/promises'),
  }),
  'timers/promises': lazy.timersPromises,
  'url': lazy.url,
  'util': lazy.util,
  'util/types': lazy.types,
  'whitewater:text': lazy.text,
  'whitewater:web': lazy.web,
};

function bufferModule(): unknown {
  const constants = { MAX_LENGTH: 2 ** 32, MAX_STRING_LENGTH: 2 ** 29 - 24 };
  return { ...buffer(), kMaxLength: constants.MAX_LENGTH, constants, atob: globalThis.atob, btoa: globalThis.btoa };
}

type AnyFunction = (...given: unknown[]) => unknown;

/** Nothing listens to these channels. */
function diagnosticsChannel(): unknown {
  const methods = { hasSubscribers: false, publish: () => {}, subscribe: () => {}, unsubscribe: () => true };
  const channel = (name: string): object => ({ name, ...methods });
  const call = (callback: AnyFunction, _context: unknown, self: unknown, ...given: unknown[]): unknown =>
    callback.apply(self, given);
  const calls = { traceSync: call, tracePromise: call, traceCallback: call };
  const tracingChannel = (name: string): object => ({ name, ...methods, ...calls });
  return { channel, tracingChannel, hasSubscribers: () => false, subscribe: () => {}, unsubscribe: () => true };
}

const loaded = new Map<string, unknown>();

function bare(name: string): string {
  return name.replace(/^node:/, '');
}

export function moduleNamed(name: string): unknown {
  const key = bare(name);
  if (!loaded.has(key)) loaded.set(key, (MODULES[key] ?? (() => lazy.unavailable(key)))());
  return loaded.get(key);
}

/** The function `require` for modules that were not known when the program was loaded. */
export function requireModule(name: string): unknown {
  if (bare(name) in MODULES || name.startsWith('node:')) return moduleNamed(name);
  throw Object.assign(new Error(`Cannot find module '${name}'`), { code: 'MODULE_NOT_FOUND' });
}

Object.assign(requireModule, {
  cache: {},
  resolve: (name: string) => {
    requireModule(name);
    return name;
  },
});
