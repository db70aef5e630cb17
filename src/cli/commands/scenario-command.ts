/** The options of `scenario list` and `scenario run`. */
import type { Options } from 'yargs';
import { isScript, refuseMissing } from '../../io/input-files.ts';
import { defineCommand } from '../command.ts';
import { commonOptions, outputOf, reporterOptions, reportingOutputOf } from '../options/options.ts';

const runOptions = {
  break: { type: 'string', requiresArg: true, describe: 'Run it with this mutant of Raft, which breaks one rule' },
  case: { type: 'string', requiresArg: true, describe: 'Save the run as a case, for replay and shrink' },
  trace: { type: 'boolean', default: false, describe: 'Print a timeline of the run' },
  ...reporterOptions,
  ...commonOptions,
} as const satisfies Record<string, Options>;

export const listCommand = defineCommand({
  positionals: {},
  options: commonOptions,
  run: async (args) => (await import('../runs/scenario.ts')).listScenarios(outputOf(args)),
});

export const runCommand = defineCommand({
  positionals: {
    which: {
      type: 'string',
      array: true,
      describe: 'Names of built-in scenarios, or paths of your own files, which are run as code',
    },
  },
  options: runOptions,
  run: async (args) => {
    const { which = [], trace } = args;
    for (const file of which.filter(isScript)) refuseMissing(file, file);
    const { runScenarios } = await import('../runs/scenario.ts');
    const mutant = args.break === 'none' ? undefined : args.break;
    return runScenarios({ which, mutant, caseFile: args.case, trace }, await reportingOutputOf(args));
  },
});
