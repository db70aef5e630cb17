/** Functions on objects that serve as tables: constants, which have no other keys than their type says. */

/** `Object.keys`, with the type of the keys. */
export function keysOf<Key extends string>(table: { readonly [key in Key]: unknown }): Key[];
export function keysOf(table: object): string[] {
  return Object.keys(table);
}

/** `Object.entries`, with the type of the keys. */
export function entriesOf<Table extends object>(table: Table): [keyof Table & string, Table[keyof Table]][];
export function entriesOf(table: object): [string, unknown][] {
  // The linter takes the return type of the overload, which does not accept `any`.
  const entries: [string, unknown][] = Object.entries(table);
  return entries;
}

/** Returns an object with the same keys in the same order, and with the results of `map` as values. */
export function mapValues<Table extends object, Result>(
  table: Table,
  map: (value: Table[keyof Table], key: keyof Table & string) => Result,
): { [key in keyof Table]: Result };
export function mapValues<Table extends object>(
  table: Table,
  map: (value: Table[keyof Table], key: keyof Table & string) => unknown,
): object {
  return Object.fromEntries(entriesOf(table).map(([key, value]) => [key, map(value, key)]));
}
