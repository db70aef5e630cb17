/**
 * The built-in models: a register, a register with compare-and-set, and a map of such registers. The map also
 * supports appending to values and deleting them.
 */
import { unreachable } from '../../base/assert.ts';
import { addTo } from '../../base/maps.ts';
import type { Operation } from './history.ts';
import { type Guard, IMPOSSIBLE, type Model, type Way } from './model.ts';

export type Value = string | number | boolean | null;

/** A call to any of these models. A register has a single key, which is the empty text. */
export type Call =
  | { readonly type: 'read'; readonly key: string }
  | { readonly type: 'write'; readonly key: string; readonly value: Value }
  /** Appends to the existing text. Null counts as the empty text. */
  | { readonly type: 'append'; readonly key: string; readonly value: Value }
  /** Sets the value to null. */
  | { readonly type: 'delete'; readonly key: string }
  | { readonly type: 'cas'; readonly key: string; readonly expected: Value; readonly value: Value };

/** The value for a read, whether a compare-and-set succeeded, and null for all other calls. */
export type Answer = Value;

export type ValueModel = Model<Value, Call, Answer>;

export const MODEL_NAMES = ['register', 'cas-register', 'kv'] as const;
export type ModelName = (typeof MODEL_NAMES)[number];

/** Returns the value that an operation found, or undefined if its answer does not show one. */
export function foundBy({ input, output, isOpen }: Operation<Call, Answer>): Value | undefined {
  if (isOpen) return undefined;
  if (input.type === 'read') return output;
  return input.type === 'cas' && output === true ? input.expected : undefined;
}

/**
 * Returns the written value. Returns undefined if the operation writes nothing, or if the value depends on
 * the state.
 */
export function writtenBy(input: Call): Value | undefined {
  if (input.type === 'delete') return null;
  return input.type === 'write' || input.type === 'cas' ? input.value : undefined;
}

/** The calls that each model supports. */
export const CALLS: { readonly [name in ModelName]: readonly Call['type'][] } = {
  'register': ['read', 'write'],
  'cas-register': ['read', 'write', 'cas'],
  'kv': ['read', 'write', 'append', 'delete', 'cas'],
};

/** `initial` is the initial value of the register, or of each key. */
export function valueModel(name: ModelName, initial: Value): ValueModel {
  return {
    name,
    initial,
    step,
    guard,
    ways,
    describe,
    identifyOperation,
    ...(name === 'kv' ? { keyOf: (call: Call) => call.key } : {}),
  };
}

function step(state: Value, call: Call, answer: Answer, isOpen: boolean): Value | typeof IMPOSSIBLE {
  switch (call.type) {
    case 'read':
      return isOpen || answer === state ? state : IMPOSSIBLE;
    case 'write':
      return call.value;
    case 'append':
      return appended(state, call.value);
    case 'delete':
      return null;
    case 'cas': {
      const succeeds = call.expected === state;
      if (!isOpen && answer !== succeeds) return IMPOSSIBLE;
      return succeeds ? call.value : state;
    }
    default:
      return unreachable(call);
  }
}

function appended(state: Value, value: Value): string {
  return `${state ?? ''}${value ?? ''}`;
}

function guard(call: Call, answer: Answer, isOpen: boolean): Guard<Value> | null {
  switch (call.type) {
    case 'read':
      return isOpen ? {} : { needs: answer };
    case 'write':
      return { leaves: call.value };
    case 'delete':
      return { leaves: null };
    case 'append':
      return null;
    // If the answer is unknown, only success matters, because a failed compare-and-set has no effect.
    case 'cas':
      return isOpen || answer === true ? { needs: call.expected, leaves: call.value } : { avoids: call.expected };
    default:
      return unreachable(call);
  }
}

/**
 * An append leads to every text that ends with the appended text. The previous state is the part before it.
 */
function ways(calls: readonly Call[]): (state: Value) => readonly Way<Value>[] {
  const appends = new Map<string, number[]>();
  for (const [input, call] of calls.entries()) {
    const end = appended(null, call.type === 'append' ? call.value : null);
    addTo(appends, end, input);
  }
  const lengths = [...new Set([...appends.keys()].map((end) => end.length))];
  return (state) => {
    const found: Way<Value>[] = [];
    if (typeof state !== 'string') return found;
    for (const length of lengths) {
      const inputs = length > state.length ? undefined : appends.get(state.slice(state.length - length));
      if (inputs === undefined) continue;
      const before = valuesThatRead(state.slice(0, state.length - length));
      for (const from of before) found.push({ inputs, from });
    }
    return found;
  };
}

/** The length of the longest number as a text, such as `-2.2250738585072014e-308`. */
const LONGEST_NUMBER = 24;

/** Returns all values that count as this text when something is appended to them. */
function valuesThatRead(text: string): readonly Value[] {
  if (text === '') return ['', null];
  if (text === 'true' || text === 'false') return [text, text === 'true'];
  return text.length <= LONGEST_NUMBER && String(Number(text)) === text ? [text, Number(text)] : [text];
}

/**
 * This matters only for appends, because all other calls have a guard. The answer of an append is always the
 * same.
 */
function identifyOperation(call: Call, answer: Answer, isOpen: boolean): string {
  return call.type === 'append' ? JSON.stringify(call.value) : JSON.stringify([call, answer, isOpen]);
}

function describe(call: Call, answer: Answer, isOpen: boolean): string {
  const of = call.key === '' ? '' : ` ${call.key}`;
  switch (call.type) {
    case 'read':
      return isOpen ? `read${of}` : `read${of} -> ${shown(answer)}`;
    case 'write':
      return `write${of} ${shown(call.value)}`;
    case 'append':
      return `append${of} ${shown(call.value)}`;
    case 'delete':
      return `delete${of}`;
    case 'cas': {
      const asked = `cas${of} ${shown(call.expected)} to ${shown(call.value)}`;
      return isOpen ? asked : `${asked} -> ${answer === true ? 'done' : 'failed'}`;
    }
    default:
      return unreachable(call);
  }
}

function shown(value: Value): string {
  return JSON.stringify(value);
}
