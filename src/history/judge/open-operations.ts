/**
 * Handles the operations that do not have to be placed in the order. It determines which of them can be
 * useful, and groups those that are interchangeable. For each group, only the numbers of called and of used
 * operations matter. An operation is useless if no other operation needs the state that it leaves: nobody saw
 * its effect, so the order is also valid without it. This does not hold if an operation avoids a state,
 * because other operations may be needed to leave that state.
 */
import { at } from '../../base/assert.ts';
import { int, type Ints, ints } from '../../base/ints.ts';
import { addTo } from '../../base/maps.ts';
import { type CompiledModel, NONE } from './compiled-model.ts';
import type { Problem } from './problem.ts';

/** Must be placed. */
export const CLOSED = 0;
/** May be placed at any time after its call. */
export const OPEN = 1;
/** May be placed between its call and its answer. */
export const OPTIONAL = 2;
/** Never has to be placed. */
export const USELESS = 3;

export class OpenOperations {
  /** The role of each operation, which is one of the four constants above. */
  readonly role: Ints;
  /** The group of each open operation. The operations of a group are interchangeable. */
  private readonly group: Ints;
  /** The operations of each group. */
  readonly members: readonly number[][];
  /** For each group, the number of called operations and the number of used ones. */
  private readonly called: Ints;
  private readonly used: Ints;

  constructor({ machine, kinds, isOpen, precedence, events }: Problem) {
    const count = kinds.length;
    const members: number[][] = [];
    this.group = ints(count, NONE);
    this.role = ints(count);
    const open: number[] = [];
    for (let operation = 0; operation < count; operation++) {
      if (isOpen[operation] !== true) continue;
      open.push(operation);
      this.role[operation] = USELESS;
    }
    const answered = ints(open.length === 0 ? 0 : count);
    if (open.length > 0) for (const event of events) if (event < 0) answered[~event] = 1;
    const groups = new Map<number, number>();
    for (const operation of open.length === 0 ? open : useful(open, machine, kinds, isOpen)) {
      this.role[operation] = int(answered, operation) === 1 ? OPTIONAL : OPEN;
      if (int(answered, operation) === 1) continue;
      const kind = int(kinds, operation);
      // An operation that must come after others has a group of its own.
      const isFree = (precedence?.behind[operation]?.count ?? 0) === 0;
      const group = (isFree ? groups.get(kind) : undefined) ?? members.push([]) - 1;
      if (isFree) groups.set(kind, group);
      at(members, group).push(operation);
      this.group[operation] = group;
    }
    this.members = members;
    this.called = ints(members.length);
    this.used = ints(members.length);
  }

  get groups(): number {
    return this.members.length;
  }

  /** `by` is 1, or -1 to take the call back. */
  call(operation: number, by: number): void {
    const group = int(this.group, operation);
    this.called[group] = int(this.called, group) + by;
  }

  use(group: number, by: number): void {
    this.used[group] = int(this.used, group) + by;
  }

  /**
   * Returns the first group, starting from `group`, with an operation that was called but not used. Returns
   * `NONE` if there is none.
   */
  nextFree(group: number): number {
    const { called, used } = this;
    for (let next = group; next < called.length; next++) if (int(called, next) > int(used, next)) return next;
    return NONE;
  }
}

function useful(
  open: readonly number[],
  machine: CompiledModel,
  kinds: Ints,
  isOpen: readonly boolean[],
): readonly number[] {
  const wanted = wantedStates(machine, kinds, isOpen);
  return open.filter((operation) => {
    const kind = int(kinds, operation);
    return !machine.isRead(kind) && (wanted === null || wanted.has(machine.leaves(kind)));
  });
}

/**
 * Returns the states that an answered operation needs, directly or through open operations. Returns null if
 * every state may be needed.
 */
function wantedStates(machine: CompiledModel, kinds: Ints, isOpen: readonly boolean[]): ReadonlySet<number> | null {
  const wanted = new Set<number>();
  /** For each state, the states that open operations need in order to leave it. */
  const asks = new Map<number, number[]>();
  for (let operation = 0; operation < kinds.length; operation++) {
    const kind = int(kinds, operation);
    if (!machine.isGuarded(kind)) return null;
    const needs = machine.needs(kind);
    const leaves = machine.leaves(kind);
    if (machine.avoids(kind) !== NONE) return null;
    if (isOpen[operation] !== true) {
      if (needs !== NONE) wanted.add(needs);
    } else if (needs !== NONE && leaves !== NONE) {
      addTo(asks, leaves, needs);
    }
  }
  // The loop also visits the states that are added during the loop.
  for (const state of wanted) for (const needed of asks.get(state) ?? []) wanted.add(needed);
  return wanted;
}
