/**
 * The current state of a search: the position in the events, the operations that have been placed in the
 * order, and the state of the model after them. It records all changes, so that they can be undone.
 * `search.ts` decides what to do next.
 */
import { at } from '../../base/assert.ts';
import { int, type Ints, ints } from '../../base/ints.ts';
import { Bags, EMPTY_BAG } from './bags.ts';
import type { CompiledModel } from './compiled-model.ts';
import { CLOSED, OPEN, OpenOperations, OPTIONAL, USELESS } from './open-operations.ts';
import { Predecessors } from './predecessors.ts';
import type { Problem } from './problem.ts';
import { Prospects } from './prospects.ts';
import { assignSlots, type Slots } from './slots.ts';
import { Waiting } from './waiting.ts';

/**
 * The types of recorded changes. The lowest bits of an entry contain the type. The other bits contain the
 * operation, or the group of open operations.
 */
const PLACED = 0;
const USED = 1;
const CALLED = 2;
const ANSWERED = 3;
const EXPIRED = 4;
const DEED_BITS = 3;
const DEED = (1 << DEED_BITS) - 1;

/** A point to which the search can return. */
export interface Mark {
  trail: number;
  state: number;
  bag: number;
}

export class Course {
  readonly open: OpenOperations;
  readonly waiting: Waiting;
  readonly slots: Slots;
  readonly bags: Bags;
  /** 1 for each operation that has been placed. */
  readonly placed: Ints;
  /** A bit for each slot: whether the operation in this slot has been placed. */
  readonly mask: Ints;
  /** The number of processed events. */
  position = 0;
  state: number;
  /** The groups of the open operations that have been used. */
  bag = EMPTY_BAG;
  /** The number of steps of the model that were tried. */
  steps = 0;
  /** Null if the events alone determine which operations must come before others. */
  readonly predecessors: Predecessors | null;
  private readonly machine: CompiledModel;
  private readonly kinds: Ints;
  private readonly events: readonly number[];
  private readonly prospects: Prospects;
  private readonly trail: number[] = [];

  constructor(problem: Problem) {
    const { machine, kinds, events, precedence, isOpen } = problem;
    this.machine = machine;
    this.kinds = kinds;
    this.events = events;
    this.predecessors = precedence === null ? null : new Predecessors(precedence);
    this.state = machine.initial;
    this.open = new OpenOperations(problem);
    this.waiting = new Waiting(kinds.length, machine.guardedStates);
    this.prospects = new Prospects(machine);
    for (let i = 0; i < kinds.length; i++) {
      if (int(this.open.role, i) !== USELESS) this.prospects.count(int(kinds, i), isOpen[i] === true, 1);
    }
    this.slots = assignSlots(events, this.open.role);
    this.placed = ints(kinds.length);
    this.mask = ints(this.slots.words);
    this.bags = new Bags(Math.max(1, this.open.groups));
  }

  /** The operation whose answer is the next event. */
  get blocked(): number {
    return ~(this.events[this.position] ?? 0);
  }

  /** Returns the state after an operation of this kind, or `NONE` if it is impossible. */
  after(state: number, kind: number): number {
    this.steps++;
    return this.machine.step(state, kind);
  }

  mark(mark: Mark): void {
    mark.trail = this.trail.length;
    mark.state = this.state;
    mark.bag = this.bag;
  }

  takeBackTo(mark: Mark): void {
    const { trail } = this;
    while (trail.length > mark.trail) {
      const entry = trail.pop() ?? 0;
      const what = entry >> DEED_BITS;
      switch (entry & DEED) {
        case PLACED:
          this.takeBackPlace(what);
          break;
        case USED:
          this.takeBackUse(what);
          break;
        case CALLED:
          this.takeBackCall(what);
          break;
        case ANSWERED:
          this.position--;
          this.flip(what);
          break;
        default:
          this.takeBackExpiry(what);
      }
    }
    this.state = mark.state;
    this.bag = mark.bag;
  }

  /**
   * Processes events until the answer of an operation that is not placed yet, but can be. Returns true if
   * there is no such answer, which means that the order is complete.
   */
  follow(): boolean {
    const { events } = this;
    while (this.position < events.length) {
      const event = events[this.position] ?? 0;
      if (event >= 0) this.call(event);
      else if (!this.answer(~event)) return false;
    }
    return true;
  }

  /** Continues without an operation that does not have to be placed. */
  letGo(operation: number): void {
    this.position++;
    this.waiting.remove(operation);
    this.prospects.count(int(this.kinds, operation), true, -1);
    this.did(EXPIRED, operation);
  }

  /**
   * Places a waiting operation next, which leads to the state `next`. Returns false if the previous state is
   * still needed, but can never occur again.
   */
  put(operation: number, next: number): boolean {
    this.place(operation);
    return this.moveTo(next);
  }

