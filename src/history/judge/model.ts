/**
 * A model that histories are judged against. It is a small pure state machine that describes the system as if
 * it had a single copy of the data and executed one operation at a time.
 */

/** The operation cannot have had this answer in this state. */
export const IMPOSSIBLE: unique symbol = Symbol('impossible');

export interface Model<State = unknown, Input = unknown, Output = unknown> {
  /** In kebab-case. */
  readonly name: string;
  readonly initial: State;
  /**
   * Returns the state after `input` was executed in `state` and answered with `output`, or `IMPOSSIBLE`. If
   * `isOpen` is true, the answer is unknown and `output` is null, so every answer is possible. The function
   * must not change its arguments, and must return equal results for equal arguments.
   */
  step(state: State, input: Input, output: Output | null, isOpen: boolean): State | typeof IMPOSSIBLE;
  /**
   * Returns the same operation in the form of a guard, which can be searched faster than `step`. Returns null
   * if the operation has no such form. Absent if no operation has one.
   */
  guard?(input: Input, output: Output | null, isOpen: boolean): Guard<State> | null;
  /**
   * Returns a function that lists all ways in which one of these operations can lead to a given state.
   * `inputs` contains operations without a guard, which must be possible in every state. Absent if the ways
   * are unknown.
   */
  ways?(inputs: readonly Input[]): (state: State) => readonly Way<State>[];
  /**
   * Returns the key of an operation. Operations on different keys must be independent, and each key has its
   * own initial state. Absent if there is only one key.
   */
  keyOf?(input: Input): string | number;
  /** Returns the initial state of a key. Absent if all keys start with `initial`. */
  initialOf?(key: string | number): State;
  /**
   * Returns a value that identifies a state. It is not needed if states are texts, numbers, booleans or null.
   * By default, other states are identified by their whole content.
   */
  identifyState?(state: State): Identity;
  /**
   * Returns equal values for interchangeable operations. By default, operations are identified by their whole
   * content.
   */
  identifyOperation?(input: Input, output: Output | null, isOpen: boolean): string | number;
  /** Describes an operation in a few words, such as `read k1 -> 3`. */
  describe(input: Input, output: Output | null, isOpen: boolean): string;
}

/** Returns the model of a single key. `key` is null if the model has no keys. */
export function modelOfKey<State, Input, Output>(
  model: Model<State, Input, Output>,
  key: string | number | null,
): Model<State, Input, Output> {
  return key === null || model.initialOf === undefined ? model : { ...model, initial: model.initialOf(key) };
}

/**
 * A way to a state: each of these operations leads to it from the state `from`. `inputs` contains indexes of
 * the list that was passed to `ways`.
 */
export interface Way<State> {
  readonly inputs: readonly number[];
  readonly from: State;
}

/** A value that identifies a state. */
export type Identity = string | number | boolean | null;

/**
 * If the state is `needs` and is not `avoids`, it becomes `leaves`. Otherwise the operation cannot have had
 * its answer.
 */
export interface Guard<State> {
  readonly needs?: State;
  readonly avoids?: State;
  /** Absent if the state does not change. */
  readonly leaves?: State;
}
