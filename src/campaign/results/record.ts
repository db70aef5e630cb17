/**
 * The file `campaign.json` in the folder of a finished campaign. It contains the result and everything that
 * the page shows. Other versions of the program may have written the file, so its content is checked.
 */
import { z } from 'zod';
import { parseDocument } from '../../run/cases/problems.ts';
import type { DocumentOf } from '../../system-interface/parse.ts';
import type { Problem } from '../../system-interface/system.ts';
import { coverageSchema } from './fold-schema.ts';
import type { CampaignSummary } from './summary-type.ts';

/**
 * Must be increased if a program would misread files that were written in the other format. Files with a
 * different version are rejected.
 */
export const RECORD_VERSION = 1;
const DOCUMENT = 'whitewater campaign';

export type CampaignRecord = DocumentOf<typeof recordSchema>;
export type DistributionFigures = DocumentOf<typeof distributionSchema>;
export type NewRecord = Omit<CampaignRecord, 'document' | 'formatVersion'>;

export function formatRecord(record: NewRecord): string {
  return `${JSON.stringify({ document: DOCUMENT, formatVersion: RECORD_VERSION, ...record }, null, 2)}\n`;
}

export type ParsedRecord =
  | { readonly ok: true; readonly record: CampaignRecord }
  /** A newer version of the program has written the file. */
  | { readonly ok: false; readonly newer: number }
  | { readonly ok: false; readonly problems: readonly Problem[] };

export function parseRecord(json: unknown): ParsedRecord {
  const head = parseDocument(z.object({ document: z.literal(DOCUMENT), formatVersion: whole }), json);
  if (!head.ok) return head;
  if (head.value.formatVersion > RECORD_VERSION) return { ok: false, newer: head.value.formatVersion };
  const parsed = parseDocument(recordSchema, json);
  return parsed.ok ? { ok: true, record: parsed.value } : parsed;
}

const whole = z.int().min(0);
const text = z.string();
const list = z.array(text);
const amount = z.number().min(0);
const checkerClass = z.enum(['rule', 'outcome', 'client']);

const shrunk = z
  .object({
    file: text,
    faults: whole,
    operations: whole,
    decisions: whole,
    nodes: whole,
    events: whole,
    writtenOut: z.boolean(),
    complete: z.boolean(),
  })
  .nullable();

const violation = z.object({
  seed: whole,
  checker: text,
  class: checkerClass,
  signature: text,
  message: text,
  evidence: list,
  seenByClients: z.object({ checker: text, message: text, evidence: list }).nullable(),
  source: text,
  event: whole,
  case: text.nullable(),
  replay: text,
  shrunk: text.nullable(),
  page: z.string().optional(),
  sameAs: whole.nullable(),
});

const signature = z.object({
  signature: text,
  checker: text,
  class: checkerClass,
  count: whole,
  firstSeed: whole,
  known: text.nullable(),
  shrunk,
});

const summarySchema: z.ZodType<CampaignSummary> = z.object({
  system: text,
  profile: text,
  mutant: text.nullable(),
  set: list.exactOptional(),
  unreachable: text.nullable(),
  beyondModel: z.boolean(),
  shrinkAttempts: whole,
  guided: z.boolean(),
  generations: whole.exactOptional(),
  corpusSize: whole.exactOptional(),
  firstSeed: whole,
  seeds: whole,
  passed: whole,
  failed: whole,
  knownFailures: whole,
  unknown: whole,
  violations: z.array(violation),
  signatures: z.array(signature),
  undecided: z.array(
    z.object({
      seed: whole,
      reason: text,
      broken: z.boolean(),
      case: text.nullable().exactOptional(),
      replay: text.exactOptional(),
    }),
  ),
  events: whole,
  virtualSeconds: amount,
  wallSeconds: amount,
  wallSecondsShrinking: amount,
  eventsPerSecond: amount,
  digest: text,
  sometimes: z.record(text, whole),
  coverage: coverageSchema.extend({ goalsNeverReached: list }).nullable(),
  interrupted: z.boolean(),
  error: text.exactOptional(),
});

const distributionSchema = z.object({
  count: whole.min(1),
  min: whole,
  max: whole,
  /** Rounded to a whole number. */
  mean: whole,
  /** The median and the 90th and 99th percentile, to the accuracy of the steps. */
  median: whole,
  p90: whole,
  p99: whole,
  /**
   * The number of values that are at least `from` and less than `to`. In ascending order, without empty bars.
   */
  bars: z.array(z.object({ from: whole, to: whole, count: whole })),
});

const figures = z.object({
  /** The number of runs that were measured. */
  runs: whole,
  /**
   * The type of each fault as in a plan, such as `crash` or `partition`, or another incident such as
   * `lost message`. `times` is the total number of its occurrences, and `runs` the number of runs in which it
   * occurred at least once. Sorted by name.
   */
  faults: z.array(z.object({ fault: text, times: whole, runs: whole })),
  distributions: z.array(z.object({ name: text, unit: z.enum(['us', 'times']), ...distributionSchema.shape })),
  /** The seed that first reached each goal, sorted by seed. Goals that no run reached are omitted. */
  goalsFirst: z.array(z.object({ goal: text, seed: whole })),
  /**
   * How many situations of the cluster were found after each number of runs. Empty if the system does not
   * distinguish situations.
   */
  situations: z.array(z.tuple([whole, whole])),
});

const recordSchema = z.object({
  document: z.literal(DOCUMENT),
  formatVersion: z.literal(RECORD_VERSION),
  /** `wallNodeVersion` is the version of Node.js. */
  programVersion: text,
  wallNodeVersion: text,
  wallWorkers: whole,
  /** The options of the campaign. Null means that an option was not given. */
  settings: z.object({
    seeds: whole.nullable(),
    seconds: amount.nullable(),
    from: whole,
    nodes: whole.nullable(),
    stopAt: text,
    stopOnFirst: z.boolean(),
    known: text.nullable(),
  }),
  /** The command that repeats the whole campaign, even if the campaign was resumed or extended. */
  repeat: text,
  /** Suggested next commands, each with its purpose. */
  next: z.array(z.tuple([text, text])),
  summary: summarySchema,
  figures,
});
