/** The options of `bisect`. */
import type { Options } from 'yargs';
import { givenJson } from '../../io/case-json.ts';
import { defineCommand } from '../command.ts';
import {
  caseArgument,
  commonOptions,
  jobsOf,
  jobsOption,
  outputOf,
  runOptions,
  systemOption,
  wholeNumber,
} from '../options/options.ts';
import { MOST_POINTS, MOST_RUNS } from '../runs/bisect-request.ts';

const DEFAULT_RUNS = 100;
const DEFAULT_POINTS = 24;

const options = {
  ...runOptions('Analyze the run of a campaign with this seed'),
  checker: {
    type: 'string',
    requiresArg: true,
    defaultDescription: 'the first of class outcome or client',
    describe: 'Analyze the violation of this checker',
  },
  runs: {
    requiresArg: true,
    coerce: wholeNumber('--runs', 1, MOST_RUNS),
    defaultDescription: String(DEFAULT_RUNS),
    describe: 'For each point, continue the run this many times with other random decisions',
  },
  points: {
    requiresArg: true,
    coerce: wholeNumber('--points', 2, MOST_POINTS),
    defaultDescription: String(DEFAULT_POINTS),
    describe:
      'Test at most this many points of the run; most of them lie where the probability of the violation changes',
  },
  ...jobsOption,
  svg: { type: 'string', requiresArg: true, describe: 'Also write the plot to this SVG file' },
  force: { type: 'boolean', default: false, describe: 'Overwrite an existing SVG file' },
  ...systemOption,
  ...commonOptions,
} as const satisfies Record<string, Options>;

export const bisectCommand = defineCommand({
  positionals: caseArgument,
  options,
  run: async (args) => {
    const json = givenJson(args);
    const { bisect } = await import('../runs/bisect.ts');
    const { runs = DEFAULT_RUNS, points = DEFAULT_POINTS } = args;
    return bisect({ ...args, json, runs, points, jobs: jobsOf(args) }, outputOf(args));
  },
});
