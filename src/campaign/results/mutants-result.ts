/** The result of `mutants`, as `--json` prints it and `mutants.json` contains it. */
import { z } from 'zod';
import type { CheckerClass } from '../../facts/checker.ts';
import { parseDocument } from '../../run/cases/problems.ts';
import type { DocumentOf } from '../../system-interface/parse.ts';
import type { Parsed } from '../../system-interface/system.ts';
import { mutantFiguresSchema } from '../mutants/kill-figures.ts';

export type MutantsResult = DocumentOf<typeof mutantsSchema>;
export type MutantResult = MutantsResult['mutants'][number];
export type ControlResult = MutantsResult['controls'][number];
export type CheckerResult = MutantsResult['checkers'][number];

export function parseMutantsResult(json: unknown): Parsed<MutantsResult> {
  return parseDocument(mutantsSchema, json);
}

/** For each checker, the mutants that it was the first to report. `all` contains the system's checkers. */
export function checkersOf(
  mutants: readonly MutantResult[],
  all: readonly { readonly name: string; readonly class: CheckerClass }[],
): readonly CheckerResult[] {
  // No checker observes a node that throws an exception, but it counts as a violation of class `outcome`.
  return [...all, { name: 'no-exception', class: 'outcome' as const }].map(({ name, class: checkerClass }) => ({
    checker: name,
    class: checkerClass,
    firstOf: mutants
      .flatMap((mutant) => {
        const trials = mutant[checkerClass].first.find(([checker]) => checker === name)?.[1];
        return trials === undefined ? [] : [{ id: mutant.id, trials }];
      })
      .sort((one, other) => other.trials - one.trials),
  }));
}

const whole = z.int().min(0);
const text = z.string();
const checkerClass = z.enum(['rule', 'outcome', 'client']);

const mutant = z.object({
  id: text,
  area: text,
  difficulty: z.enum(['easy', 'medium', 'hard', 'very hard']),
  explanation: text,
  source: text,
  /** The profile of the runs. */
  profile: text,
  /** Why no run of this profile can show the mutant. It was not searched for then. Otherwise null. */
  unreachable: text.nullable(),
  /** The maximum number of seeds in a trial. */
  seedsPerTrial: whole,
  /**
   * How often the change made a difference, in all trials together. Null if the system does not count this.
   */
  tookEffect: whole.nullable().default(null),
  /**
   * The median time that a trial took on one thread, in seconds. It depends on the machine. Null if it was not
   * measured.
   */
  seconds: z.number().min(0).nullable().default(null),
  /** A command that replays the first run in which the mutant was found. Null if there is none. */
  replay: text.nullable(),
  ...mutantFiguresSchema.shape,
});

const control = z.object({
  id: text,
  explanation: text,
  source: text,
  profile: text,
  expect: z.enum(['silent', 'caught']),
  /** Whether the control behaved as expected, and whether no checker reported a violation. */
  held: z.boolean(),
  silent: z.boolean(),
  seeds: whole,
  /**
   * For a control that must not be reported: the goal that counts the behaviour, and how often it was
   * reached. Otherwise the kind of fault, and null.
   */
  shownBy: text,
  shown: whole.nullable(),
  /** The first checker that reported a violation, and after how many seeds. */
  by: text.nullable(),
  seedsToSpeak: whole.nullable(),
});

const mutantsSchema = z.object({
  system: text,
  programVersion: text,
  /** The profile for all mutants, if one was given. Null means that each mutant has its own. */
  profile: text.nullable(),
  nodes: whole.nullable(),
  /** Each trial ended at the first violation of this class or a more severe one. */
  stopAt: checkerClass,
  /** The first seed of each mutant's first trial. */
  from: whole,
  mutants: z.array(mutant),
  controls: z.array(control),
  /** The mutants that each checker was the first of its class to report, with the number of trials. */
  checkers: z.array(
    z.object({ checker: text, class: checkerClass, firstOf: z.array(z.object({ id: text, trials: whole })) }),
  ),
  leftOut: z.array(z.object({ id: text, reason: text })),
  /** The number of seeds in all searches. */
  seeds: whole,
  events: whole,
  wallSeconds: z.number().min(0),
  interrupted: z.boolean(),
});
