/** Removes the first item that matches, and returns it. Returns undefined if none matches. */
export function takeFirst<Item>(items: Item[], matches: (item: Item) => boolean): Item | undefined {
  const place = items.findIndex(matches);
  if (place < 0) return undefined;
  // `shift` is much faster than `splice`.
  return place === 0 ? items.shift() : items.splice(place, 1)[0];
}

/**
 * Returns an empty list. V8 gives `new Array()` space for 4 items, whereas the first `push` to `[]` allocates space for
 * 17.
 */
export function shortList<Item>(): Item[] {
  return new Array<Item>();
}
