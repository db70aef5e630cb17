/** The stored state of a campaign fold: its content, and how it is parsed and checked. */
import { z } from 'zod';
import { parseDocument } from '../../run/cases/problems.ts';
import type { DocumentOf } from '../../system-interface/parse.ts';
import type { Parsed } from '../../system-interface/system.ts';

export type FoldState = DocumentOf<typeof foldSchema>;
export type DistributionState = DocumentOf<typeof distributionStateSchema>;

export function parseFoldState(json: unknown): Parsed<FoldState> {
  return parseDocument(foldSchema, json);
}

const whole = z.int().min(0);
const text = z.string();
const checkerClass = z.enum(['rule', 'outcome', 'client']);

/** The schema of `CoverageFigures`. */
export const coverageSchema = z.object({
  runs: whole,
  states: whole,
  newStatesByTenth: z.array(whole),
  seenOnce: whole,
  seenTwice: whole,
  estimate: z.object({ chanceOfNew: z.number().min(0), unseenAtLeast: whole }).nullable(),
  full: z.boolean(),
});

/** The schema of `Violation`. */
export const violationSchema = z.strictObject({
  checker: text,
  class: checkerClass,
  clause: text,
  signature: text,
  message: text,
  evidence: z.array(text).exactOptional(),
  involves: z.array(whole).exactOptional(),
  missed: z.array(z.strictObject({ sentAt: whole, to: whole })).exactOptional(),
  awaitedSince: whole.exactOptional(),
  source: text,
  node: whole.nullable(),
  event: whole,
  timeUs: whole,
});

/** The complete state of a distribution. `min` and `max` are 0 if it is empty. */
const distributionStateSchema = z.strictObject({
  count: whole,
  sum: whole,
  min: whole,
  max: whole,
  /** The number of values in each step. */
  steps: z.array(z.tuple([whole, whole])),
});

/** The complete state of a fold, except for the situations of its runs. */
const foldSchema = z.strictObject({
  firstSeed: whole,
  seeds: whole,
  passed: whole,
  failed: whole,
  knownFailures: whole,
  unknown: whole,
  broken: whole,
  ungrouped: whole,
  events: whole,
  virtualUs: whole,
  digest: z.string().regex(/^[0-9a-f]{32}$/),
  /**
   * All failing seeds that are reported with the same signature, in the order in which the signatures were
   * first found. `isSeen`: whether a kept seed of this group has a violation that clients could observe.
   */
  groups: z.array(
    z.strictObject({
      signature: text,
      checker: text,
      class: checkerClass,
      count: whole,
      firstSeed: whole,
      isSeen: z.boolean(),
    }),
  ),
  /** How often each goal was reached. */
  goals: z.array(z.tuple([text, whole])),
  /**
   * Failing seeds whose details are kept. `seen` is the violation that clients could observe, which may be
   * `violation` itself, or null if they observed none. `digest` is that of the run.
   */
  findings: z.array(
    z.strictObject({ seed: whole, violation: violationSchema, seen: violationSchema.nullable(), digest: text }),
  ),
  /** Seeds whose runs have no verdict. `broken`: whether the program failed. Otherwise, a limit was reached. */
  undecided: z.array(z.strictObject({ seed: whole, reason: text, broken: z.boolean() })),
  figures: z.strictObject({
    runs: whole,
    /** The name of each fault, the number of its occurrences, and the number of runs in which it occurred. */
    faults: z.array(z.tuple([text, whole, whole])),
    spread: z.array(z.tuple([text, z.enum(['us', 'times']), distributionStateSchema])),
    /** The seed that first reached each goal. */
    goalsFirst: z.array(z.tuple([text, whole])),
  }),
});
