/**
 * Identifies the states and the operations of a model by their content. If equal states looked different, or
 * different ones equal, verdicts would be wrong without any error. Values that cannot be compared are
 * therefore rejected.
 */
import { assert } from '../../base/assert.ts';
import type { Identity, Model } from './model.ts';

/**
 * The first character of texts that were derived from other values. It distinguishes them from states that
 * are texts.
 */
const MADE = '\u0000';

/**
 * Returns equal results for equal states. Uses `Model.identifyState` if it exists, and otherwise the whole
 * content of the state.
 */
export function identityOf<State, Input, Output>(state: State, model: Model<State, Input, Output>): Identity {
  if (model.identifyState !== undefined) return model.identifyState(state);
  if (typeof state === 'number' || typeof state === 'boolean') return state;
  if (state === null) return null;
  if (typeof state === 'string') return state.charCodeAt(0) === 0 ? `${MADE}${state}` : state;
  assert(state !== undefined, 'undefined is no state of a model', model.name);
  return `${MADE}${canonicalText(state)}`;
}

/**
 * Returns equal texts for equal values, regardless of the order of their members. Accepts JSON values,
 * undefined, bigint and NaN.
 */
export function canonicalText(value: unknown): string {
  switch (typeof value) {
    case 'string':
      return JSON.stringify(value);
    case 'bigint':
      return `${value}n`;
    case 'number':
      return Object.is(value, -0) ? '0' : String(value);
    case 'boolean':
    case 'undefined':
      return String(value);
    case 'object': {
      if (value === null) return 'null';
      if (Array.isArray(value)) return `[${value.map(canonicalText).join()}]`;
      const prototype: unknown = Object.getPrototypeOf(value);
      assert(
        prototype === Object.prototype || prototype === null,
        'objects of a class are told apart by Model.identifyState and identifyOperation alone',
      );
      const members: readonly [string, unknown][] = Object.entries(value);
      const sorted = members.toSorted(([a], [b]) => (a < b ? -1 : 1));
      return `{${sorted.map(([name, member]) => `${JSON.stringify(name)}:${canonicalText(member)}`).join()}}`;
    }
    case 'function':
    case 'symbol':
    default:
      throw new TypeError(`a model's states and operations can't hold a ${typeof value}`);
  }
}
