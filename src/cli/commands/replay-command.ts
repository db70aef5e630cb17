/** The options of `replay`. */
import type { Options } from 'yargs';
import { givenJson } from '../../io/case-json.ts';
import { defineCommand } from '../command.ts';
import {
  commonOptions,
  reporterOptions,
  reportingOutputOf,
  runOptions,
  stopAtOption,
  systemOption,
  wholeNumber,
} from '../options/options.ts';

const options = {
  ...runOptions('Run the same as a campaign with this seed'),
  ...stopAtOption,
  verify: { type: 'boolean', default: false, describe: 'Run twice and report the first event that differs' },
  trace: { type: 'boolean', default: false, describe: 'Print a timeline: time, node, event and cause' },
  at: {
    requiresArg: true,
    coerce: wholeNumber('--at', 0, 1_000_000_000),
    describe: 'Print the state of the nodes after this event',
  },
  node: { requiresArg: true, coerce: wholeNumber('--node', 1, 1000), describe: 'With --at: print only this node' },
  history: {
    type: 'string',
    requiresArg: true,
    describe: 'Write the requests and answers of all clients to this file, for check-history',
  },
  html: {
    type: 'string',
    requiresArg: true,
    describe: 'Write an interactive page of the run to this file, for your browser',
  },
  force: { type: 'boolean', default: false, describe: 'Overwrite an existing page' },
  ...systemOption,
  ...reporterOptions,
  ...commonOptions,
} as const satisfies Record<string, Options>;

export const replayCommand = defineCommand({
  positionals: { case: { type: 'string', describe: 'A case file, or a folder of case files' } },
  options,
  run: async (args) => {
    const json = givenJson(args);
    return (await import('../runs/replay.ts')).replay({ ...args, json }, await reportingOutputOf(args));
  },
});
