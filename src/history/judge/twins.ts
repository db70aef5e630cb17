/**
 * Finds operations that are interchangeable, so that the search has to try only one of them. If several
 * operations of the same kind are waiting, the one that was answered first can always be placed first: if a
 * valid order has another one in its place, the two can be exchanged. This does not hold for operations that
 * must come after others, or that others must come after.
 */
import { at } from '../../base/assert.ts';
import { int, type Ints, ints } from '../../base/ints.ts';
import { NONE } from './compiled-model.ts';
import type { Predecessors } from './predecessors.ts';
import type { Problem } from './problem.ts';

export class Twins {
  /** For each operation, the last operation of the same kind that was answered before it, or `NONE`. */
  private readonly elder: Ints;
  private readonly calledAt: Ints;
  private readonly answeredAt: Ints;

  constructor({ events, kinds, isOpen }: Problem, predecessors: Predecessors | null) {
    this.elder = ints(kinds.length, NONE);
    this.calledAt = ints(kinds.length);
    this.answeredAt = ints(kinds.length);
    /** The last answered operation of each kind. */
    const latest: number[] = [];
    for (let position = 0; position < events.length; position++) {
      const event = at(events, position);
      if (event >= 0) {
        this.calledAt[event] = position;
        continue;
      }
      this.answeredAt[~event] = position;
      if (isOpen[~event] === true || predecessors?.isTied(~event) === true) continue;
      const kind = int(kinds, ~event);
      this.elder[~event] = latest[kind] ?? NONE;
      latest[kind] = ~event;
    }
  }

  /**
   * Whether another operation of the same kind is waiting that was answered earlier. `position` is the number
   * of processed events.
   */
  hasElder(operation: number, position: number, placed: Ints): boolean {
    let elder = int(this.elder, operation);
    while (elder !== NONE && int(this.answeredAt, elder) >= position) {
      if (int(placed, elder) === 0 && int(this.calledAt, elder) < position) return true;
      elder = int(this.elder, elder);
    }
    return false;
  }
}
