/** The options of `shrink`. */
import type { Options } from 'yargs';
import { MOST_ATTEMPTS } from '../../campaign/engine/request.ts';
import { givenJson } from '../../io/case-json.ts';
import { defineCommand } from '../command.ts';
import {
  caseArgument,
  commonOptions,
  duration,
  jobsOf,
  jobsOption,
  outputOf,
  runOptions,
  systemOption,
  wholeNumber,
} from '../options/options.ts';
import { DEFAULT_ATTEMPTS } from '../runs/shrink-request.ts';

const options = {
  ...runOptions('Shrink the run of a campaign with this seed'),
  checker: {
    type: 'string',
    requiresArg: true,
    defaultDescription: 'the first of class outcome or client',
    describe: 'Keep the violation of this checker',
  },
  out: {
    alias: 'o',
    type: 'string',
    requiresArg: true,
    defaultDescription: 'next to the case',
    describe: 'Write the shrunk case to this file',
  },
  scenario: {
    type: 'string',
    requiresArg: true,
    describe: 'Also write a scenario with the same events to this file (FILE.ts)',
  },
  attempts: {
    requiresArg: true,
    coerce: wholeNumber('--attempts', 1, MOST_ATTEMPTS),
    defaultDescription: String(DEFAULT_ATTEMPTS),
    describe: 'Try at most about this many cases',
  },
  time: {
    requiresArg: true,
    coerce: duration('--time'),
    describe: 'Stop after this time and keep the smallest case found: 500ms, 60s, 2m',
  },
  ...jobsOption,
  force: { type: 'boolean', default: false, describe: 'Overwrite existing files' },
  ...systemOption,
  ...commonOptions,
} as const satisfies Record<string, Options>;

export const shrinkCommand = defineCommand({
  positionals: caseArgument,
  options,
  run: async (args) => {
    const json = givenJson(args);
    const { shrink } = await import('../runs/shrink.ts');
    return shrink(
      { ...args, json, attempts: args.attempts ?? DEFAULT_ATTEMPTS, seconds: args.time, jobs: jobsOf(args) },
      outputOf(args),
    );
  },
});
