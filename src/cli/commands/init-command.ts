/** The options of `init`. */
import type { Options } from 'yargs';
import { usageError } from '../../io/exit.ts';
import { defineCommand } from '../command.ts';
import { type InitRequest, LANGUAGES } from '../libraries/init.ts';
import { commonOptions, oneOf, outputOf } from '../options/options.ts';

const options = {
  lang: {
    requiresArg: true,
    coerce: oneOf('--lang', 'language', LANGUAGES),
    describe: 'Language of the library: js, go, rust or c',
  },
  library: {
    type: 'string',
    requiresArg: true,
    describe: 'Use this local checkout of the library instead of its current release',
  },
  ...commonOptions,
} as const satisfies Record<string, Options>;

export const initCommand = defineCommand({
  positionals: { dir: { type: 'string', demandOption: true, describe: 'The new folder' } },
  options,
  run: async ({ lang, ...args }) => {
    if (lang === undefined) throw usageError(`init needs --lang: ${LANGUAGES.join(', ')}`);
    const request: InitRequest = { folder: args.dir, lang, library: args.library };
    return (await import('../libraries/init.ts')).init(request, outputOf(args));
  },
});
