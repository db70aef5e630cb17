/**
 * Executes the transactions one after the other, each between its call and its answer, so that every read
 * sees the version that it returned. If this succeeds, the history meets every level. Otherwise the sequence
 * is a good guess for the order of the versions.
 *
 * A transaction is executed at its answer, or earlier if another transaction depends on it: one that reads
 * its version, overwrites a version that it reads, or writes a version that is read after its answer.
 */
import { at } from '../../base/assert.ts';
import { int, type Ints, ints } from '../../base/ints.ts';
import { type Facts, INITIAL } from './transaction-facts.ts';

/**
 * An order of the versions of each key. It is improved when a level finds cycles that another order avoids.
 */
export interface Guess {
  /** The versions of each key in their order. */
  orders: readonly (readonly number[])[];
  /** Whether the orders explain all answers at every level. */
  isRight: boolean;
}

export function guessOrders(facts: Facts): Guess {
  const { places, isRight } = new Sequencer(facts).run();
  const orders = facts.keys.map(({ writers, ordered }) => {
    const versions = [...writers.keys()];
    const others = versions
      .slice(ordered)
      .sort((a, b) => int(places, at(writers, a)) - int(places, at(writers, b)) || a - b);
    return [...versions.slice(0, ordered), ...others];
  });
  return { orders, isRight };
}

/** The accesses of a transaction to one key. */
interface Touch {
  readonly key: number;
  /** The version that it read first, or null if it read none. */
  read: number | null;
  /** In ascending order. */
  readonly writes: number[];
}

/**
 * Transactions can wait for each other in long chains. Beyond this depth, a transaction is executed although
 * others should come first.
 */
const DEEPEST = 500;
/**
 * The maximum number of attempts to satisfy the dependencies of a transaction. Executing one transaction can
 * change what another one has to wait for.
 */
const MOST_ATTEMPTS = 8;
const [WAITING, STARTED, DONE] = [0, 1, 2] as const;

class Sequencer {
  private readonly facts: Facts;
  private readonly touches: Touch[][];
  /** For each key, the readers of each version. The index is the version plus 1. */
  private readonly readers: number[][][];
  /** The newest version of each key. */
  private readonly current: Ints;
  /** For each key, the transactions that write it and have been called, but not executed. */
  private readonly pending: number[][];
  /** For each key and version, the position of the last call that read it. */
  private readonly lastReads: Ints[];
  /** The position of each transaction's answer. */
  private readonly answers: Ints;
  private readonly isCalled: Uint8Array;
  private readonly states: Uint8Array;
  private readonly places: Ints;
  private next = 0;
  private isRight = true;

  constructor(facts: Facts) {
    const count = facts.history.transactions.length;
    this.facts = facts;
    this.touches = Array.from({ length: count }, () => []);
    this.readers = facts.keys.map(({ writers }) => Array.from({ length: writers.length + 1 }, () => []));
    this.current = ints(facts.keys.length, INITIAL);
    this.pending = facts.keys.map(() => []);
    this.lastReads = facts.keys.map(({ writers }) => ints(writers.length, -1));
    this.answers = ints(count, Infinity);
    this.isCalled = new Uint8Array(count);
    this.states = new Uint8Array(count);
    this.places = ints(count, -1);
    for (const [key, { writers, reads }] of facts.keys.entries()) {
      for (const { reader, version } of reads) {
        this.touchOf(reader, key).read = version;
        at(at(this.readers, key), version + 1).push(reader);
      }
      for (const [version, writer] of writers.entries()) this.touchOf(writer, key).writes.push(version);
    }
    for (const [place, event] of facts.history.events.entries()) {
      if (event < 0) this.answers[~event] = place;
      else {
        for (const { key, read } of at(this.touches, event)) {
          if (read !== null && read !== INITIAL) at(this.lastReads, key)[read] = place;
        }
      }
    }
  }

