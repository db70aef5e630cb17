/** Streams of files. */
import type { Readable, Writable } from 'node:stream';
import { addCompleted } from '../event-loop/event-loop.ts';
import { buffer, stream } from '../modules/packages.cjs';
import { operations, read, write } from './operations.ts';

interface Options {
  readonly flags?: string;
  readonly encoding?: BufferEncoding;
  readonly fd?: number;
  readonly start?: number;
  readonly end?: number;
  readonly highWaterMark?: number;
  readonly autoClose?: boolean;
}

const optionsOf = (given: Options | BufferEncoding = {}): Options =>
  typeof given === 'string' ? { encoding: given } : given;

/** Runs the operation, and passes its result on as the disk does: soon, or as an error. */
function attempt(operation: () => void, done: (error?: Error | null) => void): void {
  let failure: Error | null = null;
  try {
    operation();
  } catch (error) {
    failure = error instanceof Error ? error : new Error(String(error));
  }
  addCompleted(() => {
    done(failure);
  });
}

function close(descriptor: number, error: Error | null, done: (error?: Error | null) => void): void {
  attempt(
    () => {
      if (descriptor > 2) operations.close(descriptor);
    },
    (failure) => {
      done(error ?? failure ?? null);
    },
  );
}

function createWriteStream(path: string, given?: Options | BufferEncoding): Writable {
  const { flags = 'w', encoding, fd, start } = optionsOf(given);
  let descriptor = fd ?? -1;
  let position = start ?? null;
  let count = 0;
  const { Writable: Stream } = stream();
  const target: Writable = new Stream({
    decodeStrings: true,
    ...(encoding === undefined ? {} : { defaultEncoding: encoding }),
    construct: (done) => {
      attempt(
        () => {
          if (fd === undefined) descriptor = operations.open(path, flags);
        },
        (error) => {
          done(error);
          if (error === null) target.emit('open', descriptor);
        },
      );
    },
    write: (chunk: Uint8Array, _encoding, done) => {
      attempt(() => {
        write(descriptor, chunk, 0, chunk.length, position);
      }, done);
      count += chunk.length;
      if (position !== null) position += chunk.length;
    },
    destroy: (error, done) => {
      close(descriptor, error, done);
    },
  });
  Object.defineProperties(target, {
    path: { value: path },
    bytesWritten: { get: () => count },
    fd: { get: () => descriptor },
  });
  return Object.assign(target, {
    close: (done?: () => void) => {
      target.end(done);
    },
  });
}

function createReadStream(path: string, given?: Options | BufferEncoding): Readable {
  const { flags = 'r', encoding, fd, start, end = Infinity, highWaterMark = 65536 } = optionsOf(given);
  let descriptor = fd ?? -1;
  let position = start ?? null;
  let left = end - (start ?? 0) + 1;
  const { Readable: Stream } = stream();
  const source: Readable = new Stream({
    highWaterMark,
    ...(encoding === undefined ? {} : { encoding }),
    construct: (done) => {
      attempt(() => {
        if (fd === undefined) descriptor = operations.open(path, flags);
      }, done);
    },
    read: (size) => {
      const chunk = buffer().Buffer.alloc(Math.min(size, left));
      let length = 0;
      attempt(
        () => {
          length = chunk.length === 0 ? 0 : read(descriptor, chunk, 0, chunk.length, position);
        },
        (error) => {
          left -= length;
          if (position !== null) position += length;
          if (error === null || error === undefined) source.push(length === 0 ? null : chunk.subarray(0, length));
          else source.destroy(error);
        },
      );
    },
    destroy: (error, done) => {
      close(descriptor, error, done);
    },
  });
  return Object.assign(source, {
    path,
    close: () => {
      source.destroy();
    },
  });
}

export function makeStreams(): object {
  return { createReadStream, createWriteStream };
}
