/**
 * Finds the operation that left the state which another operation found, if the values make this clear. This
 * is the case if exactly one operation leaves the state, or if it is the initial state and no operation
 * leaves it. If an answered operation found a state that an open operation left, the open operation must have
 * taken effect.
 */
import { at } from '../../base/assert.ts';
import { addTo } from '../../base/maps.ts';
import type { Operation } from './history.ts';
import { identityOf } from './identity.ts';
import type { Identity, Model } from './model.ts';

type State = Identity;

/**
 * A guard with the identities of its states. `leaves` is undefined if the operation does not change the
 * state.
 */
export interface Effect {
  readonly needs: State | undefined;
  readonly avoids: State | undefined;
  readonly leaves: State | undefined;
}

/** Stands for the initial state, in place of the index of an operation. */
export const BEGINNING = -1;
const NOBODY = -2;
const SEVERAL = -3;

export class Sources {
  readonly effects: readonly Effect[];
  /**
   * For each operation, an answered operation which proves that this one took effect. Null if it may not have
   * taken effect.
   */
  readonly witnesses: readonly (number | null)[];
  /** Operations that found a state which no operation left, or null if there are none. */
  readonly contradiction: readonly number[] | null;
  /** Whether all sources are clear, so that no operation was ignored. */
  readonly areAllKnown: boolean;
  private readonly initial: State;
  private readonly writers: ReadonlyMap<State, readonly number[]>;

  constructor(operations: readonly Operation[], effects: readonly Effect[], initial: State) {
    this.effects = effects;
    this.initial = initial;
    this.writers = writersOf(effects);
    this.witnesses = this.findWitnesses(operations);
    const happened = [...effects.keys()].filter((number) => this.hasHappened(number));
    const impossible = happened.find((number) => this.isImpossible(number));
    this.contradiction = impossible === undefined ? null : [this.witnessOf(impossible)];
    this.areAllKnown = happened.every((number) => this.isKnown(number));
  }

  /**
   * Returns the operation that left the state which this one needs, or `BEGINNING`. Returns null if it needs
   * no state, or if the source is not clear.
   */
  sourceOf(number: number): number | null {
    const { needs } = at(this.effects, number);
    const source = needs === undefined ? SEVERAL : this.whoLeft(needs);
    return source === SEVERAL || source === NOBODY ? null : source;
  }

  hasHappened(number: number): boolean {
    return at(this.witnesses, number) !== null;
  }

  /**
   * Returns the answered operation which proves that this one took effect. For an answered operation, this is
   * the operation itself.
   */
  witnessOf(number: number): number {
    return at(this.witnesses, number) ?? number;
  }

  /** Returns the states that these operations found, and all states that led to them. */
  statesBehind(operations: readonly number[]): Set<State> {
    const states = new Set<State>();
    for (const operation of operations) {
      let next: number | null = operation;
      while (next !== null && next !== BEGINNING) {
        const { needs } = at(this.effects, next);
        if (needs === undefined || states.has(needs)) break;
        states.add(needs);
        next = this.sourceOf(next);
      }
    }
    return states;
  }

  private findWitnesses(operations: readonly Operation[]): (number | null)[] {
    const witnesses = operations.map(({ isOpen }, number) => (isOpen ? null : number));
    const reached = [...operations.keys()].filter((number) => at(witnesses, number) !== null);
    for (const number of reached) {
      const source = this.sourceOf(number);
      if (source === null || source === BEGINNING || at(witnesses, source) !== null) continue;
      witnesses[source] = at(witnesses, number);
      reached.push(source);
    }
    return witnesses;
  }

  private isImpossible(number: number): boolean {
    const { needs, avoids } = at(this.effects, number);
    return needs !== undefined && (needs === avoids || this.whoLeft(needs) === NOBODY);
  }

  private isKnown(number: number): boolean {
    const { needs, avoids, leaves } = at(this.effects, number);
    if (needs !== undefined) return this.whoLeft(needs) !== SEVERAL;
    return avoids === undefined || (leaves === undefined && this.isNeverThere(avoids));
  }

  private isNeverThere(state: State): boolean {
    const writers = this.writers.get(state) ?? [];
    return state !== this.initial && !writers.some((number) => this.hasHappened(number));
  }

  private whoLeft(state: State): number {
    const writers = this.writers.get(state) ?? [];
    const [first] = writers;
    if (state === this.initial) return first === undefined ? BEGINNING : SEVERAL;
    if (first === undefined) return NOBODY;
    return writers.length === 1 ? first : SEVERAL;
  }
}

/** Returns null if an operation has no guard. */
export function effectsOf<S, Input, Output>(
  operations: readonly Operation<Input, Output>[],
  model: Model<S, Input, Output>,
): Effect[] | null {
  const effects: Effect[] = [];
  for (const { input, output, isOpen } of operations) {
    const effect = effectOf(input, output, isOpen, model);
    if (effect === null) return null;
    effects.push(effect);
  }
  return effects;
}

/**
 * Returns the operations that would have left one of these states with a different answer. For example, a
 * compare-and-set that failed might have succeeded.
 */
export function possibleSourcesOf<S, Input, Output>(
  states: ReadonlySet<State>,
  operations: readonly Operation<Input, Output>[],
  model: Model<S, Input, Output>,
): number[] {
  return [...operations.keys()].filter((number) => {
    const { input, output, isOpen } = at(operations, number);
    if (isOpen) return false;
    const unanswered = effectOf(input, null, true, model);
    if (unanswered === null) return true;
    const { leaves } = unanswered;
    if (leaves === undefined || !states.has(leaves)) return false;
    return effectOf(input, output, false, model)?.leaves !== leaves;
  });
}

function effectOf<S, Input, Output>(
  input: Input,
  output: Output | null,
  isOpen: boolean,
  model: Model<S, Input, Output | null>,
): Effect | null {
  const guard = model.guard?.(input, output, isOpen) ?? null;
  if (guard === null) return null;
  const identified = (state: S | undefined) => (state === undefined ? undefined : identityOf(state, model));
  const [needs, leaves] = [identified(guard.needs), identified(guard.leaves)];
  return { needs, avoids: identified(guard.avoids), leaves: leaves === needs ? undefined : leaves };
}

function writersOf(effects: readonly Effect[]): Map<State, number[]> {
  const writers = new Map<State, number[]>();
  effects.forEach(({ leaves }, number) => {
    if (leaves === undefined) return;
    addTo(writers, leaves, number);
  });
  return writers;
}
