/**
 * The queue of future events, ordered by time. Events of the same time keep the order in which they were added.
 *
 * Most events are due soon after they are added, so that only a few others come before them. A sorted list finds
 * their place fastest. An event that would be far down the list waits in a heap instead, so that no operation takes
 * more than logarithmic time.
 */
import { Heap } from './heap.ts';

export interface Queued<Task> {
  readonly timeUs: number;
  readonly sequence: number;
  /** The number of the event that added this item. */
  readonly cause: number;
  readonly task: Task;
}

interface Item<Task> extends Queued<Task> {
  /** The next item of the list. */
  later: Item<Task> | undefined;
}

/** How many items of the list are passed at most in search of a place. */
const MOST_PASSED = 48;

export class EventQueue<Task> {
  /** The start of the list. No item of the heap is earlier. */
  private first: Item<Task> | undefined = undefined;
  private readonly far = new Heap<Item<Task>>(isEarlier);
  private count = 0;
  private sequence = 0;
  /**
   * The lowest sequence number that `pushAhead` has used. These numbers are negative, so that such items come
   * before all others of the same time.
   */
  private sequenceAhead = 0;

  get length(): number {
    return this.count;
  }

  /** The time of the next item, or Infinity if the queue is empty. */
  get nextTimeUs(): number {
    return this.first?.timeUs ?? Infinity;
  }

  get next(): Queued<Task> | undefined {
    return this.first;
  }

  push(timeUs: number, cause: number, task: Task): void {
    const item: Item<Task> = { timeUs, sequence: this.sequence++, cause, task, later: undefined };
    this.count++;
    let before = this.first;
    if (before === undefined || timeUs < before.timeUs) {
      this.prepend(item);
      return;
    }
    for (let passed = 0; passed < MOST_PASSED; passed++) {
      const after: Item<Task> | undefined = before.later;
      if (after === undefined || timeUs < after.timeUs) {
        item.later = after;
        before.later = item;
        return;
      }
      before = after;
    }
    this.far.push(item);
  }

  /**
   * Adds items that come before all others of the same time, in the given order. Used for events that were
   * held back, for example while a node was paused.
   */
  pushAhead(timeUs: number, items: readonly { readonly cause: number; readonly task: Task }[]): void {
    for (const { cause, task } of items.toReversed()) {
      const item: Item<Task> = { timeUs, sequence: --this.sequenceAhead, cause, task, later: undefined };
      this.count++;
      if (timeUs <= this.nextTimeUs) this.prepend(item);
      else this.far.push(item);
    }
  }

  pop(): Queued<Task> | undefined {
    const { first } = this;
    if (first === undefined) return undefined;
    this.count--;
    this.first = first.later;
    // The garbage collector may keep a finished item for a long time. With its link, it would keep all later items too.
    first.later = undefined;
    if (this.far.size > 0) this.takeFromHeap();
    return first;
  }

  private prepend(item: Item<Task>): void {
    item.later = this.first;
    this.first = item;
  }

  /** Moves the first item of the heap to the start of the list, if it is the next one. */
  private takeFromHeap(): void {
    const { first, far } = this;
    const earliest = far.first;
    if (earliest === undefined || (first !== undefined && isEarlier(first, earliest))) return;
    far.removeFirst();
    this.prepend(earliest);
  }
}

function isEarlier(one: Queued<unknown>, other: Queued<unknown>): boolean {
  return one.timeUs <= other.timeUs && (one.timeUs < other.timeUs || one.sequence < other.sequence);
}
