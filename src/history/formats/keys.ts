/**
 * Finds out how a history stores its keys. Jepsen's independent tests make them a part of the value:
 * `[key value]`.
 */
import { type Data, isList, keyText, wordOf } from './data.ts';
import type { RecordedOperation } from './recording.ts';

/**
 * Where the operations of a history have their keys.
 * - `none`: all operations are on a single object
 * - `member`: operations have a `key`
 * - `pair`: operations have values of the form `[key value]`
 */
export type Keying = 'none' | 'member' | 'pair';

/**
 * Operations that have a single value. For other operations, such as `rename`, a pair can be two arguments.
 */
const WRITES: ReadonlySet<string> = new Set(['write', 'put', 'append', 'add', 'enqueue']);

/**
 * Recognises pairs by operations without a value, which are called with `[key nil]`. Otherwise, the value of
 * every operation except compare-and-set must be a pair.
 */
export function keyingOf(operations: readonly RecordedOperation[]): Keying {
  if (operations.some(({ key }) => key !== undefined)) return 'member';
  let writes = 0;
  for (const { name, asked } of operations) {
    const isPair = isList(asked) && asked.length === 2 && !isAccess(asked[0]);
    if (isPair && asked[1] === null) return 'pair';
    if (isCompareAndSet(name) && isList(asked) && asked.length > 1) continue;
    if (!isPair || !WRITES.has(name)) return 'none';
    writes += 1;
  }
  return writes > 0 ? 'pair' : 'none';
}

/** Whether it is a step of a transaction, such as `[:r 1 nil]`. */
export function isAccess(data: Data | undefined): data is readonly Data[] {
  return isList(data) && data.length >= 2 && data.length <= 3 && ACCESSES.has(wordOf(data[0]) ?? '');
}

const ACCESSES: ReadonlySet<string> = new Set(['r', 'w', 'append', 'read', 'write']);

/**
 * Removes the key from `[key value]`, or from `[key expected new]` of a compare-and-set. A result may also be
 * the value without a key, which is returned unchanged.
 */
export function withoutKey(value: Data | undefined, key: Data | undefined, name: string): Data | undefined {
  if (!isList(value) || !isSame(value[0], key)) return value;
  if (value.length === 3 && isCompareAndSet(name)) return value.slice(1);
  return value.length === 2 ? value[1] : value;
}

function isSame(one: Data | undefined, other: Data | undefined): boolean {
  return (
    one === other ||
    (one !== undefined && other !== undefined && typeof one === typeof other && keyText(one) === keyText(other))
  );
}

export function isCompareAndSet(name: string): boolean {
  return name === 'cas' || name === 'compare-and-set' || name === 'compare-and-swap';
}
