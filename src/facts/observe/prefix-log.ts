/**
 * A log as checkers read it: the terms of its entries, and the chained hashes of its prefixes. The part up to `base` has been
 * compacted.
 */
import { canonicalJson } from '../../base/canonical-json.ts';
import { hashText, hashWords } from '../../base/digest.ts';
import { int } from '../../base/ints.ts';
import type { LogEntry } from '../contract.ts';
import type { LogView } from '../views.ts';

/** The hash of the log that ends with an entry of `term` at `index`, if any node has ever had one. */
export type PrefixHashOf = (index: number, term: number) => number | undefined;

export class PrefixLog implements LogView {
  base: number;
  lastIndex: number;
  /** The term and the prefix hash of each entry in turn, from `base` on. */
  private values: number[];

  constructor(base = 0, term = 0, prefixHash = 0) {
    this.base = base;
    this.lastIndex = base;
    this.values = [term, prefixHash];
  }

  get firstIndex(): number {
    return this.base + 1;
  }

  termAt(index: number): number {
    return int(this.values, 2 * (index - this.base));
  }

  prefixHashAt(index: number): number {
    return int(this.values, 2 * (index - this.base) + 1);
  }

  /** Whether it has an entry of `term` at `index`, or was compacted up to that entry. */
  has(index: number, term: number): boolean {
    return index >= this.base && index <= this.lastIndex && this.termAt(index) === term;
  }

  append(entry: LogEntry): void {
    this.values.push(entry.term, hashWords(this.prefixHashAt(this.lastIndex), hashOf(entry)));
    this.lastIndex++;
  }

  truncateFrom(index: number): void {
    if (index > this.lastIndex) return;
    this.values.length = 2 * (index - this.base);
    this.lastIndex = index - 1;
  }

  /** Removes the entries up to `index`, which the log must have. */
  compactTo(index: number): void {
    this.values = this.values.slice(2 * (index - this.base));
    this.base = index;
  }

  /** Removes all entries. The log continues after `index`. */
  reset(index: number, term: number, prefixHash: number): void {
    this.base = index;
    this.lastIndex = index;
    this.values = [term, prefixHash];
  }
}

/** The hash of a prefix; if no node has ever had it, a number that identifies it. */
export function hashOfPrefix(known: PrefixHashOf, index: number, term: number): number {
  if (index === 0) return 0;
  return known(index, term) ?? hashWords(hashWords(index, term), 0x5eed);
}

export function hashOf({ term, command, hash }: LogEntry): number {
  return hash ?? hashWords(term, hashValue(command));
}

/** Equal JSON values have equal hashes. */
export function hashValue(value: unknown): number {
  return hashText(canonicalJson(value));
}

/** Entries are compared by value. Most systems share them between nodes, so the same object is the common case. */
export function isSameEntry(one: LogEntry | undefined, other: LogEntry): boolean {
  return one === other || (one?.term === other.term && hashOf(one) === hashOf(other));
}
