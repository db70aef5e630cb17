/**
 * A log as checkers read it: the terms of its entries, and the chained hashes of its prefixes. The entries before
 * `firstIndex` have been compacted.
 */
import { AssertionError } from '../../base/assert.ts';
import { canonicalJson } from '../../base/canonical-json.ts';
import { hashText, hashWords } from '../../base/digest.ts';
import type { LogEntry } from '../contract.ts';
import type { LogView } from '../views.ts';

/** The hash of the log that ends with an entry of `term` at `index`, if any node has ever had one. */
export type PrefixHashOf = (index: number, term: number) => number | undefined;

/** Consecutive entries of the same term. */
interface TermSpan {
  readonly term: number;
  readonly fromIndex: number;
  readonly earlier: TermSpan | null;
}

export class PrefixLog implements LogView {
  firstIndex = 1;
  lastIndex = 0;
  /** The hash of the whole log. */
  lastHash = 0;
  /** The hash of each prefix, by its last index, from `firstIndex - 1` on. */
  private hashes = [0];
  /** The span of the last entry. It links to the earlier spans, which stay after a compaction. */
  private newest: TermSpan = { term: 0, fromIndex: 0, earlier: null };

  termAt(index: number): number {
    const { newest } = this;
    return index >= this.firstIndex && index >= newest.fromIndex && index <= this.lastIndex
      ? newest.term
      : this.spanAt(index).term;
  }

  prefixHashAt(index: number): number {
    return this.hashes[index - this.firstIndex + 1] ?? noEntry(index);
  }

  /** Whether it has an entry of `term` at `index`, or was compacted up to that entry. */
  has(index: number, term: number): boolean {
    return index >= this.firstIndex - 1 && index <= this.lastIndex && this.termAt(index) === term;
  }

  append(entry: LogEntry): void {
    const { term } = entry;
    this.hashes.push((this.lastHash = hashWords(this.lastHash, hashOf(entry))));
    this.lastIndex++;
    if (term !== this.newest.term) this.newest = { term, fromIndex: this.lastIndex, earlier: this.newest };
  }

  truncateFrom(index: number): void {
    if (index > this.lastIndex) return;
    this.newest = this.spanAt(index - 1);
    this.lastHash = this.prefixHashAt(index - 1);
    this.hashes.length = index - this.firstIndex + 1;
    this.lastIndex = index - 1;
  }

  /** Removes the entries up to `index`, which the log must have. */
  compactTo(index: number): void {
    this.hashes = this.hashes.slice(index - this.firstIndex + 1);
    this.firstIndex = index + 1;
  }

  /** Removes all entries. The log continues after `index`. */
  reset(index: number, term: number, prefixHash: number): void {
    this.firstIndex = index + 1;
    this.lastIndex = index;
    this.lastHash = prefixHash;
    this.hashes = [prefixHash];
    this.newest = { term, fromIndex: index, earlier: null };
  }

  private spanAt(index: number): TermSpan {
    if (index < this.firstIndex - 1 || index > this.lastIndex) noEntry(index);
    let span = this.newest;
    while (span.fromIndex > index && span.earlier !== null) span = span.earlier;
    return span;
  }
}

function noEntry(index: number): never {
  throw new AssertionError('the log has no entry at this index', [index]);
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
