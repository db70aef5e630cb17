/**
 * Assembles a small library as a WebAssembly module, so that tests need no compiler. Its nodes wait for ever. `onTick`
 * adds instructions to the event `tick`; they can change the status that the module answers, which is at the address
 * `STATUS`.
 */
import { EVENT } from '../../src/runtimes/binary-interface/codes.ts';
import { VERSION } from '../../src/runtimes/binary-interface/table.ts';

type Bytes = readonly number[];

export interface ModuleOptions {
  /** The size of data that it does not use. */
  readonly unused?: number;
  readonly onTick?: Bytes;
  /** The functions that it imports, by their numbers from 0, with their modules and types. */
  readonly imports?: readonly (readonly [module: string, name: string, type: keyof typeof TYPES])[];
  /** The names under which it exports its parts. An empty name: the part is not exported. */
  readonly names?: { readonly memory?: string; readonly call?: string; readonly allocate?: string };
}

const I32 = 0x7f;
const I64 = 0x7e;
/** The types of functions. All of them return an i32. */
const TYPES = { call: [I32, I32, I32, I32], allocate: [I32], pair: [I32, I32], clock: [I32, I64, I32] } as const;

/** Addresses in its memory. The data of the module ends before `FREE`. */
const DESCRIPTION = 16;
export const STATUS = 64;
export const TEXT = 128;
const FREE = 1024;
const STATUS_BYTES = 25;

/** Instructions. */
export const UNREACHABLE = [0x00];
export const DROP = [0x1a];
const END = 0x0b;
const RETURN = 0x0f;
export const i32 = (value: number): Bytes => [0x41, ...signed(value)];
export const i64 = (value: number): Bytes => [0x42, ...signed(value)];
export const call = (index: number): Bytes => [0x10, index];
export const load = (address: number): Bytes => [...i32(address), 0x28, 2, 0];
export const store = (address: number, value: Bytes): Bytes => [...i32(address), ...value, 0x36, 2, 0];
export const add = (one: Bytes, other: Bytes): Bytes => [...one, ...other, 0x6a];
const parameter = (index: number): Bytes => [0x20, index];
/** Copies bytes to the answer, and returns their number. */
const answer = (from: number, length: number): Bytes => [
  ...parameter(2),
  ...i32(from),
  ...i32(length),
  0xfc,
  0x0a,
  0,
  0,
  ...i32(length),
  RETURN,
];
const ifEventIs = (event: number, then: Bytes): Bytes => [
  ...parameter(0),
  0x2d,
  0,
  0,
  ...i32(event),
  0x46,
  0x04,
  0x40,
  ...then,
  END,
];

export function wasmModule({
  onTick = [],
  imports = [],
  names = {},
  unused = 0,
}: ModuleOptions = {}): Uint8Array<ArrayBuffer> {
  const description = [...word(VERSION), ...word(4), ...text('idle').slice(1), ...word(0), 0, 0, 1];
  const callBody = [
    ...ifEventIs(EVENT.describe, answer(DESCRIPTION, description.length)),
    ...ifEventIs(EVENT.tick, onTick),
    ...answer(STATUS, STATUS_BYTES),
  ];
  // The address of the free memory is at 0.
  const allocateBody = [...load(0), ...store(0, add(load(0), parameter(0)))];
  const { memory = 'memory', call: callName = 'whitewater_call', allocate = 'whitewater_allocate' } = names;
  const exports = (
    [
      [memory, 2, 0],
      [callName, 0, imports.length],
      [allocate, 0, imports.length + 1],
    ] as const
  ).filter(([name]) => name !== '');
  const data = (address: number, bytes: Bytes): Bytes => [0, ...i32(address), END, ...unsigned(bytes.length), ...bytes];
  const types = Object.keys(TYPES);
  return new Uint8Array([
    0,
    0x61,
    0x73,
    0x6d,
    1,
    0,
    0,
    0,
    ...section(
      1,
      Object.values(TYPES).map((parameters) => [0x60, parameters.length, ...parameters, 1, I32]),
    ),
    ...section(
      2,
      imports.map(([module, name, type]) => [...text(module), ...text(name), 0, types.indexOf(type)]),
    ),
    ...section(3, [[0], [1]]),
    ...section(5, [[0, 2]]),
    ...section(
      7,
      exports.map(([name, kind, index]) => [...text(name), kind, index]),
    ),
    ...section(
      10,
      [callBody, allocateBody].map((code) => [...unsigned(code.length + 2), 0, ...code, END]),
    ),
    ...section(11, [
      data(0, word(FREE)),
      data(DESCRIPTION, description),
      data(TEXT, [...word(TEXT + 8), ...word(12), ...text('out of ideas').slice(1)]),
      [1, ...unsigned(unused), ...Array<number>(unused).fill(0)],
    ]),
  ]);
}

function section(id: number, items: readonly Bytes[]): Bytes {
  const content = [...unsigned(items.length), ...items.flat()];
  return [id, ...unsigned(content.length), ...content];
}

function text(value: string): Bytes {
  return [...unsigned(value.length), ...new TextEncoder().encode(value)];
}

function word(value: number): Bytes {
  return [value, value >> 8, value >> 16, value >> 24].map((byte) => byte & 255);
}

function unsigned(value: number): Bytes {
  return value < 128 ? [value] : [(value & 127) | 128, ...unsigned(value >> 7)];
}

function signed(value: number): Bytes {
  return value >= -64 && value < 64 ? [value & 127] : [(value & 127) | 128, ...signed(value >> 7)];
}
