/** Statistics about the seeds and events that it takes to find a mutant, as `mutants.json` contains them. */
import { z } from 'zod';
import type { DocumentOf } from '../../system-interface/parse.ts';

const whole = z.int().min(0);
const text = z.string();

/** Statistics over all trials. A trial without a violation counts as higher than all others. */
const spreadSchema = z.object({
  /**
   * For an even number of trials, the lower of the two middle values. Null if the median trial found nothing.
   */
  median: whole.nullable(),
  /**
   * The confidence interval of the median. Null if an end is higher than all known values. `confidence` is
   * between 0 and 1.
   */
  low: whole.nullable(),
  high: whole.nullable(),
  confidence: z.number(),
  /** Null if a trial found nothing. */
  max: whole.nullable(),
  /** The number of trials, and how many of them found the mutant. `values` are theirs, in ascending order. */
  trials: whole,
  kills: whole,
  values: z.array(whole),
});

const classFiguresSchema = z.object({
  seedsToKill: spreadSchema,
  eventsToKill: spreadSchema,
  /** The checker that was most often the first of its class. Null if none reported anything. */
  by: text.nullable(),
  /**
   * All checkers that were the first of their class in some trial, with the number of trials. The most
   * frequent comes first.
   */
  first: z.array(z.tuple([text, whole])),
});

export const mutantFiguresSchema = z.object({
  /**
   * Whether every trial found the mutant: reported a violation of the class that it looked for, usually
   * `outcome`.
   */
  killed: z.boolean(),
  /** The checker that was most often the first to report it. */
  by: text.nullable(),
  rule: classFiguresSchema,
  outcome: classFiguresSchema,
  client: classFiguresSchema,
});

export type Spread = DocumentOf<typeof spreadSchema>;
export type ClassFigures = DocumentOf<typeof classFiguresSchema>;
export type MutantFigures = DocumentOf<typeof mutantFiguresSchema>;
