/** The options of `check-adapter`. */
import type { Options } from 'yargs';
import { defineCommand } from '../command.ts';
import { commonOptions, outputOf, systemOption } from '../options/options.ts';

const options = { ...systemOption, ...commonOptions } as const satisfies Record<string, Options>;

export const checkAdapterCommand = defineCommand({
  positionals: {},
  options,
  run: async (args) => (await import('../libraries/check-adapter.ts')).checkAdapter(args.system, outputOf(args)),
});
