/** Checks the options that a script passes to `runCampaign`. Scripts in JavaScript have no compiler to do this. */
import { inspect } from 'node:util';
import { z } from 'zod';
import { printable } from '../../base/printable.ts';
import { usageError } from '../../io/exit.ts';
import { STOP_AT } from '../../loading/run-options.ts';
import { suggestion } from '../../system-interface/nearest.ts';
import type { CampaignOptions, DefiningOptions } from './options.ts';
import { HIGHEST_FIRST_SEED, MOST_ATTEMPTS, MOST_JOBS, MOST_NODES } from './request.ts';

interface Rule {
  readonly schema: z.ZodType;
  /** Completes the sentence "NAME must be". */
  readonly expected: string;
}

const MOST_SECONDS = 30 * 86_400;

const text = (expected: string): Rule => ({ schema: z.string().min(1), expected });
const whole = (min: number, max?: number): Rule => ({
  schema: z
    .int()
    .min(min)
    .max(max ?? Number.MAX_SAFE_INTEGER),
  expected: `a whole number from ${min}${max === undefined ? '' : ` to ${max}`}`,
});
const yesOrNo: Rule = { schema: z.boolean(), expected: 'true or false' };
const callback: Rule = { schema: z.custom((value) => typeof value === 'function'), expected: 'a function' };

const DEFINING: { readonly [name in keyof DefiningOptions]-?: Rule } = {
  system: text('the name of a system or the path of its file'),
  seeds: whole(1),
  seconds: { schema: z.number().positive().max(MOST_SECONDS), expected: `a number above 0, up to ${MOST_SECONDS}` },
  from: whole(0, HIGHEST_FIRST_SEED),
  profile: text('the name of a profile'),
  nodes: whole(1, MOST_NODES),
  mutant: text('the id of a mutant'),
  set: {
    schema: z.union([z.array(z.string()), z.record(z.string(), z.json())]),
    expected: "an object of JSON values such as { preVote: true }, or a list such as ['preVote=true']",
  },
  guided: yesOrNo,
  stopAt: { schema: z.enum(STOP_AT), expected: `one of ${STOP_AT.join(', ')}` },
  stopOnFirst: yesOrNo,
  known: text('the path of a case or of a folder'),
  shrinkAttempts: whole(0, MOST_ATTEMPTS),
  shard: {
    schema: z.strictObject({ index: z.int().min(1), of: z.int() }).refine(({ index, of }) => index <= of),
    expected: 'the number of a shard and the number of shards, such as { index: 2, of: 5 }',
  },
};

const OPTIONS: { readonly [name in keyof CampaignOptions]-?: Rule } = {
  ...DEFINING,
  out: text('the path of a folder'),
  html: yesOrNo,
  force: yesOrNo,
  jobs: whole(1, MOST_JOBS),
  queue: text('the address of a Redis server'),
  resume: { schema: z.union([z.int().min(1), z.literal('last')]), expected: "the number of a campaign, or 'last'" },
  continue: yesOrNo,
  signal: { schema: z.instanceof(AbortSignal), expected: 'an AbortSignal' },
  onEvent: callback,
  onViolation: callback,
};
const RULES: ReadonlyMap<string, Rule> = new Map(Object.entries(OPTIONS));

/** The options whose flags have other names. */
const BY_FLAG: ReadonlyMap<string, string> = new Map([
  ['break', 'mutant'],
  ['time', 'seconds'],
]);

/**
 * Returns a plain copy of the options, including inherited ones. Throws if an option is unknown or has an invalid
 * value, or if options contradict each other.
 */
export function checkedOptions(options: CampaignOptions): CampaignOptions {
  const given = entriesOf(options);
  for (const [name, value] of given) checkOption(name, value);
  const defining = [...Object.keys(DEFINING), 'continue'].find((name) => (given.get(name) ?? false) !== false);
  if (given.has('resume') && defining !== undefined) {
    throw usageError(`runCampaign: resume uses the options that the campaign was started with; remove ${defining}`);
  }
  return Object.fromEntries(given);
}

function entriesOf(options: unknown): ReadonlyMap<string, unknown> {
  if (typeof options !== 'object' || options === null || Array.isArray(options)) {
    throw usageError(`runCampaign takes an object of options, such as { seeds: 100 }; found ${shownValue(options)}`);
  }
  const entries = [...Object.keys(options), ...RULES.keys()].map((name): [string, unknown] => [
    name,
    Reflect.get(options, name),
  ]);
  return new Map(entries.filter(([, value]) => value !== undefined));
}

function checkOption(name: string, value: unknown): void {
  const rule = RULES.get(name);
  if (rule === undefined) {
    const hint = suggestion(BY_FLAG.get(name) ?? name, [...RULES.keys()]);
    throw usageError(`runCampaign has no option ${printable(name)}; ${hint}`);
  }
  if (!rule.schema.safeParse(value).success) {
    throw usageError(`runCampaign: ${name} must be ${rule.expected}; found ${shownValue(value)}`);
  }
}

function shownValue(value: unknown): string {
  return inspect(value, { depth: 1, breakLength: Infinity, maxArrayLength: 5, maxStringLength: 100 });
}
