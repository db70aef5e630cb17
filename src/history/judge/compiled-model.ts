/**
 * A model in the form that the search uses. States and kinds of operations are numbers, and interchangeable
 * operations are of the same kind. `compile.ts` creates a machine from a model, and `keyed-machine.ts`
 * combines the machines of several keys.
 */

/** Means that there is no state: either a step is impossible, or a guard has no such condition. */
export const NONE = -1;

export interface CompiledModel {
  readonly initial: number;
  /** How many states occur in guards. These states have the lowest numbers, from 0 on. */
  readonly guardedStates: number;
  /** The approximate memory of the states, in bytes. It grows during a search. */
  readonly bytes: number;
  /**
   * Stands for all states that no operation needs or avoids, and that never become such a state. `NONE` if
   * there is no such number.
   */
  readonly junk: number;
  /** Whether any operation avoids a state. `isAvoided` tells whether one avoids the given state. */
  readonly avoidsAny: boolean;
  isAvoided(state: number): boolean;
  /** Returns the state after an operation of this kind, or `NONE` if it is impossible. */
  step(state: number, kind: number): number;
  /** Whether operations of this kind are known to never change the state. */
  isRead(kind: number): boolean;
  /** Whether operations of this kind are possible in every state, and always leave the same state. */
  isWrite(kind: number): boolean;
  /**
   * The states that occur in guards and that an operation without a guard may leave. Null means any state.
   */
  outcomes(kind: number): readonly number[] | null;
  /** Whether `needs`, `avoids` and `leaves` describe this kind completely. */
  isGuarded(kind: number): boolean;
  /** The state that operations of this kind need, avoid or leave, or `NONE` if there is no such condition. */
  needs(kind: number): number;
  avoids(kind: number): number;
  leaves(kind: number): number;
}
