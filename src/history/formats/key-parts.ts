/** Divides a recording by key, for models of a single object. */
import { getOrAdd } from '../../base/maps.ts';
import { type Data, isList, keyText } from './data.ts';
import { type Keying, withoutKey } from './keys.ts';
import type { RecordedOperation, Recording } from './recording.ts';

export interface KeyPart {
  /** Null if the history has no keys. */
  readonly key: string | null;
  readonly recording: Recording;
}

/** Returns the parts in the order in which their keys first occur. Their values do not contain the keys. */
export function keyParts(recording: Recording, keying: Keying): readonly KeyPart[] {
  if (keying === 'none') return [{ key: null, recording }];
  const parts = new Map<string, { readonly operations: RecordedOperation[]; readonly events: number[] }>();
  const places: (readonly [key: string, number: number])[] = [];
  for (const event of recording.events) {
    if (event < 0) {
      const [key, number] = places[~event] ?? ['', 0];
      parts.get(key)?.events.push(~number);
      continue;
    }
    const operation = recording.operations[event];
    if (operation === undefined) continue;
    const given = keying === 'member' ? operation.key : firstOf(operation.asked);
    const key = keyText(given ?? null);
    const part = getOrAdd(parts, key, () => ({ operations: [], events: [] }));
    const own =
      keying === 'member'
        ? operation
        : {
            ...operation,
            asked: withoutKey(operation.asked, given, operation.name),
            returned: withoutKey(operation.returned, given, operation.name),
          };
    const number = part.operations.push(own) - 1;
    part.events.push(number);
    places[event] = [key, number];
  }
  return [...parts].map(([key, part]) => ({ key, recording: { ...recording, ...part } }));
}

function firstOf(value: Data | undefined): Data | undefined {
  return isList(value) ? value[0] : undefined;
}
