/** The options of `experiment`. */
import type { Options } from 'yargs';
import { defineCommand } from '../command.ts';
import { decimal, decimals, timeouts } from '../experiments/experiment-request.ts';
import { commonOptions, duration, jobsOf, jobsOption, outputOf, wholeNumber } from '../options/options.ts';
import { commandLine } from '../terminal/invocation.ts';

const LONGEST_MS = 60_000;

const TIMING = 'Options of experiment timing:';

const options = {
  seeds: {
    requiresArg: true,
    coerce: wholeNumber('--seeds', 1, 1_000_000),
    defaultDescription: 'election-timeouts 1000, timing 300, reads 200',
    describe: 'The number of trials; more trials give more exact figures',
  },
  from: {
    requiresArg: true,
    coerce: wholeNumber('--from', 0, 2 ** 52),
    defaultDescription: '0',
    describe: 'The first seed; other seeds give another random sample',
  },
  heartbeat: {
    requiresArg: true,
    coerce: decimal('--heartbeat', 0.1, LONGEST_MS, 'milliseconds'),
    defaultDescription: 'half of the shortest election timeout',
    describe: 'Heartbeat interval in ms',
    group: TIMING,
  },
  election: {
    requiresArg: true,
    coerce: timeouts('--election', LONGEST_MS),
    defaultDescription: '150-300',
    describe: 'Shortest and longest election timeout, MIN-MAX in ms',
    group: TIMING,
  },
  rtt: {
    requiresArg: true,
    coerce: decimals('--rtt', 0.01, 10_000),
    defaultDescription: '1,10,50',
    describe: 'Round-trip time between nodes in ms; up to 8 values, each with its own table',
    group: TIMING,
  },
  mtbf: {
    requiresArg: true,
    coerce: duration('--mtbf', 3650),
    defaultDescription: '30d',
    describe: 'Time between failures, such as 30d',
    group: TIMING,
  },
  nodes: {
    requiresArg: true,
    coerce: wholeNumber('--nodes', 3, 15),
    defaultDescription: '5',
    describe: 'Number of nodes',
    group: TIMING,
  },
  disk: {
    requiresArg: true,
    coerce: decimal('--disk', 0.01, 10_000, 'milliseconds'),
    defaultDescription: '2',
    describe: 'Median duration of a disk sync in ms',
    group: TIMING,
  },
  loss: {
    requiresArg: true,
    coerce: decimal('--loss', 0, 90, 'percent'),
    defaultDescription: '0',
    describe: 'Lost messages in percent',
    group: TIMING,
  },
  csv: { type: 'string', requiresArg: true, describe: 'Write all figures to this CSV file' },
  out: {
    type: 'string',
    requiresArg: true,
    describe: 'Write an HTML page, its plots as SVG, and all figures as CSV and JSON to this folder',
  },
  force: { type: 'boolean', default: false, describe: 'Overwrite existing files' },
  ...jobsOption,
  ...commonOptions,
} as const satisfies Record<string, Options>;

export const experimentCommand = defineCommand({
  positionals: {
    name: {
      type: 'string',
      describe: 'election-timeouts, timing or reads; without a name, the experiments are listed',
    },
  },
  options,
  help: (parser) =>
    parser
      .example(
        commandLine('experiment', 'election-timeouts', '--out', 'reports/figure-16'),
        'Reproduce Figure 16 of the Raft paper, as a page with plots',
      )
      .example(
        commandLine('experiment', 'timing', '--heartbeat', 100, '--election', '300-700', '--rtt', '1,40'),
        'Are these timeouts sensible in a local and in a wide-area network?',
      )
      .example(commandLine('experiment', 'reads', '--json'), 'Compare five ways to read, with the result as JSON'),
  run: async (args) => {
    const { experiment } = await import('../experiments/experiment.ts');
    const { heartbeat, election, rtt, mtbf, nodes, disk, loss } = args;
    const timing = { heartbeat, election, rtt, mtbf, nodes, disk, loss };
    return experiment({ ...args, from: args.from ?? 0, jobs: jobsOf(args), timing }, outputOf(args));
  },
});
