/** The options of `report`. */
import type { Options } from 'yargs';
import { defineCommand } from '../command.ts';
import { commonOptions, outputOf, systemOption } from '../options/options.ts';

const options = {
  force: { type: 'boolean', default: false, describe: 'Overwrite existing pages' },
  ...systemOption,
  ...commonOptions,
} as const satisfies Record<string, Options>;

export const reportCommand = defineCommand({
  positionals: {
    folder: { type: 'string', demandOption: true, describe: 'A folder with a campaign, a table of mutants, or cases' },
  },
  options,
  run: async (args) => (await import('../campaign/report.ts')).report(args, outputOf(args)),
});
