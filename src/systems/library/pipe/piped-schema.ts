/**
 * The answers of a program that describes its nodes in JSON, one line for each event. docs/guides/libraries-pipe.md
 * explains them. Unknown members are refused, because they are usually misspelt.
 */
import { z } from 'zod';
import { MESSAGE_TYPES } from '../library.ts';

const count = z.int().min(0);
const node = z.int().min(1).max(1000);
const data = z.string().nullable();

const snapshot = { index: count, term: count, data: z.string() };

const record = z.discriminatedUnion('type', [
  z.strictObject({
    type: z.literal('state'),
    term: count,
    vote: node.nullable(),
    commit: count,
    leads: z.boolean().default(false),
  }),
  z.strictObject({ type: z.literal('entry'), index: count, term: count, data, isOwn: z.boolean().default(false) }),
  z.strictObject({ type: z.literal('truncate'), from: count }),
  z.strictObject({ type: z.literal('snapshot'), ...snapshot }),
  z.strictObject({ type: z.literal('value'), key: z.string(), value: z.string() }),
]);

const about = z.strictObject({
  type: z.enum(MESSAGE_TYPES),
  term: count,
  entryCount: count.default(0),
  lastEntryTerm: count.default(0),
  granted: z.boolean().default(false),
  matchIndex: z.int().min(-1).default(-1),
  snapshot: z.strictObject({ index: count, term: count }).nullable().default(null),
});

const members = z.strictObject({
  voters: z.array(node),
  oldVoters: z.array(node).nullable().default(null),
  learners: z.array(node).default([]),
});

const request = z.discriminatedUnion('type', [
  z.strictObject({ type: z.literal('send'), to: node, about, body: z.json() }),
  z.strictObject({ type: z.literal('write'), records: z.array(record), id: count.default(0) }),
  z.strictObject({ type: z.literal('writeAndWait'), records: z.array(record) }),
  z.strictObject({ type: z.literal('apply'), index: count, data }),
  z.strictObject({ type: z.literal('useMembers'), index: count, members }),
  z.strictObject({ type: z.literal('confirmRead'), id: count, index: count }),
  z.strictObject({ type: z.literal('wakeAt'), us: count }),
  z.strictObject({ type: z.literal('note'), line: z.string() }),
]);

export type PipedRequest = z.infer<typeof request>;

export const answerSchema = z.union([
  z.strictObject({ error: z.string() }),
  z.strictObject({
    status: z.strictObject({
      term: count,
      vote: node.nullable(),
      role: z.enum(['follower', 'preCandidate', 'candidate', 'leader']),
      leader: node.nullable(),
      commit: count,
    }),
    do: z.array(request).default([]),
    refused: z.boolean().default(false),
  }),
]);

export const stoppedSchema = z.strictObject({});

export const descriptionSchema = z.strictObject({
  name: z.string().regex(/^[a-z][a-z0-9-]*$/, 'must be in kebab-case'),
  features: z
    .array(
      z.enum([
        'reads',
        'leases',
        'campaign',
        'transfer',
        'snapshots',
        'membership',
        'joint-changes',
        'late-callbacks',
        'resumed-leaders',
      ]),
    )
    .default([]),
  fixed: z.strictObject({ preVote: z.boolean(), checkQuorum: z.boolean() }).partial().default({}),
  ticks: z.boolean().default(true),
  shortestElectionTimeoutUs: count.default(0),
  leaderWithinTimeouts: count.default(0),
  repeatable: z.boolean().default(true),
});
