/** The options of `check-history`. */
import type { Options } from 'yargs';
import { printable } from '../../base/printable.ts';
import { FORMAT_NAMES } from '../../history/formats/format-names.ts';
import { DEFAULT_BOUNDS } from '../../history/judge/judge.ts';
import type { Value } from '../../history/judge/models.ts';
import type { Initial } from '../../history/verdicts/judged-history.ts';
import { HISTORY_LEVELS, HISTORY_MODELS, type HistoryModelName } from '../../history/verdicts/model-names.ts';
import { usageError } from '../../io/exit.ts';
import { isScript } from '../../io/input-files.ts';
import { defineCommand } from '../command.ts';
import { commonOptions, oneOf, optional, outputOf, wholeNumber } from '../options/options.ts';

const MEGABYTE = 1024 * 1024;

const options = {
  'format': {
    requiresArg: true,
    coerce: oneOf('--format', 'format', FORMAT_NAMES),
    defaultDescription: 'detected from the file',
    describe: `Format of the files: ${FORMAT_NAMES.join(', ')}`,
  },
  'model': {
    requiresArg: true,
    coerce: optional(modelOf),
    defaultDescription: 'detected from the operations',
    describe:
      `What the clients used: ${HISTORY_MODELS.join(', ')}; ` +
      'or the path of a JavaScript or TypeScript file with a model of your own',
  },
  'initial': {
    type: 'string',
    requiresArg: true,
    coerce: optional(initialOf),
    defaultDescription: 'null',
    describe:
      'Initial value of the register, or of each key, as JSON. ' +
      'An object has a value for each key. "any" accepts any first value',
  },
  'level': {
    requiresArg: true,
    coerce: oneOf('--level', 'level', HISTORY_LEVELS),
    defaultDescription: 'linearizable, or strict-serializable for transactions',
    describe: `Consistency level to check: ${HISTORY_LEVELS.join(', ')}`,
  },
  'total': {
    requiresArg: true,
    coerce: wholeNumber('--total', 0, Number.MAX_SAFE_INTEGER),
    defaultDescription: 'that of the first read',
    describe: 'With --model bank: what all accounts hold together',
  },
  'allow-negative-balances': { type: 'boolean', describe: 'With --model bank: accounts may be overdrawn' },
  'max-steps': {
    requiresArg: true,
    coerce: wholeNumber('--max-steps', 1, Number.MAX_SAFE_INTEGER),
    defaultDescription: String(DEFAULT_BOUNDS.steps),
    describe: 'Most search steps for a file; beyond that, the verdict is unknown',
  },
  'max-memory': {
    requiresArg: true,
    coerce: wholeNumber('--max-memory', 1, 1_000_000),
    defaultDescription: String(DEFAULT_BOUNDS.bytes / MEGABYTE),
    describe: 'Most memory for the search, in MB; beyond that, the verdict is unknown',
  },
  ...commonOptions,
} as const satisfies Record<string, Options>;

export const checkHistoryCommand = defineCommand({
  positionals: { file: { type: 'string', array: true, describe: 'Files with recorded client histories' } },
  options,
  run: async (args) => {
    const files = args.file ?? [];
    if (files.length === 0) throw usageError('check-history needs at least one file with a recorded history');
    const { checkHistory } = await import('../histories/check-history.ts');
    const { 'max-steps': steps = DEFAULT_BOUNDS.steps, 'max-memory': megabytes } = args;
    return checkHistory(
      {
        files,
        format: args.format,
        model: args.model,
        initial: args.initial ?? { type: 'value', value: null },
        level: args.level,
        total: args.total,
        allowsNegativeBalances: args['allow-negative-balances'] === true,
        bounds: { steps, bytes: megabytes === undefined ? DEFAULT_BOUNDS.bytes : megabytes * MEGABYTE },
      },
      outputOf(args),
    );
  },
});

/** Returns a path if the text looks like one, otherwise the name of a model. */
function modelOf(text: string): HistoryModelName | { readonly file: string } | undefined {
  return isScript(text) ? { file: text } : oneOf('--model', 'model', HISTORY_MODELS)(text);
}

/** Reads an initial value as JSON: a single value, or an object with a value for each key. */
function initialOf(text: string): Initial {
  if (text === 'any') return { type: 'any' };
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    value = undefined;
  }
  if (isScalar(value)) return { type: 'value', value };
  const entries = typeof value === 'object' && !Array.isArray(value) ? Object.entries(value) : [];
  if (entries.length > 0 && entries.every((entry): entry is [string, Value] => isScalar(entry[1]))) {
    return { type: 'keys', values: new Map(entries) };
  }
  throw usageError(
    `--initial must be a JSON string, number, true, false or null, such as 0 or '""', ` +
      `an object of them such as '{"x":0}', or any; found ${printable(text)}`,
  );
}

function isScalar(value: unknown): value is Value {
  return value === null || typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean';
}
