/**
 * Stores the logs of a node at many moments without copying them. Each picture of the node shows a part of
 * the same growing list, up to its own last index. The list is copied only when an entry is overwritten. So
 * the pictures after every event of a run need little more memory than the entries themselves.
 */
import { assert } from '../base/assert.ts';

export class SharedLog<Entry> {
  /** The index of the first entry in the list. */
  private readonly first: number;
  private readonly entries: Entry[];

  constructor(first: number, entries: Entry[] = []) {
    this.first = first;
    this.entries = entries;
  }

  entryAt(index: number): Entry | undefined {
    return this.entries[index - this.first];
  }

  /**
   * Returns the log after a change. It ends at `last` and differs from this one only from index `from` on,
   * where `entryAt` returns the new entries. The result is this object itself unless an entry was
   * overwritten. `firstIndex` is the first index that the node still has; earlier entries may be omitted.
   */
  changed(from: number, last: number, firstIndex: number, entryAt: (index: number) => Entry): SharedLog<Entry> {
    const end = this.first + this.entries.length;
    if (from > end || firstIndex < this.first) {
      return new SharedLog<Entry>(firstIndex).changed(firstIndex, last, firstIndex, entryAt);
    }
    let index = from;
    while (index <= last && index < end && this.entryAt(index) === entryAt(index)) index++;
    const log = index > last || index === end ? this : this.upTo(index);
    for (; index <= last; index++) log.append(index, entryAt(index));
    return log;
  }

  private upTo(index: number): SharedLog<Entry> {
    return new SharedLog(this.first, this.entries.slice(0, index - this.first));
  }

  private append(index: number, entry: Entry): void {
    assert(index === this.first + this.entries.length, 'a log has no gaps', index);
    this.entries.push(entry);
  }
}
