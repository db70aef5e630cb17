/**
 * Counts for each state how many unplaced operations need it, and how many can lead to it. The search must
 * not leave a state that is still needed if no operation can lead back to it. This rule detects a wrong
 * choice immediately. Otherwise it would be detected only at the answer of the operation that needs the
 * state, which may come a thousand operations later.
 */
import { int, type Ints, ints } from '../../base/ints.ts';
import { type CompiledModel, NONE } from './compiled-model.ts';

export class Prospects {
  private readonly machine: CompiledModel;
  /** For each state that occurs in guards. */
  private readonly readers: Ints;
  private readonly makers: Ints;
  /** The number of operations that may leave any state. */
  private unguarded = 0;

  constructor(machine: CompiledModel) {
    this.machine = machine;
    this.readers = ints(machine.guardedStates);
    this.makers = ints(machine.guardedStates);
  }

  /**
   * `by` is 1 for an operation that is not placed yet, and -1 when it is placed. An open operation does not
   * count as needing a state, because it does not have to be placed.
   */
  count(kind: number, isOpen: boolean, by: number): void {
    const { machine } = this;
    if (!machine.isGuarded(kind)) {
      this.countUnguarded(kind, by);
      return;
    }
    const needs = machine.needs(kind);
    const leaves = machine.leaves(kind);
    if (needs !== NONE && !isOpen) this.readers[needs] = int(this.readers, needs) + by;
    if (leaves !== NONE) this.makers[leaves] = int(this.makers, leaves) + by;
  }

  private countUnguarded(kind: number, by: number): void {
    const outcomes = this.machine.outcomes(kind);
    if (outcomes === null) this.unguarded += by;
    else for (const state of outcomes) this.makers[state] = int(this.makers, state) + by;
  }

  /** Whether `state` is still needed, but can never occur again after it is left. */
  isLost(state: number): boolean {
    return (
      this.unguarded === 0 &&
      state < this.readers.length &&
      int(this.readers, state) > 0 &&
      int(this.makers, state) === 0
    );
  }
}
