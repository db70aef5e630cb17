/**
 * The functions that Go's package `syscall/js` imports. Each reads its arguments from the stack, and writes its result
 * behind them. A called function can run Go code, which can move the stack, so `stackPointer` returns where it is
 * afterwards.
 */
import type { GoMemory } from './go-memory.ts';
import { encoded } from './go-memory.ts';
import type { References } from './references.ts';
import {
  callValue,
  elementOf,
  errorValue,
  FunctionValue,
  memberOf,
  setElement,
  setMember,
  textOf,
  ThrownValue,
  type Value,
} from './values.ts';

export type ImportedFunction = (stackPointer: number) => void;

export function valueFunctions(
  memory: GoMemory,
  references: References,
  stackPointer: () => number,
): Readonly<Record<string, ImportedFunction>> {
  const load = (at: number) => references.load(memory, at);
  const store = (at: number, value: Value) => references.store(memory, at, value);
  /**
   * Stores the result of a call, or the exception, and whether it succeeded. `place` is where they are on the stack.
   */
  const call = (place: number, run: () => Value) => {
    const { isOk, value } = attempt(run);
    const at = stackPointer() + place;
    store(at, value);
    memory.setBoolean(at + 8, isOk);
  };
  return {
    finalizeRef: (sp) => references.release(memory.u32(sp + 8)),
    stringVal: (sp) => store(sp + 24, memory.text(sp + 8)),
    valueGet: (sp) => store(sp + 32, memberOf(load(sp + 8), memory.name(sp + 16))),
    valueSet: (sp) => setMember(load(sp + 8), memory.name(sp + 16), load(sp + 32)),
    valueDelete: (sp) => setMember(load(sp + 8), memory.name(sp + 16), undefined),
    valueIndex: (sp) => store(sp + 24, elementOf(load(sp + 8), memory.u32(sp + 16))),
    valueSetIndex: (sp) => setElement(load(sp + 8), memory.u32(sp + 16), load(sp + 24)),
    valueCall: (sp) =>
      call(56, () => {
        const self = load(sp + 8);
        const name = memory.name(sp + 16);
        return callValue(memberOf(self, name), references.loadAll(memory, sp + 32), self, name);
      }),
    valueInvoke: (sp) =>
      call(40, () => callValue(load(sp + 8), references.loadAll(memory, sp + 16), undefined, 'the value')),
    valueNew: (sp) =>
      call(40, () => callValue(load(sp + 8), references.loadAll(memory, sp + 16), undefined, 'the constructor')),
    valueLength: (sp) => memory.setI64(sp + 16, Number(memberOf(load(sp + 8), 'length') ?? 0)),
    valuePrepareString: (sp) => {
      const bytes = encoded(textOf(load(sp + 8)));
      store(sp + 16, bytes);
      memory.setI64(sp + 24, bytes.length);
    },
    valueLoadString: (sp) => {
      const bytes = load(sp + 8);
      if (bytes instanceof Uint8Array) memory.slice(sp + 16).set(bytes);
    },
    valueInstanceOf: (sp) => {
      const type = load(sp + 16);
      memory.setBoolean(sp + 24, type instanceof FunctionValue && type.isInstance(load(sp + 8)));
    },
    copyBytesToGo: (sp) => {
      const from = load(sp + 32);
      const copied = from instanceof Uint8Array ? copy(from, memory.slice(sp + 8)) : null;
      memory.setI64(sp + 40, copied ?? 0);
      memory.setBoolean(sp + 48, copied !== null);
    },
    copyBytesToJS: (sp) => {
      const to = load(sp + 8);
      const copied = to instanceof Uint8Array ? copy(memory.slice(sp + 16), to) : null;
      memory.setI64(sp + 40, copied ?? 0);
      memory.setBoolean(sp + 48, copied !== null);
    },
  };
}

interface Attempt {
  readonly isOk: boolean;
  readonly value: Value;
}

/** Exceptions of the host itself end the process, and are not for the program. */
function attempt(run: () => Value): Attempt {
  try {
    return { isOk: true, value: run() };
  } catch (error) {
    if (error instanceof ThrownValue) return { isOk: false, value: errorValue(error.message, error.code) };
    throw error;
  }
}

/** Copies as many bytes as both have, and returns their number. */
function copy(from: Uint8Array, to: Uint8Array): number {
  const length = Math.min(from.length, to.length);
  to.set(length === from.length ? from : from.subarray(0, length));
  return length;
}
