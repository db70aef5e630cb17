/**
 * The answers of a program that describes its nodes in JSON, one line for each event. docs/guides/libraries-pipe.md
 * explains them. Unknown members are refused, because they are usually misspelt.
 */
import { z } from 'zod';
import { entriesOf, keysOf, mapValues } from '../../../base/objects.ts';
import { MESSAGE_TYPE_NAMES, ROLE_NAMES } from '../../../runtimes/binary-interface/codes.ts';
import { FEATURES, METHOD_EFFECTS, RECORDS, STRUCTS } from '../../../runtimes/binary-interface/table.ts';

const count = z.int().min(0);
const node = z.int().min(1).max(1000);
const flag = z.boolean().default(false);

/** The JSON of each type of the table that an effect or a record can have. */
const SCHEMAS = {
  u8: count,
  u32: count,
  u64: count,
  flag,
  node,
  optionalNode: node.nullable(),
  nodes: z.array(node),
  body: z.json(),
  text: z.string(),
  data: z.string(),
  optionalData: z.string().nullable(),
  members: z.strictObject({
    voters: z.array(node),
    oldVoters: z.array(node).nullable().default(null),
    learners: z.array(node).default([]),
  }),
};

type JsonFields = { readonly [name: string]: keyof typeof SCHEMAS };

function shapeOf<Fields extends JsonFields>(fields: Fields): { [name in keyof Fields]: (typeof SCHEMAS)[Fields[name]] };
function shapeOf(fields: JsonFields): z.ZodRawShape {
  return mapValues(fields, (type) => SCHEMAS[type]);
}

const { unused: _, ...snapshotFields } = RECORDS.snapshot.fields;

const records = z.array(
  z.discriminatedUnion('type', [
    z.strictObject({ type: z.literal('state'), ...shapeOf(RECORDS.state.fields), leads: flag }),
    z.strictObject({ type: z.literal('entry'), ...shapeOf(RECORDS.entry.fields) }),
    z.strictObject({ type: z.literal('truncate'), ...shapeOf(RECORDS.truncate.fields) }),
    z.strictObject({ type: z.literal('snapshot'), ...shapeOf(snapshotFields) }),
    z.strictObject({ type: z.literal('value'), ...shapeOf(RECORDS.value.fields) }),
  ]),
);

const about = z.strictObject({
  type: z.enum(MESSAGE_TYPE_NAMES),
  term: count,
  entryCount: count.default(0),
  lastEntryTerm: count.default(0),
  granted: flag,
  matchIndex: z.int().min(-1).default(-1),
  snapshot: z.strictObject({ index: count, term: count }).nullable().default(null),
});

const effect = z.discriminatedUnion('type', [
  z.strictObject({ type: z.literal('send'), to: node, about, body: SCHEMAS.body }),
  z.strictObject({ type: z.literal('write'), records, id: count.default(0) }),
  z.strictObject({ type: z.literal('writeAndWait'), records }),
  ...entriesOf(METHOD_EFFECTS).map(([name, { fields }]) =>
    z.strictObject({ type: z.literal(name), ...shapeOf(fields) }),
  ),
]);

export type PipedEffect = z.infer<typeof effect>;

export const answerSchema = z.union([
  z.strictObject({ error: z.string() }),
  z.strictObject({
    status: z.strictObject({ ...shapeOf(STRUCTS.status.fields), role: z.enum(ROLE_NAMES) }),
    do: z.array(effect).default([]),
    refused: flag,
  }),
]);

export const stoppedSchema = z.strictObject({});

export const descriptionSchema = z.strictObject({
  name: z.string().regex(/^[a-z][a-z0-9-]*$/, 'must be in kebab-case'),
  features: z.array(z.enum(keysOf(FEATURES))).default([]),
  fixed: z.strictObject({ preVote: z.boolean(), checkQuorum: z.boolean() }).partial().default({}),
  ticks: z.boolean().default(true),
  shortestElectionTimeoutUs: count.default(0),
  leaderWithinTimeouts: count.default(0),
  repeatable: z.boolean().default(true),
});
