/**
 * Returns a small number that no other request of any client has. `ordinal` is below ten million, the most events of a
 * run.
 */
export function uniqueValue(client: number, ordinal: number): number {
  return 1_000_000_000 * Math.floor(client / 100) + 100 * ordinal + (client % 100);
}
