/**
 * Schemas of the requests of clients and operators, and of the commands in log entries.
 */
import { z } from 'zod';

const LONGEST_TEXT = 10_000;

const text = z.string().max(LONGEST_TEXT);
const value = z.union([text, z.number()]);
const key = text;
export const position = z.int().min(1).max(2_000_000_000);
export const count = z.int().min(0).max(2_000_000_000);
const node = z.int().min(1).max(1_000);
/** In ascending order and without duplicates. */
const nodes = z
  .array(node)
  .max(1_000)
  .refine(
    (list) => list.every((id, i) => i === 0 || id > (list[i - 1] ?? 0)),
    'must be in ascending order, each node once',
  );
export const someNodes = nodes.refine((list) => list.length > 0, 'must contain at least one node');

const operations = [
  z.strictObject({ type: z.literal('get'), key }),
  z.strictObject({ type: z.literal('put'), key, value }),
  z.strictObject({ type: z.literal('append'), key, value }),
  z.strictObject({ type: z.literal('delete'), key }),
  z.strictObject({ type: z.literal('compareAndSet'), key, expected: value.nullable(), value }),
] as const;

export const operation = z.discriminatedUnion('type', operations);

/**
 * What the script of a client draws: an operation, or a compare-and-set that expects a value which the client
 * knows. It adds `value` to the end of that one.
 */
export const drawnOperation = z.discriminatedUnion('type', [
  ...operations,
  z.strictObject({ type: z.literal('replaceKnown'), key, expects: z.enum(['latest', 'earlier']), value: text }),
]);

const sessions = [
  z.strictObject({ type: z.literal('openSession') }),
  z.strictObject({
    type: z.literal('inSession'),
    session: position,
    sequence: position,
    unanswered: position,
    operation,
  }),
] as const;

/** The requests of clients and operators. */
export const request = z.discriminatedUnion('type', [
  ...operations,
  ...sessions,
  z.strictObject({
    type: z.literal('read'),
    way: z.enum(['readIndex', 'lease', 'follower', 'stale']),
    key,
    atLeast: count.default(0),
  }),
  z.strictObject({ type: z.literal('addLearner'), node }),
  z.strictObject({ type: z.literal('promoteLearner'), node }),
  z.strictObject({ type: z.literal('addVoter'), node }),
  z.strictObject({ type: z.literal('removeNode'), node }),
  z.strictObject({ type: z.literal('changeVoters'), voters: someNodes }),
  z.strictObject({ type: z.literal('transferLeadership'), to: node }),
  z.strictObject({ type: z.literal('takeSnapshot') }),
]);

/** The commands in log entries. */
export const command = z.discriminatedUnion('type', [
  ...operations,
  ...sessions,
  z.strictObject({
    type: z.literal('configuration'),
    voters: someNodes,
    oldVoters: someNodes.nullable(),
    learners: nodes,
  }),
]);
