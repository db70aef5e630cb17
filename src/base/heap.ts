/** A binary heap: a collection that finds its first item, in the order that `isBefore` defines. */

export class Heap<Item extends object> {
  /** The items at `2i + 1` and `2i + 2` come after the one at `i`. */
  private readonly items: Item[] = [];
  private readonly isBefore: (one: Item, other: Item) => boolean;

  constructor(isBefore: (one: Item, other: Item) => boolean) {
    this.isBefore = isBefore;
  }

  get size(): number {
    return this.items.length;
  }

  get first(): Item | undefined {
    return this.items[0];
  }

  push(item: Item): void {
    const { items, isBefore } = this;
    let place = items.length;
    while (place > 0) {
      const above = (place - 1) >> 1;
      const parent = items[above];
      if (parent === undefined || !isBefore(item, parent)) break;
      items[place] = parent;
      place = above;
    }
    items[place] = item;
  }

  removeFirst(): void {
    const { items, isBefore } = this;
    const last = items.pop();
    if (last === undefined || items.length === 0) return;
    // The last item moves down from the top, and the first of two children moves up in its place.
    const firstLeaf = items.length >> 1;
    let place = 0;
    while (place < firstLeaf) {
      let next = 2 * place + 1;
      let child = items[next] ?? last;
      const right = items[next + 1];
      if (right !== undefined && isBefore(right, child)) {
        next++;
        child = right;
      }
      if (!isBefore(child, last)) break;
      items[place] = child;
      place = next;
    }
    items[place] = last;
  }
}
