/** The options of `worker`. */
import type { Options } from 'yargs';
import { defineCommand } from '../command.ts';
import { commonOptions, duration, jobsOf, jobsOption, outputOf } from '../options/options.ts';

const options = {
  queue: {
    type: 'string',
    requiresArg: true,
    demandOption: true,
    describe:
      'Address of the Redis server that the campaigns use, ' +
      'such as redis://host:6379 or rediss://user:password@host:6380',
  },
  idle: {
    requiresArg: true,
    coerce: duration('--idle'),
    defaultDescription: 'never',
    describe: 'Stop after this time without work, such as 10m',
  },
  ...jobsOption,
  ...commonOptions,
} as const satisfies Record<string, Options>;

export const workerCommand = defineCommand({
  positionals: {},
  options,
  run: async (args) => {
    const { work } = await import('../campaign/worker.ts');
    return work({ url: args.queue, jobs: jobsOf(args), idleSeconds: args.idle }, outputOf(args));
  },
});
