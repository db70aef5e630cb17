/**
 * A node's log in memory. It contains the entries from `firstIndex` to `lastIndex`. Earlier ones have been
 * compacted into a snapshot. The log does not know leaders or commitment: the node decides what is appended or
 * removed. Entries are shared and never change.
 */
import { assert, present } from '../../base/assert.ts';
import type { Entry } from './entry.ts';
import type { LogIndex, Term } from './position.ts';

/** The value of `lowestChange` if the log has not changed in this step. It is above every index. */
export const unchanged: LogIndex = 0x3fff_ffff;

export class Log {
  private entries: Entry[] = [];

  /** The last compacted index and the term of its entry. 0 if nothing was compacted. */
  baseIndex: LogIndex = 0;
  baseTerm: Term = 0;
  /** 0 if the log is empty and nothing was compacted. */
  lastIndex: LogIndex = 0;

  /**
   * The lowest index whose entry was appended, removed or replaced in the current step, or `unchanged`. It
   * shows observers what a step changed without comparing logs. Compaction does not count as a change.
   */
  lowestChange: LogIndex = unchanged;

  /** The first index at which the log can contain an entry. */
  get firstIndex(): LogIndex {
    return this.baseIndex + 1;
  }

  get lastTerm(): Term {
    return this.termAt(this.lastIndex);
  }

  /** The term of the entry at `index`, also for the last compacted entry. 0 if the log does not know it. */
  termAt(index: LogIndex): Term {
    if (index <= this.baseIndex) return index === this.baseIndex ? this.baseTerm : 0;
    return this.entries[index - this.baseIndex - 1]?.term ?? 0;
  }

  /** Throws unless firstIndex <= index <= lastIndex. */
  entryAt(index: LogIndex): Entry {
    return present(this.entries[index - this.baseIndex - 1], 'the log has no entry at this index');
  }

  /**
   * Up to `count` entries starting at `from`. Empty if `from` is beyond the end. Throws if `from` was
   * compacted.
   */
  slice(from: LogIndex, count: number): readonly Entry[] {
    assert(from > this.baseIndex, 'a slice of the log starts behind what was compacted', from, this.baseIndex);
    if (from > this.lastIndex || count === 0) return noEntries;
    // Most batches have one entry, and `slice` is slow for so few.
    if (count === 1) return [this.entryAt(from)];
    const start = from - this.baseIndex - 1;
    return this.entries.slice(start, start + count);
  }

  /** Adds `entry` at lastIndex + 1. */
  append(entry: Entry): void {
    this.entries.push(entry);
    const index = ++this.lastIndex;
    if (index < this.lowestChange) this.lowestChange = index;
  }

  /** Removes the entry at `index` and all entries after it. Throws if there is no entry at `index`. */
  truncateFrom(index: LogIndex): void {
    assert(index > this.baseIndex, 'what was compacted is never truncated', index, this.baseIndex);
    assert(index <= this.lastIndex, 'only what is there is truncated', index, this.lastIndex);
    this.entries.length = index - this.baseIndex - 1;
    this.lastIndex = index - 1;
    if (index < this.lowestChange) this.lowestChange = index;
  }

  /**
   * Removes the entries that a snapshot covers. `index` and `term` are those of its last entry. "If existing
   * log entry has same index and term as snapshot's last included entry, retain log entries following it"
   * (Raft Fig. 13). Otherwise the whole log is removed.
   */
  compactTo(index: LogIndex, term: Term): void {
    if (index <= this.baseIndex) return;
    if (this.termAt(index) === term) {
      this.entries = this.entries.slice(index - this.baseIndex);
    } else {
      if (this.firstIndex < this.lowestChange) this.lowestChange = this.firstIndex;
      this.entries = [];
    }
    this.baseIndex = index;
    this.lastIndex = index + this.entries.length;
    this.baseTerm = term;
  }

  /** Replaces the whole log by the content of a checkpoint. */
  reset(index: LogIndex, term: Term, entries: readonly Entry[]): void {
    this.entries = entries.slice();
    this.baseIndex = index;
    this.lastIndex = index + entries.length;
    this.baseTerm = term;
    this.lowestChange = 1;
  }

  /** Must be called at the start of each step. Resets `lowestChange`. */
  beginStep(): void {
    this.lowestChange = unchanged;
  }
}

const noEntries: readonly Entry[] = [];
