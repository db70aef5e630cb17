/**
 * The options that several commands share, and the functions that parse their values. An invalid value leads
 * to an error that says which values are valid.
 */
import { availableParallelism } from 'node:os';
import type { InferredOptionTypes, Options, PositionalOptions } from 'yargs';
import { MOST_JOBS, MOST_NODES } from '../../campaign/engine/request.ts';
import { usageError } from '../../io/exit.ts';
import { STOP_AT, unknownName } from '../../loading/run-options.ts';
import { type CommonArguments, Output } from '../terminal/output.ts';
import type { ReporterName } from '../terminal/reporters.ts';

export const commonOptions = {
  'json': { type: 'boolean', default: false, describe: 'Print the result as one JSON document on standard output' },
  'quiet': { type: 'boolean', default: false, describe: 'Print no progress and no notes' },
  'no-color': { type: 'boolean', default: false, describe: 'Print no colours (as with NO_COLOR in the environment)' },
} as const satisfies Record<string, Options>;

export const systemOption = {
  system: {
    type: 'string',
    requiresArg: true,
    describe:
      'System under test, which is executed: ' +
      'a name, a module (FILE.js or FILE.ts), a library (FILE.so or FILE.wasm), or "pipe:COMMAND"',
  },
} as const satisfies Record<string, Options>;

export const jobsOption = {
  jobs: {
    requiresArg: true,
    coerce: wholeNumber('--jobs', 1, MOST_JOBS),
    defaultDescription: 'one per core',
    describe: 'Number of worker threads; it does not change the result',
  },
} as const satisfies Record<string, Options>;

/** The options that decide which run a seed stands for. */
export const seedOptions = {
  break: { type: 'string', requiresArg: true, describe: 'Use this mutant: the system with one rule broken on purpose' },
  profile: {
    type: 'string',
    requiresArg: true,
    describe: 'Profile that plans are drawn from (docs/reference/profiles.md)',
  },
  nodes: {
    requiresArg: true,
    coerce: wholeNumber('--nodes', 1, MOST_NODES),
    describe: 'Number of nodes that the cluster starts with',
  },
  set: {
    requiresArg: true,
    coerce: eachOf(textOf),
    describe: 'Fix a setting: preVote=true, network.lossPpm=0, or FILE.json (docs/reference/settings.md)',
  },
} as const satisfies Record<string, Options>;

/** The argument of the commands that work with one case. */
export const caseArgument = { case: { type: 'string', describe: 'A case file' } } as const satisfies Record<
  string,
  PositionalOptions
>;

/** The options with which these commands take the run of a seed instead. `seed` describes the option `--seed`. */
export function runOptions(seed: string) {
  return {
    seed: { requiresArg: true, coerce: wholeNumber('--seed', 0, 2 ** 53 - 1), describe: seed },
    ...seedOptions,
    break: {
      type: 'string',
      requiresArg: true,
      describe: 'Break one rule: run with this mutant, or without any (none)',
    },
  } as const satisfies Record<string, Options>;
}

export const stopAtOption = {
  'stop-at': {
    requiresArg: true,
    coerce: oneOf('--stop-at', 'class', STOP_AT),
    describe:
      'Stop each run at the first violation of this class or a more severe one: ' +
      'rule, outcome or client. end: run to the end',
  },
} as const satisfies Record<string, Options>;

export function outputOf(args: CommonArguments): Output {
  return new Output(args);
}

/** Options for output that other programs read. Only commands that check something have them. */
export const reporterOptions = {
  'reporter': {
    requiresArg: true,
    coerce: eachOf(oneOf<ReporterName>('--reporter', 'reporter', ['junit', 'json', 'github'])),
    describe: 'Output format for other programs: junit, github (annotations) or json',
  },
  'reporter-file': {
    requiresArg: true,
    coerce: eachOf(textOrNone),
    describe:
      "Write the reporter's output to this file (-: standard output); with several reporters, one file for each",
  },
} as const satisfies Record<string, Options>;

type ReporterArguments = InferredOptionTypes<typeof reporterOptions>;

/** Returns the output for a command with reporters. Loads the reporters only if the user requested some. */
export async function reportingOutputOf(args: CommonArguments & ReporterArguments): Promise<Output> {
  const { 'reporter': names = [], 'reporter-file': files = [], json } = args;
  if (names.length === 0 && files.length === 0) return outputOf(args);
  if (names.length === 0) throw usageError('--reporter-file needs --reporter: junit, json or github');
  const { reportersOf } = await import('../terminal/reporters.ts');
  return new Output(args, reportersOf(names, files, json));
}

/** Converts a parser for one value to a parser for an option that can be given several times. */
function eachOf<Value>(read: (given: unknown) => Value | undefined): (given: unknown) => readonly Value[] {
  return (given) =>
    (given === undefined ? [] : Array.isArray(given) ? given : [given]).flatMap((each: unknown) => read(each) ?? []);
}

function textOrNone(given: unknown): string | undefined {
  if (textOf(given) === '') throw usageError('--reporter-file needs a file name');
  return textOf(given);
}

export function jobsOf(args: { readonly jobs?: number | undefined }): number {
  return args.jobs ?? availableParallelism();
}

/** Parses the value of an option that can be absent. */
export type Parser<Value> = (given: unknown) => Value | undefined;

/** Returns a parser for an option. `read` receives the value as text. */
export function optional<Value>(read: (text: string) => Value): Parser<Value> {
  return (given) => (given === undefined ? undefined : read(textOf(given)));
}

/** Returns a parser for a whole number. It accepts `1e6` and `20_000`. */
export function wholeNumber(option: string, min: number, max: number): Parser<number> {
  return optional((text) => {
    const digits = text.replaceAll('_', '');
    const value = /^[+-]?\d+(\.\d+)?(e\+?\d+)?$/i.test(digits) ? Number(digits) : Number.NaN;
    if (Number.isSafeInteger(value) && value >= min && value <= max) return value;
    const range = max === Number.MAX_SAFE_INTEGER ? `from ${min}` : `from ${min} to ${max}`;
    throw usageError(`${option} must be a whole number ${range}; found ${JSON.stringify(text)}`);
  });
}

const UNIT_SECONDS: ReadonlyMap<string, number> = new Map([
  ['ms', 0.001],
  ['', 1],
  ['s', 1],
  ['m', 60],
  ['h', 3600],
  ['d', 86_400],
]);

/**
 * Returns a parser for a duration such as `500ms`, `60s`, `2m` or `1.5h`, with the result in seconds. Numbers
 * without a unit are seconds. `mostDays` is the maximum.
 */
export function duration(option: string, mostDays = 30): Parser<number> {
  return optional((text) => {
    const parts = /^(\d+(?:\.\d+)?)(ms|s|m|h|d|)$/.exec(text.trim());
    const seconds = Number(parts?.[1]) * (UNIT_SECONDS.get(parts?.[2] ?? '') ?? Number.NaN);
    if (seconds > 0 && seconds <= mostDays * 86_400) return seconds;
    throw usageError(
      `${option} must be a time such as 500ms, 60s, 2m or 1h, up to ${mostDays}d; found ${JSON.stringify(text)}`,
    );
  });
}

/** Returns a parser for one of several names. */
export function oneOf<Name extends string>(option: string, what: string, names: readonly Name[]): Parser<Name> {
  return optional((text) => {
    const known = names.find((name) => name === text);
    if (known === undefined) throw unknownName(option, text, what, names);
    return known;
  });
}

/** Returns the text of an option's value. yargs may have converted it to another type. */
export function textOf(given: unknown): string {
  return typeof given === 'string' ? given : JSON.stringify(given);
}
