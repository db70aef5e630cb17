/** The numbers and names of `table.ts`, in the forms in which the host looks them up. */
import { assert } from '../../base/assert.ts';
import { entriesOf, keysOf, mapValues } from '../../base/objects.ts';
import {
  type Constant,
  type Fields,
  HEADER,
  MESSAGE_FLAGS,
  MESSAGE_TYPES,
  METHOD_EFFECTS,
  METHOD_EVENTS,
  RECORDS,
  ROLES,
  SPECIAL_EFFECTS,
  SPECIAL_EVENTS,
  TYPES,
} from './table.ts';

export const EVENTS = { ...SPECIAL_EVENTS, ...METHOD_EVENTS };
export const EFFECTS = { ...SPECIAL_EFFECTS, ...METHOD_EFFECTS };

export const EVENT = codesOf(EVENTS);
export const EFFECT = codesOf(EFFECTS);
export const RECORD = codesOf(RECORDS);
export const MESSAGE_FLAG = codesOf(MESSAGE_FLAGS);

/** In these lists, the index of a name is its code. */
export const ROLE_NAMES = keysOf(ROLES);
export const MESSAGE_TYPE_NAMES = keysOf(MESSAGE_TYPES);

/** Where a request has the number of its node and the time, and where the event `start` has the seed of the node. */
export const PLACE = {
  node: sizeOf(HEADER, 'node'),
  now: sizeOf(HEADER, 'now'),
  seed: sizeOf(HEADER) + sizeOf(SPECIAL_EVENTS.start.fields, 'seed'),
};

/** The number of bytes of these fields, or of those before `end`. Throws if it varies. */
export function sizeOf(fields: Fields, end?: string): number {
  let sum = 0;
  for (const [name, type] of Object.entries(fields)) {
    if (name === end) break;
    const size = entriesOf(TYPES).find(([each]) => each === type)?.[1].size;
    assert(typeof size === 'number', 'the field has a fixed size', name);
    sum += size;
  }
  return sum;
}

function codesOf<Name extends string>(rows: { readonly [name in Name]: Constant }): {
  readonly [name in Name]: number;
} {
  return mapValues(rows, ({ code }) => code);
}
