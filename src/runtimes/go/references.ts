/**
 * The values that a Go program refers to. A reference has 64 bits: a floating-point number stands for itself, 0 for
 * `undefined`, and a NaN contains the type and the number of any other value.
 */
import type { GoMemory } from './go-memory.ts';
import { FunctionValue, type ObjectValue, type Value } from './values.ts';

const NAN_HEAD = 0x7ff8_0000;
const TYPE = { none: 0, object: 1, text: 2, function: 4 } as const;

export class References {
  private readonly values: Value[];
  /** How often the program holds each value. */
  private readonly counts: number[];
  private readonly numbers = new Map<Value, number>();
  private readonly free: number[] = [];

  /** Go knows the first seven values by their numbers. */
  constructor(global: ObjectValue, bridge: ObjectValue) {
    this.values = [NaN, 0, null, true, false, global, bridge];
    this.counts = this.values.map(() => Infinity);
    for (const [number, value] of this.values.entries()) this.numbers.set(value, number);
  }

  load(memory: GoMemory, at: number): Value {
    const high = memory.u32(at + 4);
    if ((high & NAN_HEAD) === NAN_HEAD) return this.values[memory.u32(at)];
    const number = memory.view.getFloat64(at, true);
    return number === 0 ? undefined : number;
  }

  /** Reads the references of a slice whose address and length are at `at`. */
  loadAll(memory: GoMemory, at: number): Value[] {
    const start = memory.u32(at);
    const values: Value[] = [];
    for (let left = memory.u32(at + 8), from = start; left > 0; left--, from += 8) values.push(this.load(memory, from));
    return values;
  }

  store(memory: GoMemory, at: number, value: Value): void {
    if (value === undefined) {
      memory.view.setFloat64(at, 0, true);
    } else if (typeof value === 'number' && value !== 0 && !Number.isNaN(value)) {
      memory.view.setFloat64(at, value, true);
    } else {
      memory.view.setUint32(at + 4, NAN_HEAD | typeOf(value), true);
      memory.view.setUint32(at, this.hold(value), true);
    }
  }

  /** The program does not need one of its references any more. */
  release(number: number): void {
    const left = (this.counts[number] ?? 0) - 1;
    this.counts[number] = left;
    if (left !== 0) return;
    this.numbers.delete(this.values[number]);
    this.values[number] = null;
    this.free.push(number);
  }

  private hold(value: Value): number {
    let number = this.numbers.get(value);
    if (number === undefined) {
      number = this.free.pop() ?? this.values.length;
      this.values[number] = value;
      this.counts[number] = 0;
      this.numbers.set(value, number);
    }
    this.counts[number] = (this.counts[number] ?? 0) + 1;
    return number;
  }
}

function typeOf(value: Value): number {
  if (typeof value === 'string') return TYPE.text;
  if (typeof value !== 'object' || value === null) return TYPE.none;
  return value instanceof FunctionValue ? TYPE.function : TYPE.object;
}