  /**
   * `places` contains the position of each transaction in the sequence. `isRight` means that every read saw
   * the version that it returned.
   */
  run(): { readonly places: Ints; readonly isRight: boolean } {
    const {
      history: { events },
      hasHappened,
    } = this.facts;
    for (const event of events) {
      if (event >= 0) this.call(event);
      else if (this.states[~event] === WAITING) this.carryOut(~event, 0);
    }
    for (const [transaction, hasIt] of hasHappened.entries()) {
      if (hasIt && this.states[transaction] === WAITING) this.carryOut(transaction, 0);
    }
    return { places: this.places, isRight: this.isRight };
  }

  private call(transaction: number): void {
    this.isCalled[transaction] = 1;
    for (const { key, writes } of at(this.touches, transaction)) {
      if (writes.length > 0) at(this.pending, key).push(transaction);
    }
  }

  private touchOf(transaction: number, key: number): Touch {
    const touches = at(this.touches, transaction);
    let touch = touches.find((each) => each.key === key);
    if (touch === undefined) touches.push((touch = { key, read: null, writes: [] }));
    return touch;
  }

  private carryOut(transaction: number, depth: number): void {
    this.states[transaction] = STARTED;
    const touches = at(this.touches, transaction);
    let isReady = false;
    for (let attempt = 0; attempt < MOST_ATTEMPTS && !isReady; attempt++) {
      isReady = touches.every((touch) => this.isReady(touch, transaction));
      if (depth >= DEEPEST) break;
      for (const touch of touches) {
        for (const other of this.missing(touch, transaction)) if (this.canStart(other)) this.carryOut(other, depth + 1);
      }
    }
    this.isRight &&= isReady;
    this.states[transaction] = DONE;
    for (const { key, writes } of touches) {
      const last = writes.at(-1);
      if (last === undefined) continue;
      this.current[key] = last;
      const pending = at(this.pending, key);
      const place = pending.indexOf(transaction);
      if (place !== -1) pending.splice(place, 1);
    }
    this.places[transaction] = this.next;
    this.next += 1;
  }

  private canStart(transaction: number): boolean {
    return this.states[transaction] === WAITING && this.isCalled[transaction] === 1;
  }

  private isReady(touch: Touch, transaction: number): boolean {
    const { key, read, writes } = touch;
    const current = int(this.current, key);
    const [first] = writes;
    if (read !== null && read !== current) return false;
    if (first === undefined) return true;
    const { ordered } = at(this.facts.keys, key);
    const isNext =
      first >= ordered
        ? current >= ordered - 1
        : first === current + 1 && at(writes, writes.length - 1) - first === writes.length - 1;
    return (
      isNext &&
      this.overtaken(key, first, transaction).length === 0 &&
      at(at(this.readers, key), current + 1).every((reader) => reader === transaction || this.states[reader] === DONE)
    );
  }

  /**
   * Returns the writers of the key that were answered before the last read of this version was called. Their
   * versions came earlier, because that read saw this version instead.
   */
  private overtaken(key: number, version: number, transaction: number): readonly number[] {
    const lastRead = int(at(this.lastReads, key), version);
    return at(this.pending, key).filter((other) => other !== transaction && int(this.answers, other) < lastRead);
  }

  /**
   * Returns the transactions that must be executed first: the writer of the version that is read, the writer
   * of the previous version, and all readers of the version that is overwritten.
   */
  private missing({ key, read, writes }: Touch, transaction: number): readonly number[] {
    const { writers, ordered } = at(this.facts.keys, key);
    const current = int(this.current, key);
    const missing: number[] = [];
    if (read !== null && read !== INITIAL && read !== current) missing.push(at(writers, read));
    const [first] = writes;
    if (first === undefined) return missing;
    const before = Math.min(first, ordered) - 1;
    if (before > current) missing.push(at(writers, before));
    for (const reader of at(at(this.readers, key), current + 1)) if (reader !== transaction) missing.push(reader);
    return [...missing, ...this.overtaken(key, first, transaction)];
  }
}
