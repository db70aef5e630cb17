/** `mutants`: breaks one rule at a time and counts the seeds until a checker finds it. */
import type { Options } from 'yargs';
import { CLASSES } from '../../facts/severity.ts';
import { defineCommand } from '../command.ts';
import {
  commonOptions,
  jobsOf,
  jobsOption,
  oneOf,
  reporterOptions,
  reportingOutputOf,
  seedOptions,
  systemOption,
  wholeNumber,
} from '../options/options.ts';

const { nodes } = seedOptions;

const options = {
  'trials': {
    requiresArg: true,
    coerce: wholeNumber('--trials', 1, 1000),
    defaultDescription: '10; 3 for hard mutants',
    describe: 'Independent searches for each mutant',
  },
  'seeds': {
    requiresArg: true,
    coerce: wholeNumber('--seeds', 1, 10_000_000),
    defaultDescription: 'depends on the difficulty',
    describe: 'Maximum number of seeds per trial',
  },
  'controls': {
    requiresArg: true,
    coerce: wholeNumber('--controls', 0, 10_000_000),
    defaultDescription: '2000',
    describe: 'Maximum number of seeds per control; 0 skips the controls',
  },
  'from': {
    requiresArg: true,
    coerce: wholeNumber('--from', 0, 2 ** 52),
    defaultDescription: '0',
    describe: 'First seed of the first trial',
  },
  'stop-at': {
    requiresArg: true,
    coerce: oneOf('--stop-at', 'class', CLASSES),
    defaultDescription: 'outcome',
    describe: 'End each trial at the first violation of this class or a more severe one: rule, outcome, client',
  },
  'profile': {
    type: 'string',
    requiresArg: true,
    defaultDescription: "each mutant's own",
    describe: 'Profile from which the plans are drawn',
  },
  nodes,
  'out': {
    type: 'string',
    requiresArg: true,
    default: 'reports',
    describe: 'Folder for the results (mutants.md and mutants.json) and the data that --resume needs',
  },
  'resume': { type: 'boolean', default: false, describe: 'Continue an interrupted search' },
  ...systemOption,
  ...jobsOption,
  ...reporterOptions,
  ...commonOptions,
} as const satisfies Record<string, Options>;

export const mutantsCommand = defineCommand({
  positionals: { id: { type: 'string', array: true, describe: 'Mutants and controls to run (default: all)' } },
  options,
  run: async (args) => {
    const { mutants } = await import('../mutants/mutants.ts');
    return mutants(
      {
        ...args,
        ids: args.id ?? [],
        controlSeeds: args.controls ?? 2000,
        from: args.from ?? 0,
        stopAt: args.stopAt ?? 'outcome',
        jobs: jobsOf(args),
      },
      await reportingOutputOf(args),
    );
  },
});
