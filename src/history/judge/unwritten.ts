/**
 * Finds reads that returned a value which nobody had written. If a violation is caused by a mistake in the
 * recording, this is usually the reason.
 */
import { getOrAdd } from '../../base/maps.ts';
import type { History, Operation } from './history.ts';
import { type Answer, type Call, foundBy, type Value, type ValueModel, writtenBy } from './models.ts';

export interface UnwrittenRead {
  readonly operation: Operation<Call, Answer>;
  readonly key: string;
  readonly value: Value;
  /** A write of the same text as another type, such as 211 instead of "211". Null if there is none. */
  readonly lookalike: Operation<Call, Answer> | null;
}

/**
 * Returns the first read of each such value. Ignores keys with appends, because appending creates new values.
 */
export function unwrittenReads({ operations }: History<Call, Answer>, model: ValueModel): readonly UnwrittenRead[] {
  const keys = new Map<string, { readonly writes: Map<Value, Operation<Call, Answer>>; hasAppends: boolean }>();
  for (const operation of operations) {
    const { input } = operation;
    const key = getOrAdd(keys, input.key, () => ({
      writes: new Map<Value, Operation<Call, Answer>>(),
      hasAppends: false,
    }));
    const written = writtenBy(input);
    if (input.type === 'append') key.hasAppends = true;
    else if (written !== undefined) key.writes.set(written, operation);
  }
  const found: UnwrittenRead[] = [];
  const known = new Set<string>();
  for (const operation of operations) {
    const { input } = operation;
    const value = foundBy(operation);
    const key = keys.get(input.key);
    const initial = model.initialOf?.(input.key) ?? model.initial;
    if (value === undefined || value === initial) continue;
    if (key === undefined || key.hasAppends || key.writes.has(value)) continue;
    const name = JSON.stringify([input.key, value]);
    if (known.has(name)) continue;
    known.add(name);
    const lookalike =
      [...key.writes].find(
        ([written]) => written !== null && value !== null && String(written) === String(value),
      )?.[1] ?? null;
    found.push({ operation, key: input.key, value, lookalike });
  }
  return found;
}
