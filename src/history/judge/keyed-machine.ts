/**
 * A machine for several keys, for the levels that cover all keys together. Its state consists of the states
 * of all keys.
 */
import { at } from '../../base/assert.ts';
import { int, type Ints } from '../../base/ints.ts';
import { addTo, getOrAdd } from '../../base/maps.ts';
import { compile, type Compiled } from './compile.ts';
import { type CompiledModel, NONE } from './compiled-model.ts';
import type { Operation } from './history.ts';
import { type Model, modelOfKey } from './model.ts';

/** Compiles operations on all keys into one machine. The model does not have to support keys. */
export function compileWhole<State, Input, Output>(
  model: Model<State, Input, Output>,
  operations: readonly Operation<Input, Output>[],
): Compiled {
  if (model.keyOf === undefined) return compile(model, operations);
  const keyOf = (operation: Operation<Input, Output>): string | number => model.keyOf?.(operation.input) ?? '';
  const byKey = new Map<string | number, Operation<Input, Output>[]>();
  for (const operation of operations) {
    addTo(byKey, keyOf(operation), operation);
  }
  const compiled = [...byKey].map(([key, alike]) => compile(modelOfKey(model, key), alike));
  const [only] = compiled;
  if (only !== undefined && compiled.length === 1) return only;
  const keys = new Map([...byKey.keys()].map((key, i) => [key, i]));
  const seen = compiled.map(() => 0);
  const keyed: KeyedKinds = { keys: [], kinds: [] };
  const known = new Map<number, number>();
  const numbers = Array.from(operations, (operation) => {
    const key = keys.get(keyOf(operation)) ?? 0;
    const place = at(seen, key);
    seen[key] = place + 1;
    const kind = int(at(compiled, key).kinds, place);
    return getOrAdd(known, key * 0x1_0000_0000 + kind, () => {
      keyed.kinds.push(kind);
      return keyed.keys.push(key) - 1;
    });
  });
  return {
    machine: keyedMachine(
      compiled.map(({ machine }) => machine),
      keyed,
    ),
    kinds: numbers,
  };
}

/** The key that each kind of operation concerns, and its number in the machine of this key. */
interface KeyedKinds {
  readonly keys: number[];
  readonly kinds: number[];
}

/** There are no guards, because a guard refers to the state of a single key. */
const NO_GUARDS = {
  guardedStates: 0,
  junk: NONE,
  avoidsAny: true,
  isAvoided: () => true,
  isGuarded: () => false,
  isWrite: () => false,
  outcomes: () => null,
  needs: () => NONE,
  avoids: () => NONE,
  leaves: () => NONE,
};

function keyedMachine(machines: readonly CompiledModel[], { keys, kinds }: KeyedKinds): CompiledModel {
  const initial = Array.from(machines, (machine) => machine.initial);
  /** For each state of this machine, the states of all keys. */
  const states: Ints[] = [initial];
  const hashes = [initial.reduce((hash, state, key) => hash ^ mix(key, state), 0)];
  const byHash = new Map([[at(hashes, 0), [0]]]);
  let ownBytes = 0;
  /** Returns the number of the state that differs only in this key. */
  const withKey = (state: number, key: number, before: number, next: number): number => {
    const hash = at(hashes, state) ^ mix(key, before) ^ mix(key, next);
    const old = at(states, state);
    const alike = byHash.get(hash) ?? [];
    for (const other of alike) if (isSameBut(old, at(states, other), key, next)) return other;
    const grown = old.slice();
    grown[key] = next;
    const number = states.push(grown) - 1;
    hashes.push(hash);
    if (alike.push(number) === 1) byHash.set(hash, alike);
    ownBytes += 4 * grown.length + 200;
    return number;
  };
  return {
    ...NO_GUARDS,
    initial: 0,
    get bytes() {
      return machines.reduce((sum, { bytes }) => sum + bytes, ownBytes);
    },
    step(state, kind) {
      const key = at(keys, kind);
      const before = int(at(states, state), key);
      const next = at(machines, key).step(before, at(kinds, kind));
      if (next === NONE || next === before) return next === NONE ? NONE : state;
      return withKey(state, key, before, next);
    },
    isRead: (kind) => at(machines, at(keys, kind)).isRead(at(kinds, kind)),
  };
}

/** Whether `other` is the same as `state`, except that `key` has the state `next`. */
function isSameBut(state: Ints, other: Ints, key: number, next: number): boolean {
  for (let i = 0; i < state.length; i++) {
    if (int(other, i) !== (i === key ? next : int(state, i))) return false;
  }
  return true;
}

function mix(key: number, state: number): number {
  const spread = Math.imul(Math.imul(key + 1, 0x9e3779b1) ^ state, 0x85ebca6b);
  return Math.imul(spread ^ (spread >>> 13), 0xc2b2ae35);
}
