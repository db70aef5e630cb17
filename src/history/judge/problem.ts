/**
 * The input of the search: operations as numbers, and the constraints on their order. Consistency levels
 * differ only in these constraints.
 */
import type { Ints } from '../../base/ints.ts';
import type { CompiledModel } from './compiled-model.ts';

export interface Constraints {
  /**
   * `k` means that operation k can be placed from here on, and `~k` that it can no longer be placed. An
   * operation that is not open has both events, and must be placed between them. An open operation does not
   * have to be placed.
   */
  readonly events: readonly number[];
  /** Additional requirements on which operations come before others, or null if there are none. */
  readonly precedence: Precedence | null;
}

/**
 * Defines which operations must come before others: each operation comes after the first `count` operations
 * of one line. An operation is in at most one line. Open operations are in none.
 */
export interface Precedence {
  readonly lines: readonly (readonly number[])[];
  /** One for each operation. */
  readonly behind: readonly Prefix[];
}

export interface Prefix {
  readonly line: number;
  readonly count: number;
}

export interface Problem extends Constraints {
  readonly machine: CompiledModel;
  /** The kind of each operation. */
  readonly kinds: Ints;
  readonly isOpen: readonly boolean[];
}

/** The limits of a search. If one is reached, the verdict is `unknown`. */
export interface Bounds {
  /** The number of steps of the model that are tried. */
  readonly steps: number;
  /** The memory of the search, in bytes. */
  readonly bytes: number;
}
