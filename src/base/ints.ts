/**
 * Lists of small integers for performance-critical code. They are plain arrays, because the code creates many
 * short lists: typed arrays take much longer to create, and are no faster to read. Each kind of array has its
 * own accessor, so that the engine can inline it as a plain load.
 */

/** A list of 32-bit integers. */
export type Ints = number[];

export function ints(length: number, value = 0): Ints {
  return new Array<number>(length).fill(value);
}

/** Returns the element at `index`. Throws if there is none. */
export function int(list: readonly number[], index: number): number {
  const value = list[index];
  if (value === undefined) throw new RangeError(`index ${index} out of range, of ${list.length}`);
  return value;
}

/** The same for a typed array. */
export function int32(array: Int32Array, index: number): number {
  const value = array[index];
  if (value === undefined) throw new RangeError(`index ${index} out of range, of ${array.length}`);
  return value;
}

/** Returns the index of the last number up to `limit` in an ascending list, or -1 if there is none. */
export function lastUpTo(list: readonly number[], limit: number): number {
  let low = 0;
  let high = list.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (int(list, middle) <= limit) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}
