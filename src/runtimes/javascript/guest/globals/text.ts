/** Conversions between text and bytes. */
import { host } from '../host.ts';
import { buffer } from '../modules/packages.cjs';

type Bytes = ArrayBuffer | ArrayBufferView;

export class TextEncoder {
  readonly encoding = 'utf-8';

  encode(text: unknown = ''): Uint8Array {
    const value = String(text);
    const bytes = new Uint8Array(host.byteLength(value));
    host.encodeInto(value, bytes);
    return bytes;
  }

  encodeInto(text: string, target: Uint8Array): { read: number; written: number } {
    const written = host.encodeInto(text, target);
    return { read: host.decode(target.subarray(0, written)).length, written };
  }
}

export class TextDecoder {
  readonly encoding: string;
  readonly fatal: boolean;
  readonly ignoreBOM: boolean;
  readonly #decode: (bytes: Uint8Array, isStream: boolean) => string | null;

  constructor(label = 'utf-8', options: { readonly fatal?: boolean; readonly ignoreBOM?: boolean } = {}) {
    this.encoding = label.toLowerCase() === 'utf8' ? 'utf-8' : label.toLowerCase();
    this.fatal = options.fatal ?? false;
    this.ignoreBOM = options.ignoreBOM ?? false;
    const decode = host.decoder(label, this.fatal, this.ignoreBOM);
    if (decode === null) {
      throw Object.assign(new RangeError(`The "${label}" encoding is not supported`), {
        code: 'ERR_ENCODING_NOT_SUPPORTED',
      });
    }
    this.#decode = decode;
  }

  decode(input?: Bytes, options: { readonly stream?: boolean } = {}): string {
    const text = this.#decode(input === undefined ? new Uint8Array() : bytesOf(input), options.stream ?? false);
    if (text !== null) return text;
    throw Object.assign(new TypeError('The encoded data was not valid for encoding utf-8'), {
      code: 'ERR_ENCODING_INVALID_ENCODED_DATA',
    });
  }
}

export function bytesOf(input: Bytes): Uint8Array {
  return ArrayBuffer.isView(input)
    ? new Uint8Array(input.buffer, input.byteOffset, input.byteLength)
    : new Uint8Array(input);
}

/** Encodes characters up to U+00FF as Base64. */
export function btoa(text: unknown): string {
  const value = String(text);
  if (/[^\0-\xff]/.test(value)) throw invalidCharacter('Invalid character');
  return buffer().Buffer.from(value, 'latin1').toString('base64');
}

export function atob(text: unknown): string {
  const value = String(text).replaceAll(/[\t\n\f\r ]/g, '');
  if (!/^[\w+/]*={0,2}$/.test(value) || value.replace(/=+$/, '').length % 4 === 1) {
    throw invalidCharacter('The string to be decoded is not correctly encoded.');
  }
  return buffer().Buffer.from(value, 'base64').toString('latin1');
}

function invalidCharacter(message: string): Error {
  return Object.assign(new Error(message), { name: 'InvalidCharacterError', code: 5 });
}
