/**
 * Makes sure that a run depends only on its case. During a run, functions for the time, random numbers and
 * timers throw an error. A user's system that calls them therefore gets a violation in that run. This covers
 * only code that runs synchronously inside `trapped`; the linter checks the program's own code too.
 */
import crypto from 'node:crypto';
import { syncBuiltinESMExports } from 'node:module';

/** The error that the replaced functions throw. */
export class ImpureError extends Error {
  constructor(what: string) {
    super(
      `${what} was used in a run, so the run can't be repeated: ` +
        'take the time from events and random numbers from the world',
    );
    this.name = 'ImpureError';
  }
}

/** A function that can be replaced, as a property of an object. */
interface Spot {
  readonly holder: object;
  readonly key: string;
  readonly name: string;
}

const spots = (holder: object, label: string, keys: readonly string[]): readonly Spot[] =>
  keys.map((key) => ({ holder, key, name: `${label}${key}` }));

const IMPURE: readonly Spot[] = [
  ...spots(Math, 'Math.', ['random']),
  ...spots(globalThis, '', ['Date', 'setTimeout', 'setInterval', 'setImmediate', 'queueMicrotask', 'fetch']),
  ...spots(performance, 'performance.', ['now']),
  ...spots(process, 'process.', ['hrtime', 'nextTick', 'uptime', 'cpuUsage', 'memoryUsage']),
  ...spots(globalThis.crypto, 'crypto.', ['randomUUID', 'getRandomValues']),
  ...spots(crypto, 'crypto.', ['randomUUID', 'randomBytes', 'randomInt', 'randomFillSync', 'getRandomValues']),
];

/** Restore the functions that are replaced now. */
let undos: readonly (() => void)[] = [];

/** Runs `body` with the replaced functions. `body` must be synchronous. */
export function trapped<T>(body: () => T): T {
  if (undos.length > 0) return body();
  set();
  try {
    return body();
  } finally {
    release();
  }
}

/**
 * Runs a part of a trapped body without the trap. Only for code that runs foreign systems, whose answers depend only on
 * what they are asked.
 */
export function untrapped<T>(body: () => T): T {
  if (undos.length === 0) return body();
  release();
  try {
    return body();
  } finally {
    set();
  }
}

function set(): void {
  undos = IMPURE.map(spring);
  syncBuiltinESMExports();
}

function release(): void {
  for (const undo of undos) undo();
  undos = [];
  syncBuiltinESMExports();
}

/** Replaces one function by one that throws. Returns a function that restores it. */
function spring({ holder, key, name }: Spot): () => void {
  const original = Object.getOwnPropertyDescriptor(holder, key);
  if (original?.configurable === false) return () => {};
  const refuse = function trap(): never {
    throw new ImpureError(name);
  };
  const members = name === 'Date' ? ['now', 'parse', 'UTC'] : [];
  for (const member of members) Object.defineProperty(refuse, member, { value: refuse });
  const enumerable = original?.enumerable ?? true;
  Object.defineProperty(holder, key, { value: refuse, configurable: true, writable: true, enumerable });
  return () => {
    if (original === undefined) Reflect.deleteProperty(holder, key);
    else Object.defineProperty(holder, key, original);
  };
}
