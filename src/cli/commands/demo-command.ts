/** The options of `demo`. */
import type { Options } from 'yargs';
import { DEFAULT_OUT } from '../../campaign/engine/request.ts';
import { defineCommand } from '../command.ts';
import { commonOptions } from '../options/options.ts';
import { Output } from '../terminal/output.ts';

const options = {
  'out': {
    type: 'string',
    requiresArg: true,
    default: DEFAULT_OUT,
    describe: 'The folder for the failing case and its page',
  },
  'no-open': {
    type: 'boolean',
    default: false,
    describe: 'Print the path of the page, and do not open it in the browser',
  },
  'no-color': commonOptions['no-color'],
} as const satisfies Record<string, Options>;

export const demoCommand = defineCommand({
  positionals: {},
  options,
  run: async (args) => {
    const { demo } = await import('../runs/demo.ts');
    return demo(args.out, !args['no-open'], new Output({ ...args, json: false, quiet: false }));
  },
});
