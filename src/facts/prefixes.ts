/**
 * All prefixes that any log has had in a run, and the nodes that have had each of them on disk. It is a part of
 * `Ghosts`.
 */

/** A log prefix that some node has had. It is identified by its last entry. */
interface Prefix {
  readonly term: number;
  readonly hash: number;
  /** The event in which it first appeared. */
  readonly event: number;
  /** The nodes that have ever had it on disk, as a set of `NodeBits`. */
  holders: number;
  /** Another prefix that ends at the same index. */
  next: Prefix | undefined;
}

export class Prefixes {
  /** By the index of their last entry. Those of the same index form a linked list, oldest first. */
  private readonly lists: (Prefix | undefined)[] = [undefined];

  /** No prefix ends after this index. */
  get lastIndex(): number {
    return this.lists.length - 1;
  }

  /** Returns this prefix. If it is not known, it is added as one that has appeared in `event`. */
  note(index: number, term: number, hash: number, event: number): Prefix {
    let last: Prefix | undefined;
    for (let prefix = this.lists[index]; prefix !== undefined; prefix = prefix.next) {
      if (prefix.hash === hash && prefix.term === term) return prefix;
      last = prefix;
    }
    const added: Prefix = { term, hash, event, holders: 0, next: undefined };
    if (last === undefined) this.lists[index] = added;
    else last.next = added;
    return added;
  }

  /** The oldest prefix that ends with an entry of `term` at `index`. */
  first(index: number, term: number): Prefix | undefined {
    let prefix = this.lists[index];
    while (prefix !== undefined && prefix.term !== term) prefix = prefix.next;
    return prefix;
  }

  /** The `holders` of the prefix with this hash. An unknown prefix has none. */
  holderBits(index: number, hash: number): number {
    let prefix = this.lists[index];
    while (prefix !== undefined && prefix.hash !== hash) prefix = prefix.next;
    return prefix === undefined ? 0 : prefix.holders;
  }

  /** Removes the prefixes that end with an entry of `term` at `index`. */
  forget(index: number, term: number): void {
    this.lists[index] = without(this.lists[index], term);
  }
}

function without(prefix: Prefix | undefined, term: number): Prefix | undefined {
  if (prefix === undefined) return undefined;
  prefix.next = without(prefix.next, term);
  return prefix.term === term ? prefix.next : prefix;
}
