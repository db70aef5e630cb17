/**
 * Wording that all systems and reports share.
 */

/** Returns `a`, `a and b` or `a, b and c`. */
export function enumerated(words: readonly (number | string)[], joint: 'and' | 'or' = 'and'): string {
  return words.length < 2 ? words.join('') : `${words.slice(0, -1).join(', ')} ${joint} ${words.at(-1) ?? ''}`;
}

/** Returns `node 2`, `nodes 2 and 3` or `nodes 2, 3 and 4`. */
export function listOf(noun: string, items: readonly (number | string)[]): string {
  return items.length === 0 ? `no ${noun}` : `${noun}${items.length === 1 ? '' : 's'} ${enumerated(items)}`;
}
