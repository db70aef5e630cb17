/** The groups of constants that every SDK has. */
import { entriesOf } from '../../src/base/objects.ts';
import { EFFECTS, EVENTS, sizeOf } from '../../src/runtimes/binary-interface/codes.ts';
import {
  type Constant,
  type Feature,
  FEATURES,
  MESSAGE_FLAGS,
  MESSAGE_TYPES,
  RECORDS,
  ROLES,
  STRUCTS,
} from '../../src/runtimes/binary-interface/table.ts';

export interface Named extends Constant {
  readonly name: string;
}

export const STATUS_LENGTH = sizeOf(STRUCTS.status.fields);

export const roles = listOf(ROLES);
export const messageTypes = listOf(MESSAGE_TYPES);
export const messageFlags = listOf(MESSAGE_FLAGS);
export const events = listOf(EVENTS);

/** Records are effects too, and have the names of the functions that put them. */
export const effects = [
  ...listOf(EFFECTS),
  ...listOf(RECORDS).map((record) => ({ ...record, name: `put-${record.name}` })),
].sort((one, other) => one.code - other.code);

/** `method` says how the SDK calls the method that a feature needs. */
export function features(method: (name: string) => string): readonly Named[] {
  return entriesOf<{ readonly [name: string]: Feature }>(FEATURES).map(([name, { code, doc, needs }]) => ({
    name,
    code,
    doc: needs === undefined ? doc : `${doc} Needs ${method(needs)}.`,
  }));
}

/** The rows with their names, in the order of their codes. */
export function listOf<Row extends Constant>(rows: { readonly [name: string]: Row }): readonly (Row & Named)[] {
  return Object.entries(rows)
    .map(([name, row]) => ({ ...row, name }))
    .sort((one, other) => one.code - other.code);
}
