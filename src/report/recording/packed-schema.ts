/**
 * The JSON format of a recording. Tables are stored as columns, texts as numbers, and logs as their
 * differences. It is used where the code of the system is not available, such as in the page of a user's own
 * system.
 */
import { z } from 'zod';
import { caseSchema } from '../../run/cases/case-schema.ts';
import type { Case } from '../../run/cases/case-type.ts';

const number = z.number();
const numbers = z.array(number);
/** A column in which values can be missing. */
const optional = z.array(number.nullable());
const text = z.string();
/** A list of objects, for short lists that are not stored as columns. */
const list = <Element extends z.ZodType>(element: Element) => z.array(element).readonly();

const violation = z
  .strictObject({
    checker: text,
    class: z.enum(['rule', 'outcome', 'client']),
    clause: text,
    signature: text,
    message: text,
    evidence: list(text).exactOptional(),
    involves: list(number).exactOptional(),
    missed: list(z.strictObject({ sentAt: number, to: number })).exactOptional(),
    awaitedSince: number.exactOptional(),
    source: text,
    node: number.nullable(),
    event: number,
    timeUs: number,
  })
  .readonly();

const measure = z.strictObject({ name: text, unit: z.enum(['us', 'times']), value: number }).readonly();

const outcome = z
  .strictObject({
    verdict: z.enum(['passed', 'violated', 'unknown']),
    violations: list(violation),
    unknown: text.nullable(),
    digest: text,
    events: number,
    virtualUs: number,
    goals: z.record(text, number).readonly(),
    measures: list(measure).exactOptional(),
    tookEffect: number.exactOptional(),
  })
  .readonly();

/** All columns have the same length. Texts are stored as indexes of `texts`. */
const travels = z.strictObject({
  from: numbers,
  to: numbers,
  type: numbers,
  background: z.array(z.boolean()),
  sentAt: numbers,
  endUs: numbers,
  arrivedAt: optional,
  lost: optional,
});

const nodeSpans = z.strictObject({ node: numbers, fromUs: numbers, toUs: numbers, state: numbers, term: optional });

const operations = z.strictObject({
  client: numbers,
  operation: numbers,
  command: numbers,
  invokedAt: numbers,
  returnedAt: optional,
  toUs: numbers,
  answer: optional,
  outcome: z.array(z.enum(['ok', 'fail', 'unknown', 'open'])),
});

const landmarks = z.strictObject({
  type: z.array(z.enum(['election', 'commit', 'fault', 'crash', 'restart', 'violation'])),
  event: numbers,
  timeUs: numbers,
  node: optional,
  text: numbers,
});

/**
 * The pictures of one node. Each is valid from its event on, and the first from event 0. If the role is null,
 * the node was down, and the other columns have no value for this picture. `peers` and `members` are indexes
 * of separate lists. `logFrom` is the first index at which the log differs from the previous picture. The
 * entries from there on are in `cellTerm` and `cellText`, one picture after the other.
 */
const versions = z.strictObject({
  event: numbers,
  role: optional,
  term: numbers,
  votedFor: optional,
  leader: optional,
  commitIndex: numbers,
  appliedIndex: numbers,
  durableIndex: numbers,
  snapshotIndex: numbers,
  firstIndex: numbers,
  lastIndex: numbers,
  peers: numbers,
  members: numbers,
  logFrom: numbers,
  cellTerm: numbers,
  cellText: numbers,
});

const peer = z.strictObject({ node: number, nextIndex: number, matchIndex: number, mode: text }).readonly();

export const packedSchema = z.strictObject({
  format: z.literal(1),
  testCase: z.custom<Case>((value) => caseSchema.safeParse(value).success, 'must be a Case'),
  systemName: text,
  outcome,
  nodes: list(number),
  endUs: number,
  texts: z.array(text),
  /** `kind` contains indexes of `EVENT_KINDS`. */
  events: z.strictObject({ timeUs: numbers, cause: numbers, node: numbers, kind: numbers }),
  travels,
  nodeSpans,
  /**
   * Partitions, cut links and clogged links. `nodes` received less than the others. For a partition, these are
   * all nodes outside its largest group. `text` is a description, as half a sentence.
   */
  cutSpans: list(z.strictObject({ fromUs: number, toUs: number, nodes: list(number), text }).readonly()),
  /** The periods in which links in one direction were closed, for any reason. */
  closedLinks: list(z.strictObject({ from: number, to: number, fromUs: number, toUs: number }).readonly()),
  operations,
  landmarks,
  /** The number of sentences for each event, and the sentences of all events. */
  words: z.strictObject({ counts: numbers, sentences: numbers }),
  /** One for each violation. */
  slices: z.array(numbers),
  /** One for each node. */
  pictures: z.strictObject({ peers: list(list(peer)), members: list(list(number)), nodes: list(versions) }),
});

export type PackedRecording = z.infer<typeof packedSchema>;
export type PackedVersions = z.infer<typeof versions>;
export type PackedPictures = PackedRecording['pictures'];
