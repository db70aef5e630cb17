/** The module `util`. */
import { addTick } from '../event-loop/event-loop.ts';
import { host } from '../host.ts';
import { format } from '../globals/format.ts';
import { customInspect, inspect, type InspectOptions } from '../globals/inspect.ts';
import { assert, parseArgs } from './packages.cjs';
import { process } from '../process/process.ts';
import { addPromisified } from '../event-loop/timers-promises.ts';
import { TextDecoder, TextEncoder } from '../globals/text.ts';

type AnyFunction = (this: unknown, ...given: unknown[]) => unknown;

export const customPromisify = Symbol.for('nodejs.util.promisify.custom');

function promisify(original: AnyFunction): unknown {
  const custom: unknown = Reflect.get(original, customPromisify);
  if (typeof custom === 'function') return custom;
  function promisified(this: unknown, ...given: unknown[]): Promise<unknown> {
    return new Promise((resolve, reject) => {
      const done = (error: unknown, value: unknown): void => {
        if (error === null || error === undefined) resolve(value);
        // eslint-disable-next-line @typescript-eslint/prefer-promise-reject-errors -- Any value can be an error.
        else reject(error);
      };
      original.call(this, ...given, done);
    });
  }
  return Object.defineProperties(promisified, Object.getOwnPropertyDescriptors(original));
}

function callbackify(original: (...given: unknown[]) => Promise<unknown>): AnyFunction {
  return function callbackified(this: unknown, ...given: unknown[]): void {
    const done = given.pop();
    if (typeof done !== 'function') throw new TypeError('The last argument must be of type function.');
    const call = (...results: unknown[]): void => {
      addTick(() => {
        Reflect.apply(done, this, results);
      });
    };
    original.apply(this, given).then(
      (value) => {
        call(null, value);
      },
      (error: unknown) => {
        call(error);
      },
    );
  };
}

function inherits(constructor: { readonly prototype: object }, above: { readonly prototype: object }): void {
  Object.defineProperty(constructor, 'super_', { value: above, writable: true, configurable: true });
  Reflect.setPrototypeOf(constructor.prototype, above.prototype);
}

function deprecate(original: AnyFunction, message: string): AnyFunction {
  let hasWarned = false;
  return function deprecated(this: unknown, ...given: unknown[]): unknown {
    if (!hasWarned) host.print(2, `(node:1) DeprecationWarning: ${message}\n`);
    hasWarned = true;
    return original.apply(this, given);
  };
}

function isDeepStrictEqual(a: unknown, b: unknown): boolean {
  const { deepStrictEqual }: { readonly deepStrictEqual: (one: unknown, other: unknown) => void } = assert();
  try {
    deepStrictEqual(a, b);
    return true;
  } catch {
    return false;
  }
}

function debuglog(section: string): unknown {
  const wanted = String(Reflect.get(Object(Reflect.get(process, 'env')), 'NODE_DEBUG') ?? '')
    .toLowerCase()
    .split(',');
  const enabled = wanted.includes(section.toLowerCase());
  return Object.assign(
    (...given: unknown[]) => {
      if (enabled) host.print(2, `${section.toUpperCase()} 1: ${format(...given)}\n`);
    },
    { enabled },
  );
}

const isTagged =
  (...tags: readonly string[]) =>
  (value: unknown): boolean =>
    tags.includes(Object.prototype.toString.call(value).slice(8, -1));
const isA =
  (...classes: readonly unknown[]) =>
  (value: unknown): boolean =>
    classes.some((type) => typeof type === 'function' && value instanceof type);

export function typesModule(): unknown {
  const typed = Object.fromEntries(
    [
      'Uint8Array',
      'Uint8ClampedArray',
      'Uint16Array',
      'Uint32Array',
      'Int8Array',
      'Int16Array',
      'Int32Array',
      'Float32Array',
      'Float64Array',
      'BigInt64Array',
      'BigUint64Array',
      'DataView',
      'ArrayBuffer',
      'SharedArrayBuffer',
      'Promise',
      'Date',
      'RegExp',
      'Map',
      'Set',
      'WeakMap',
      'WeakSet',
    ].map((name) => [`is${name}`, isA(Reflect.get(globalThis, name))]),
  );
  return {
    ...typed,
    isNativeError: isA(Error),
    isAnyArrayBuffer: isA(ArrayBuffer, SharedArrayBuffer),
    isArrayBufferView: (value: unknown) => ArrayBuffer.isView(value),
    isTypedArray: (value: unknown) => ArrayBuffer.isView(value) && !(value instanceof DataView),
    isAsyncFunction: isTagged('AsyncFunction', 'AsyncGeneratorFunction'),
    isGeneratorFunction: isTagged('GeneratorFunction', 'AsyncGeneratorFunction'),
    isGeneratorObject: isTagged('Generator'),
    isProxy: () => false,
    isBoxedPrimitive: isA(Number, String, Boolean, Symbol, BigInt),
    isExternal: () => false,
    isMapIterator: isTagged('Map Iterator'),
    isSetIterator: isTagged('Set Iterator'),
    isSymbolObject: isA(Symbol),
    isNumberObject: isA(Number),
    isStringObject: isA(String),
    isBooleanObject: isA(Boolean),
    isArgumentsObject: isTagged('Arguments'),
  };
}

export function utilModule(): unknown {
  addPromisified();
  return {
    promisify: Object.assign(promisify, { custom: customPromisify }),
    callbackify,
    inherits,
    deprecate,
    isDeepStrictEqual,
    debuglog,
    debug: debuglog,
    inspect: Object.assign(inspect, { custom: customInspect, defaultOptions: {}, colors: {}, styles: {} }),
    format,
    types: typesModule(),
    TextEncoder,
    TextDecoder,
    formatWithOptions: (_options: InspectOptions, ...given: unknown[]) => format(...given),
    parseArgs: (config?: object) => parseArgs()(config),
    // eslint-disable-next-line no-control-regex -- These are the characters that it removes.
    stripVTControlCharacters: (text: string) => text.replaceAll(/\u001B\[[\d;]*[A-Za-z]/g, ''),
    styleText: (_style: unknown, text: string) => text,
    toUSVString: (text: unknown) => new TextDecoder().decode(new TextEncoder().encode(String(text))),
    isArray: Array.isArray,
    getSystemErrorName: (code: number) => `E${code}`,
  };
}
