/** The options of `check-adapter`. */
import type { Options } from 'yargs';
import { defineCommand } from '../command.ts';
import { commonOptions, outputOf, systemOption, wholeNumber } from '../options/options.ts';

const options = {
  ...systemOption,
  seeds: {
    type: 'string',
    requiresArg: true,
    coerce: wholeNumber('--seeds', 1, 1_000_000),
    describe: 'Number of seeds for each check. Fewer are faster, but may miss a mistake',
    defaultDescription: '20',
  },
  ...commonOptions,
} as const satisfies Record<string, Options>;

export const checkAdapterCommand = defineCommand({
  positionals: {},
  options,
  run: async (args) =>
    (await import('../libraries/check-adapter.ts')).checkAdapter(args.system, args.seeds, outputOf(args)),
});