  /** Does the same with the first unused operation of a group of open operations. */
  use(group: number, next: number): boolean {
    this.open.use(group, 1);
    this.prospects.count(this.kindOfGroup(group), true, -1);
    this.bag = this.bags.add(this.bag, group);
    this.did(USED, group);
    return this.moveTo(next);
  }

  private moveTo(next: number): boolean {
    const before = this.state;
    this.state = next;
    return next === before || !this.prospects.isLost(before);
  }

  /** Places all reads that fit the current state. Returns whether there were any. */
  placeReads(): boolean {
    const before = this.trail.length;
    let placed: number;
    do {
      placed = this.trail.length;
      if (this.state < this.machine.guardedStates) this.placeThose(this.waiting.readersOf(this.state));
      this.placeThose(this.waiting.readers);
      // A read may have been waiting for another one that was just placed.
    } while (this.predecessors !== null && this.trail.length > placed);
    return this.trail.length > before;
  }

  /** Whether all operations that must come before this one have been placed. */
  mayStand(operation: number): boolean {
    return this.predecessors === null || this.predecessors.havePlaces(operation, this.placed);
  }

  /** Returns the placed operations in their order. */
  order(): readonly number[] {
    const order: number[] = [];
    const used = this.open.members.map(() => 0);
    for (const entry of this.trail) {
      const what = entry >> DEED_BITS;
      if ((entry & DEED) === PLACED) order.push(what);
      if ((entry & DEED) !== USED) continue;
      const ordinal = at(used, what);
      order.push(at(at(this.open.members, what), ordinal));
      used[what] = ordinal + 1;
    }
    return order;
  }

  private call(operation: number): void {
    this.position++;
    this.did(CALLED, operation);
    switch (int(this.open.role, operation)) {
      case OPEN:
        this.open.call(operation, 1);
        break;
      case OPTIONAL:
        this.waiting.append(this.waiting.optional, operation);
        break;
      case CLOSED:
        this.callClosed(operation);
        break;
      default:
    }
  }

  private callClosed(operation: number): void {
    const kind = int(this.kinds, operation);
    const isRead = this.machine.isRead(kind);
    const { waiting } = this;
    waiting.append(isRead ? waiting.readersOf(this.machine.needs(kind)) : waiting.writers, operation);
    if (isRead && this.fitsNow(operation)) {
      this.place(operation);
      if (this.predecessors !== null) this.placeReads();
    }
  }

  /** Returns false if the operation is not placed yet, but can be. */
  private answer(operation: number): boolean {
    if (int(this.placed, operation) === 1) {
      this.position++;
      this.flip(operation);
      this.did(ANSWERED, operation);
      return true;
    }
    if (int(this.open.role, operation) !== USELESS) return false;
    this.position++;
    this.did(EXPIRED, operation);
    return true;
  }

  private placeThose(ring: number): void {
    for (let read = this.waiting.behind(ring); read !== ring; read = this.waiting.behind(read)) {
      if (this.fitsNow(read)) this.place(read);
    }
  }

  private fitsNow(operation: number): boolean {
    return this.after(this.state, int(this.kinds, operation)) === this.state && this.mayStand(operation);
  }

  private place(operation: number): void {
    this.placed[operation] = 1;
    this.waiting.remove(operation);
    this.prospects.count(int(this.kinds, operation), int(this.open.role, operation) !== CLOSED, -1);
    this.flip(operation);
    this.did(PLACED, operation);
  }

  private did(deed: number, what: number): void {
    this.trail.push((what << DEED_BITS) | deed);
  }

  private takeBackPlace(operation: number): void {
    this.flip(operation);
    this.prospects.count(int(this.kinds, operation), int(this.open.role, operation) !== CLOSED, 1);
    this.waiting.restore(operation);
    this.placed[operation] = 0;
    this.predecessors?.takenBack(operation);
  }

  private takeBackUse(group: number): void {
    this.open.use(group, -1);
    this.prospects.count(this.kindOfGroup(group), true, 1);
  }

  private takeBackCall(operation: number): void {
    this.position--;
    const role = int(this.open.role, operation);
    if (role === OPEN) this.open.call(operation, -1);
    else if (role !== USELESS) this.waiting.remove(operation);
  }

  private takeBackExpiry(operation: number): void {
    this.position--;
    if (int(this.open.role, operation) !== OPTIONAL) return;
    this.waiting.restore(operation);
    this.prospects.count(int(this.kinds, operation), true, 1);
  }

  private flip(operation: number): void {
    const slot = int(this.slots.slot, operation);
    this.mask[slot >> 5] = int(this.mask, slot >> 5) ^ (1 << (slot & 31));
  }

  private kindOfGroup(group: number): number {
    return int(this.kinds, at(at(this.open.members, group), 0));
  }
}
