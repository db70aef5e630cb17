/** Writes and reads the fields of `table.ts` by their types. `wire.ts` handles the single numbers and texts. */
import { mapValues } from '../../base/objects.ts';
import { type Fields, type FieldType, STRUCTS } from './table.ts';
import type { AnswerReader, RequestWriter } from './wire.ts';

/** A codec does not check the value that it writes: the caller passes a value of the field's type. */
export interface Codec<Value = unknown> {
  write(request: RequestWriter, value: Value): void;
  read(answer: AnswerReader): Value;
}

/** The codecs of these fields, in their order. */
export function codecsOf(fields: Fields): readonly Codec[] {
  return Object.values(fields).map(codecOf);
}

/** The codec of an object that has these fields as its members. */
export function structOf(fields: Fields): Codec<{ readonly [name: string]: unknown }> {
  const codecs = mapValues(fields, codecOf);
  const members = Object.entries(codecs);
  return {
    write(request, value) {
      for (const [name, codec] of members) codec.write(request, value[name]);
    },
    read: (answer) => mapValues(codecs, (codec) => codec.read(answer)),
  };
}

function codecOf(type: FieldType): Codec {
  switch (type) {
    case 'u8':
      return U8;
    case 'u32':
    case 'node':
      return U32;
    case 'u64':
      return U64;
    case 'flag':
    case 'padding':
      return FLAG;
    case 'optionalNode':
      return optional(U32, 0, (node) => node === 0);
    case 'nodes':
      return listOf(U32);
    case 'optionalNodes':
      return optional(listOf(U32), [], (nodes) => nodes.length === 0);
    case 'body':
      return BODY;
    case 'text':
      return TEXT;
    case 'data':
      return DATA;
    case 'optionalData':
      return optional(DATA, '', (data) => data === '');
    case 'entries':
      return listOf(codecOf('entry'));
    case 'values':
      return VALUES;
    case 'status':
    case 'settings':
    case 'members':
    case 'entry':
    case 'snapshot':
    case 'disk':
    case 'about':
      return structOf(STRUCTS[type].fields);
  }
}

const U8: Codec<number> = { write: (request, value) => request.u8(value), read: (answer) => answer.u8() };
const U32: Codec<number> = { write: (request, value) => request.u32(value), read: (answer) => answer.u32() };
const U64: Codec<number> = { write: (request, value) => request.u64(value), read: (answer) => answer.u64() };
const BODY: Codec<Uint8Array> = { write: (request, value) => request.data(value), read: (answer) => answer.data() };
const TEXT: Codec<string> = { write: (request, value) => request.text(value), read: (answer) => answer.text() };
const DATA: Codec<string> = { write: (request, value) => request.ascii(value), read: (answer) => answer.ascii() };

/** An absent member is false. */
const FLAG: Codec<boolean | undefined> = {
  write: (request, value) => request.u8(value === true ? 1 : 0),
  read: (answer) => answer.u8() === 1,
};

const PAIRS = listOf<readonly [string, string]>({
  write(request, pair) {
    for (const text of pair) request.text(text);
  },
  read: (answer) => [answer.text(), answer.text()],
});

const VALUES: Codec<{ readonly [key: string]: string }> = {
  write: (request, values) => PAIRS.write(request, Object.entries(values)),
  read: (answer) => Object.fromEntries(PAIRS.read(answer)),
};

/** Null is written as `none`. */
function optional<Value>(codec: Codec<Value>, none: Value, isNone: (value: Value) => boolean): Codec<Value | null> {
  return {
    write: (request, value) => codec.write(request, value ?? none),
    read(answer) {
      const value = codec.read(answer);
      return isNone(value) ? null : value;
    },
  };
}

function listOf<Value>(codec: Codec<Value>): Codec<readonly Value[]> {
  return {
    write(request, values) {
      request.u32(values.length);
      for (const value of values) codec.write(request, value);
    },
    read(answer) {
      const values: Value[] = [];
      for (let left = answer.u32(); left > 0; left--) values.push(codec.read(answer));
      return values;
    },
  };
}
