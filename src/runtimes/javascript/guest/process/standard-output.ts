/** `process.stdout` and `process.stderr`. */
import { EventEmitter } from '../modules/emitter.ts';
import { addTick } from '../event-loop/event-loop.ts';
import { host } from '../host.ts';
import { buffer } from '../modules/packages.cjs';

type Done = (error?: Error | null) => void;

export class StandardOutput extends EventEmitter {
  readonly writable = true;
  readonly writableLength = 0;
  readonly writableHighWaterMark = 16384;
  readonly writableNeedDrain = false;
  /** Some packages look here for the kind of a stream. */
  readonly _writableState = { objectMode: false };

  readonly fd: 1 | 2;

  constructor(fd: 1 | 2) {
    super();
    this.fd = fd;
  }

  write(chunk: string | Uint8Array, encoding?: string | Done, done?: Done): boolean {
    host.print(this.fd, typeof chunk === 'string' ? encoded(chunk, encoding) : checked(chunk));
    const callback = typeof encoding === 'function' ? encoding : done;
    if (callback !== undefined) {
      addTick(() => {
        callback(null);
      });
    }
    return true;
  }

  /** The standard streams stay open. */
  end(chunk?: string | Uint8Array | Done, encoding?: string | Done, done?: Done): this {
    if (typeof chunk === 'string' || chunk instanceof Uint8Array) this.write(chunk, encoding);
    const callback = [chunk, encoding, done].find((given) => typeof given === 'function');
    addTick(() => {
      if (typeof callback === 'function') callback();
      this.emit('finish');
    });
    return this;
  }

  /** Some packages recognize streams by this method. */
  pipe(): void {
    this.emit('error', Object.assign(new Error('Cannot pipe, not readable'), { code: 'ERR_STREAM_CANNOT_PIPE' }));
  }

  cork(): void {}

  uncork(): void {}

  setDefaultEncoding(): this {
    return this;
  }

  destroy(): this {
    return this;
  }

  getColorDepth(): number {
    return 1;
  }

  hasColors(): boolean {
    return false;
  }
}

function encoded(text: string, encoding: unknown): string | Uint8Array {
  if (typeof encoding !== 'string') return text;
  const { Buffer } = buffer();
  return Buffer.isEncoding(encoding) ? Buffer.from(text, encoding) : text;
}

function checked(chunk: unknown): Uint8Array {
  if (ArrayBuffer.isView(chunk)) return new Uint8Array(chunk.buffer, chunk.byteOffset, chunk.byteLength);
  const error = new TypeError(
    'The "chunk" argument must be of type string or an instance of Buffer, TypedArray, or DataView.',
  );
  throw Object.assign(error, { code: 'ERR_INVALID_ARG_TYPE' });
}
