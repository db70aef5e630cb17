/** The module `crypto`: random values from the machine, and hashes. */
import { addCompleted } from '../event-loop/event-loop.ts';
import { host } from '../host.ts';
import { buffer } from './packages.cjs';
import { bytesOf } from '../globals/text.ts';
import { unavailable } from './unavailable.ts';

type Done<T> = (error: Error | null, value?: T) => void;
type Data = string | ArrayBufferView | ArrayBuffer;

function fill<T extends ArrayBufferView | ArrayBuffer>(target: T): T {
  const bytes = bytesOf(target);
  for (let i = 0; i < bytes.length; i++) bytes[i] = host.random() >>> 24;
  return target;
}

/** Returns the value, or passes it to the callback. */
function either<T>(value: T, done: Done<T> | undefined): T | undefined {
  if (done === undefined) return value;
  addCompleted(() => {
    done(null, value);
  });
  return undefined;
}

function randomBytes(size: number, done?: Done<Buffer>): Buffer | undefined {
  return either(fill(buffer().Buffer.alloc(size)), done);
}

function randomUUID(): string {
  const bytes = fill(new Uint8Array(16));
  bytes[6] = ((bytes[6] ?? 0) & 0x0f) | 0x40;
  bytes[8] = ((bytes[8] ?? 0) & 0x3f) | 0x80;
  const digits = Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
  return digits.replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
}

function randomInt(first: number, second?: number | Done<number>, done?: Done<number>): number | undefined {
  const [min, max] = typeof second === 'number' ? [first, second] : [0, first];
  if (!(max > min)) {
    throw Object.assign(
      new RangeError(
        `The value of "max" is out of range. It must be greater than the value of "min" (${min}). Received ${max}`,
      ),
      { code: 'ERR_OUT_OF_RANGE' },
    );
  }
  const value = min + Math.floor(((host.random() * 2 ** 21 + (host.random() >>> 11)) / 2 ** 53) * (max - min));
  return either(value, typeof second === 'function' ? second : done);
}

class Hash {
  private readonly parts: Uint8Array[] = [];
  private readonly algorithm: string;
  private readonly key: Uint8Array | null;

  constructor(algorithm: string, key: Uint8Array | null) {
    this.algorithm = algorithm;
    this.key = key;
    if (host.hash(algorithm, key, new Uint8Array()) === null) throw new Error('Digest method not supported');
  }

  update(data: Data, encoding?: BufferEncoding): this {
    this.parts.push(buffer().Buffer.from(toBytes(data, encoding)));
    return this;
  }

  digest(encoding?: BufferEncoding): Buffer | string {
    const result = this.bytes();
    return encoding === undefined ? result : result.toString(encoding);
  }

  bytes(): Buffer {
    const { Buffer } = buffer();
    return Buffer.from(host.hash(this.algorithm, this.key, Buffer.concat(this.parts)) ?? '', 'hex');
  }

  copy(): Hash {
    const copy = new Hash(this.algorithm, this.key);
    copy.parts.push(...this.parts);
    return copy;
  }
}

function toBytes(data: Data, encoding?: BufferEncoding): Uint8Array {
  return typeof data === 'string' ? buffer().Buffer.from(data, encoding) : bytesOf(data);
}

function timingSafeEqual(a: ArrayBufferView, b: ArrayBufferView): boolean {
  const other = bytesOf(b);
  const bytes = bytesOf(a);
  if (bytes.length !== other.length) throw new RangeError('Input buffers must have the same byte length');
  return bytes.every((byte, i) => byte === other[i]);
}

async function digest(
  algorithm: string | { readonly name: string },
  data: ArrayBufferView | ArrayBuffer,
): Promise<ArrayBuffer> {
  const name = (typeof algorithm === 'string' ? algorithm : algorithm.name).replace('-', '');
  return Uint8Array.from(new Hash(name, null).update(data).bytes()).buffer;
}

export function cryptoModule(): unknown {
  const webcrypto = { getRandomValues: fill, randomUUID, subtle: { digest } };
  return Object.assign(unavailable('crypto'), {
    randomBytes,
    pseudoRandomBytes: randomBytes,
    randomUUID,
    randomInt,
    timingSafeEqual,
    webcrypto,
    getRandomValues: fill,
    subtle: webcrypto.subtle,
    randomFillSync: fill,
    randomFill: <T extends ArrayBufferView>(target: T, done: Done<T>) => either(fill(target), done),
    createHash: (algorithm: string) => new Hash(algorithm, null),
    createHmac: (algorithm: string, key: Data) => new Hash(algorithm, toBytes(key)),
    hash: (algorithm: string, data: Data, encoding: BufferEncoding = 'hex') =>
      new Hash(algorithm, null).update(data).digest(encoding),
    getHashes: () => ['md5', 'sha1', 'sha256', 'sha512'],
    constants: {},
  });
}
