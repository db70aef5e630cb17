/**
 * The binary format for the situations that runs reached. For each run, it contains the number of situations,
 * followed by the situations. All values are 32-bit integers, little-endian. The number is -1 if the coverage
 * of the run was not recorded.
 */

const UNWATCHED = -1;
const BYTES = 4;

/** Null: the coverage of the run was not recorded. */
export type Situations = readonly number[] | null;

export function packSituations(runs: readonly Situations[]): Buffer {
  const words = runs.reduce((sum, states) => sum + 1 + (states?.length ?? 0), 0);
  const bytes = Buffer.allocUnsafe(words * BYTES);
  let end = 0;
  for (const states of runs) {
    end = bytes.writeInt32LE(states?.length ?? UNWATCHED, end);
    for (const state of states ?? []) end = bytes.writeInt32LE(state, end);
  }
  return bytes;
}

/** Calls `take` with the situations of each recorded run, in order. Returns false if the data is invalid. */
export function unpackSituations(packed: Uint8Array, take: (states: readonly number[]) => void): boolean {
  const bytes = Buffer.from(packed.buffer, packed.byteOffset, packed.byteLength);
  let end = 0;
  while (end < bytes.length) {
    if (end + BYTES > bytes.length) return false;
    const count = bytes.readInt32LE(end);
    end += BYTES;
    if (count < UNWATCHED || end + count * BYTES > bytes.length) return false;
    if (count === UNWATCHED) continue;
    const states: number[] = [];
    for (let i = 0; i < count; i++, end += BYTES) states.push(bytes.readInt32LE(end));
    take(states);
  }
  return true;
}
