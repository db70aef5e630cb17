/**
 * The file `campaign.json` in the folder of a finished campaign. It contains the result and everything that
 * the page shows. Other versions of the program may have written the file, so its content is checked.
 */
import { z } from 'zod';
import { parseDocument } from '../../run/cases/problems.ts';
import type { DocumentOf } from '../../system-interface/parse.ts';
import type { Problem } from '../../system-interface/system.ts';
import { coverageSchema } from './fold-schema.ts';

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

/** The shrunk case of the first failing run with a signature. */
const shrunk = z
  .object({
    file: text,
    faults: whole,
    operations: whole,
    decisions: whole,
    nodes: whole,
    events: whole,
    /**
     * Whether the case contains all its decisions explicitly. If not, some are still drawn from the seed and
     * not counted.
     */
    writtenOut: z.boolean(),
    /** Whether nothing more can be removed. False if the attempts were used up before. */
    complete: z.boolean(),
  })
  .nullable();

const violation = z.object({
  /**
   * The seed. In a guided campaign it is the number of the run, which cannot be replayed from a seed, only
   * from its case.
   */
  seed: whole,
  checker: text,
  class: checkerClass,
  signature: text,
  message: text,
  /** Details for the message, one line each. */
  evidence: list,
  /** What clients observed in the same run, or null if they observed no violation. */
  seenByClients: z.object({ checker: text, message: text, evidence: list }).nullable(),
  source: text,
  event: whole,
  case: text.nullable(),
  replay: text,
  /** The file of the shrunk case. Only the first violation with a signature has one. */
  shrunk: text.nullable(),
  /** The first seed with the same signature, or null if this is the first. */
  /** The page with the recording of the run. Only if the run can't be repeated. */
  page: z.string().optional(),
  sameAs: whole.nullable(),
});

const signature = z.object({
  signature: text,
  checker: text,
  class: checkerClass,
  count: whole,
  firstSeed: whole,
  /** The file of a known case with this signature, or null if the signature is new. */
  known: text.nullable(),
  shrunk,
});

/** The result of a campaign. `campaign --json` prints it, and the readable summary is derived from it. */
export const summarySchema = z.object({
  system: text,
  profile: text,
  mutant: text.nullable(),
  /**
   * Values that were the same in every run (`--set`), such as `preVote=true`. Absent if all values were
   * drawn.
   */
  set: list.exactOptional(),
  /** Why no run of this profile can show the mutant. Null if some run can, or if there is no mutant. */
  unreachable: text.nullable(),
  /** Whether the profile has faults that the system does not promise to tolerate. */
  beyondModel: z.boolean(),
  /** The maximum number of attempts to shrink each new signature. 0 disables shrinking. */
  shrinkAttempts: whole,
  /** Guided campaigns also have their number of generations, and of plans that are kept for mutation. */
  guided: z.boolean(),
  generations: whole.exactOptional(),
  corpusSize: whole.exactOptional(),
  /**
   * The first of the consecutive seeds, and their number. `failed` includes seeds whose violations are not
   * listed, and `knownFailures` is the number of failed seeds with only known violations.
   */
  firstSeed: whole,
  seeds: whole,
  passed: whole,
  failed: whole,
  knownFailures: whole,
  unknown: whole,
  /** The first few violations of each new signature. */
  violations: z.array(violation),
  signatures: z.array(signature),
  /** The first hundred runs without a verdict. Guided campaigns also save their cases. */
  undecided: z.array(
    z.object({
      seed: whole,
      reason: text,
      broken: z.boolean(),
      case: text.nullable().exactOptional(),
      replay: text.exactOptional(),
    }),
  ),
  /** `wallSeconds` does not include the time for shrinking. */
  events: whole,
  virtualSeconds: amount,
  wallSeconds: amount,
  wallSecondsShrinking: amount,
  eventsPerSecond: amount,
  digest: text,
  sometimes: z.record(text, whole),
  /** Null if the system does not distinguish situations. */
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
