/** The options of `list`, `show`, `compare` and `merge`. */
import { DEFAULT_OUT } from '../../campaign/engine/request.ts';
import { defineCommand } from '../command.ts';
import { commonOptions, outputOf, reporterOptions, reportingOutputOf } from '../options/options.ts';

/** The option for the folder of a store. `describe` says what the folder is for. */
function storeOption(describe: string) {
  return { type: 'string', requiresArg: true, defaultDescription: DEFAULT_OUT, describe } as const;
}

const out = storeOption('The folder that contains the campaigns (--out of the campaign command)');

/** The forms in which a user can name a campaign. */
const NAMES = 'its number, last, or another folder (DIR for its last campaign, DIR#ID)';

export const listCommand = defineCommand({
  positionals: {},
  options: { out, ...commonOptions },
  run: async (args) => (await import('../campaign/stored.ts')).list(args.out ?? DEFAULT_OUT, outputOf(args)),
});

export const showCommand = defineCommand({
  positionals: { campaign: { type: 'string', describe: `The campaign (default: last): ${NAMES}` } },
  options: { out, ...reporterOptions, ...commonOptions },
  run: async (args) => {
    const { show } = await import('../campaign/stored.ts');
    return show(args.campaign ?? 'last', args.out ?? DEFAULT_OUT, await reportingOutputOf(args));
  },
});

export const compareCommand = defineCommand({
  positionals: {
    before: { type: 'string', demandOption: true, describe: `The earlier campaign: ${NAMES}` },
    after: { type: 'string', demandOption: true, describe: 'The later campaign, in the same form' },
  },
  options: { out, ...commonOptions },
  run: async (args) => {
    const { compare } = await import('../campaign/stored.ts');
    return compare(args.before, args.after, args.out ?? DEFAULT_OUT, outputOf(args));
  },
});

export const mergeCommand = defineCommand({
  positionals: {
    parts: {
      type: 'string',
      array: true,
      demandOption: true,
      describe: 'The folders that contain the shards, or single campaigns (DIR#ID)',
    },
  },
  options: { out: storeOption('Store the merged campaign in this folder'), ...reporterOptions, ...commonOptions },
  run: async (args) => {
    const { merge } = await import('../campaign/stored.ts');
    return merge(args.parts, args.out ?? DEFAULT_OUT, await reportingOutputOf(args));
  },
});
