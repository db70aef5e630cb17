/** Returns JSON in which the members of each object are sorted by name, so that equal values give equal texts. */
import { isPlain } from './equal.ts';

export function canonicalJson(value: unknown): string {
  return value === undefined ? '' : JSON.stringify(value, sorted);
}

function sorted(_name: string, value: unknown): unknown {
  return isPlain(value)
    ? Object.fromEntries(Object.entries(value).sort(([one], [other]) => (one < other ? -1 : 1)))
    : value;
}
