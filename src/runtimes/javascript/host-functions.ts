/** What a context can use of its machine, and of functions of Node.js that only compute something. */
import { createHash, createHmac } from 'node:crypto';
import { FileError, type Files } from '../files/files.ts';
import type { Machine } from '../program.ts';
import type { Host, HostFiles } from './guest/host.ts';

/** The parts of `Host` that concern neither the promises nor the program. */
export type MachineFunctions = Omit<
  Host,
  'path' | 'settle' | 'takeUnobserved' | 'unobserved' | 'followPromises' | 'placeOf' | 'exportNames'
>;

/** Typed arrays of a context have other classes, and the machine may keep what it receives. */
const copied = (bytes: Uint8Array): Uint8Array => new Uint8Array(bytes);
const viewOf = (bytes: Uint8Array): Uint8Array => new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.byteLength);

export function functionsOf(machine: Machine): MachineFunctions {
  return {
    args: machine.args,
    environment: machine.environment,
    monotonicNs: () => machine.monotonicNs(),
    wallNs: () => machine.wallNs(),
    random: () => machine.random(),
    print: (stream, data) => {
      machine.print(stream, typeof data === 'string' ? Buffer.from(data) : copied(data));
    },
    sync: (done) => {
      machine.sync(done);
    },
    syncAndWait: () => {
      machine.syncAndWait();
    },
    files: filesOf(machine.files),
    ...text,
    hash,
    url,
  };
}

function filesOf(files: Files): HostFiles {
  return {
    open: (path, flags) => attempt(() => files.open(path, flags)),
    close: (descriptor) =>
      attemptVoid(() => {
        files.close(descriptor);
      }),
    read: (descriptor, target, position) => attempt(() => files.read(descriptor, viewOf(target), position)),
    write: (descriptor, bytes, position) =>
      attemptVoid(() => {
        files.write(descriptor, copied(bytes), position);
      }),
    truncate: (descriptor, size) =>
      attemptVoid(() => {
        files.truncate(descriptor, size);
      }),
    stat: (path) => attempt(() => files.stat(path)),
    statOf: (descriptor) => attempt(() => files.statOf(descriptor)),
    list: (path) => attempt(() => files.list(path)),
    makeFolder: (path) =>
      attemptVoid(() => {
        files.makeFolder(path);
      }),
    remove: (path, type) =>
      attemptVoid(() => {
        files.remove(path, type);
      }),
    rename: (from, to) =>
      attemptVoid(() => {
        files.rename(from, to);
      }),
  };
}

function attempt<T>(operation: () => T): T | string {
  try {
    return operation();
  } catch (error) {
    if (error instanceof FileError) return error.code;
    throw error;
  }
}

function attemptVoid(operation: () => void): string | null {
  return attempt(() => {
    operation();
    return null;
  });
}

const utf8 = new TextDecoder('utf-8', { ignoreBOM: true });
const encoder = new TextEncoder();

const text = {
  decode: (bytes: Uint8Array) => utf8.decode(bytes),
  encodeInto: (value: string, target: Uint8Array) => encoder.encodeInto(value, viewOf(target)).written,
  byteLength: (value: string) => Buffer.byteLength(value),
  decoder(label: string, fatal: boolean, ignoreBOM: boolean) {
    try {
      const decoder = new TextDecoder(label, { fatal, ignoreBOM });
      return (bytes: Uint8Array, stream: boolean) => {
        try {
          return decoder.decode(bytes, { stream });
        } catch {
          return null;
        }
      };
    } catch {
      return null;
    }
  },
};

function hash(algorithm: string, key: Uint8Array | null, bytes: Uint8Array): string | null {
  try {
    return (key === null ? createHash(algorithm) : createHmac(algorithm, viewOf(key)))
      .update(viewOf(bytes))
      .digest('hex');
  } catch {
    return null;
  }
}

function url(address: string, base: string | null, member: string | null, value: string): string | null {
  try {
    const parsed = base === null ? new URL(address) : new URL(address, base);
    if (member !== null) Reflect.set(parsed, member, value);
    const {
      href,
      origin,
      protocol,
      username,
      password,
      host,
      hostname,
      port,
      pathname,
      search,
      hash: fragment,
    } = parsed;
    return JSON.stringify({
      href,
      origin,
      protocol,
      username,
      password,
      host,
      hostname,
      port,
      pathname,
      search,
      hash: fragment,
    });
  } catch {
    return null;
  }
}
