/** The options of `explain`. */
import type { Options } from 'yargs';
import { givenJson } from '../../io/case-json.ts';
import { defineCommand } from '../command.ts';
import { caseArgument, commonOptions, outputOf, runOptions, systemOption, wholeNumber } from '../options/options.ts';

const options = {
  ...runOptions('Explain the violation that a campaign finds with this seed'),
  checker: {
    type: 'string',
    requiresArg: true,
    defaultDescription: 'the first of class outcome or client',
    describe: 'Explain the violation of this checker',
  },
  steps: {
    requiresArg: true,
    coerce: wholeNumber('--steps', 1, 10_000),
    defaultDescription: 'up to 40',
    describe: 'Print at most this many steps, the last ones before the violation',
  },
  ...systemOption,
  ...commonOptions,
} as const satisfies Record<string, Options>;

export const explainCommand = defineCommand({
  positionals: caseArgument,
  options,
  run: async (args) => {
    const json = givenJson(args);
    return (await import('../runs/explain.ts')).explain({ ...args, json }, outputOf(args));
  },
});
