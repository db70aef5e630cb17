/**
 * The instructions of WebAssembly that are inserted into Go's functions. Go's stack pointer is the first global
 * variable. It points to the return address of the function, and the arguments and results follow. A function gets the
 * number of the place where it continues after a pause, or 0 when it is called, and returns 1 if the program pauses.
 */
import { signed, unsigned } from './wasm-format.ts';

export type Code = readonly number[];

const STACK_POINTER = [0x23, 0];
const ADD_I32 = 0x6a;
export const RETURN = 0x0f;

export const i32 = (value: number): Code => [0x41, ...signed(value)];
export const i64 = (value: number): Code => [0x42, ...signed(value)];
export const equalI64 = (one: Code, other: Code): Code => [...one, ...other, 0x51];
export const addI32 = (one: Code, other: Code): Code => [...one, ...other, ADD_I32];
export const subtractI32 = (one: Code, other: Code): Code => [...one, ...other, 0x6b];
export const equalI32 = (one: Code, other: Code): Code => [...one, ...other, 0x46];
export const aboveI32 = (one: Code, other: Code): Code => [...one, ...other, 0x4b];
export const when = (condition: Code, then: Code): Code => [...condition, 0x04, 0x40, ...then, 0x0b];
export const call = (number: number): Code => [0x10, ...unsigned(number)];
export const grow = (pages: Code): Code => [...pages, 0x40, 0];
export const MEMORY_PAGES: Code = [0x3f, 0];

/** Numbers at an address. */
export const loadI32 = (address: Code): Code => [...address, 0x28, 2, 0];
export const storeI32 = (address: Code, value: Code): Code => [...address, ...value, 0x36, 2, 0];
/** Numbers on the stack, `offset` bytes from the stack pointer. */
export const stack = (offset: number): Code => addI32(STACK_POINTER, i32(offset));
export const loadI64 = (offset: number): Code => [...STACK_POINTER, 0x29, 3, offset];
export const storeI64 = (offset: number, value: Code): Code => [...STACK_POINTER, ...value, 0x37, 3, offset];

export const moveStackPointer = (bytes: number): Code => [...stack(bytes), 0x24, 0];
/** Returns from the function whose return address is `depth` bytes from the stack pointer. */
export const leave = (depth = 0): Code => [...moveStackPointer(depth + 8), ...i32(0), RETURN];
/** Runs the instructions if the function was just called, and does not continue after a pause. */
export const whenCalled = (then: Code): Code => when([0x20, 0, 0x45], then);
