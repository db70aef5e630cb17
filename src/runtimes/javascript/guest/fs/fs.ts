/** The module `fs`. */
import { addCompleted } from '../event-loop/event-loop.ts';
import { host } from '../host.ts';
import { customPromisify } from '../modules/util.ts';
import { unavailable } from '../modules/unavailable.ts';
import { constants } from './files.ts';
import { operations, read, write } from './operations.ts';
import { fsPromises } from './promises.ts';
import { makeStreams } from './streams.ts';
import { synchronize, whenSynchronized } from './synchronize.ts';

type AnyFunction = (...given: never[]) => unknown;
type Done = (error: unknown, ...results: unknown[]) => void;

function doneIn(given: unknown[]): Done {
  const done = given.pop();
  if (typeof done === 'function') {
    return (...results) => {
      Reflect.apply(done, undefined, results);
    };
  }
  throw Object.assign(new TypeError(`The "cb" argument must be of type function. Received ${String(done)}`), {
    code: 'ERR_INVALID_ARG_TYPE',
  });
}

/** Adds the callback to a function. The operation happens at once, and its callback runs soon. */
function withCallback(operation: AnyFunction, more: (given: unknown[]) => unknown[] = () => []) {
  return (...given: unknown[]): void => {
    const done = doneIn(given);
    try {
      const result: unknown = Reflect.apply(operation, undefined, given);
      addCompleted(() => {
        done(null, ...(result === undefined ? [] : [result]), ...more(given));
      });
    } catch (error) {
      addCompleted(() => {
        done(error);
      });
    }
  };
}

function exists(path: unknown): boolean {
  try {
    operations.access(path);
    return true;
  } catch {
    return false;
  }
}

let made: object | null = null;

export function fsModule(): object {
  made ??= makeModule();
  return made;
}

function makeModule(): object {
  const entries = Object.entries(operations);
  const fsyncSync = (): void => {
    host.syncAndWait();
  };
  const fsync = (_descriptor: number, done: Done): void => {
    whenSynchronized(() => {
      done(null);
    });
  };
  Object.assign(fsync, { [customPromisify]: synchronize });
  const readThis = (_: unknown[]): unknown[] => [_[1]];
  const pairs = (name: string, operation: AnyFunction): object =>
    Object.assign(withCallback(operation, readThis), {
      [customPromisify]: (...given: unknown[]) =>
        new Promise((resolve, reject) => {
          withCallback(operation, readThis)(...given, (error: unknown, count: unknown, buffer: unknown) => {
            if (error === null) resolve({ [name]: count, buffer });
            // eslint-disable-next-line @typescript-eslint/prefer-promise-reject-errors -- The operation's error.
            else reject(error);
          });
        }),
    });
  return {
    ...unavailable('fs'),
    ...Object.fromEntries(entries.map(([name, operation]) => [`${name}Sync`, operation])),
    ...Object.fromEntries(entries.map(([name, operation]) => [name, withCallback(operation)])),
    existsSync: exists,
    exists: (path: unknown, done: (isThere: boolean) => void) => {
      addCompleted(() => {
        done(exists(path));
      });
    },
    fsyncSync,
    fdatasyncSync: fsyncSync,
    fsync,
    fdatasync: fsync,
    readSync: read,
    writeSync: write,
    read: pairs('bytesRead', read),
    write: pairs('bytesWritten', write),
    ...makeStreams(),
    constants,
    ...constants,
    promises: fsPromises(),
  };
}
