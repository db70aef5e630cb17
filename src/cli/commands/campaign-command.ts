/** The options of `campaign`, which is also the default command. */
import type { ArgumentsCamelCase, InferredOptionTypes, Options } from 'yargs';
import type { CampaignOptions } from '../../campaign/engine/options.ts';
import {
  DEFAULT_OUT,
  DEFAULT_SHRINK_ATTEMPTS,
  HIGHEST_FIRST_SEED,
  MOST_ATTEMPTS,
} from '../../campaign/engine/request.ts';
import type { Shard } from '../../campaign/results/shard.ts';
import { type ExitCode, usageError } from '../../io/exit.ts';
import { defineCommand } from '../command.ts';
import {
  commonOptions,
  duration,
  jobsOption,
  optional,
  reporterOptions,
  reportingOutputOf,
  seedOptions,
  stopAtOption,
  systemOption,
  wholeNumber,
} from '../options/options.ts';

/** Options that define a campaign. A resumed campaign takes them from the store. */
const defining = {
  'seeds': {
    requiresArg: true,
    coerce: wholeNumber('--seeds', 1, Number.MAX_SAFE_INTEGER),
    describe: 'Number of seeds to run',
  },
  'time': {
    requiresArg: true,
    coerce: duration('--time'),
    defaultDescription: '30s without --seeds',
    describe: 'Stop after this time: 60s, 10m, 2h',
  },
  'from': {
    requiresArg: true,
    coerce: wholeNumber('--from', 0, HIGHEST_FIRST_SEED),
    defaultDescription: '0',
    describe: 'First seed',
  },
  'guided': {
    type: 'boolean',
    default: false,
    describe: 'Vary the plans that led to new situations, instead of drawing every plan anew (docs/guides/guidance.md)',
  },
  ...seedOptions,
  ...stopAtOption,
  'stop-on-first': {
    type: 'boolean',
    default: false,
    describe: 'Stop the campaign at the first violation that --stop-at names',
  },
  'shard': {
    requiresArg: true,
    coerce: optional(shardOf),
    describe: 'Run one part of the seeds, such as 2/5; merge joins the parts',
  },
  'known': {
    type: 'string',
    requiresArg: true,
    describe: 'Case, or folder of cases, of known bugs: count them, but do not fail because of them',
  },
  'shrink-attempts': {
    requiresArg: true,
    coerce: wholeNumber('--shrink-attempts', 0, MOST_ATTEMPTS),
    defaultDescription: `${DEFAULT_SHRINK_ATTEMPTS}, fewer for long runs`,
    describe: 'Try at most this many smaller cases for each kind of violation; 0: do not shrink',
  },
  ...systemOption,
} as const satisfies Record<string, Options>;

export const campaignOptions = {
  ...defining,
  'resume': {
    requiresArg: true,
    coerce: resumed,
    describe: 'Resume an interrupted campaign: its number (see list), or last',
  },
  'continue': {
    type: 'boolean',
    default: false,
    describe: 'Resume the campaign with the same options if there is one, or start it',
  },
  'forever': {
    type: 'boolean',
    default: false,
    describe: 'Run rounds of --time (10m) or --seeds, each in the next profile, until Ctrl-C',
  },
  'daily-budget': {
    requiresArg: true,
    coerce: duration('--daily-budget', 1),
    describe: 'With --forever: run at most this long each day, such as 6h',
  },
  'heartbeat': {
    requiresArg: true,
    coerce: duration('--heartbeat'),
    defaultDescription: '1m with --forever',
    describe: 'Without a progress bar, print a status line at this interval',
  },
  ...jobsOption,
  'queue': {
    type: 'string',
    requiresArg: true,
    describe: 'Let workers on other machines run the seeds, through this Redis: redis://HOST:6379 (see worker)',
  },
  'out': {
    type: 'string',
    requiresArg: true,
    defaultDescription: DEFAULT_OUT,
    describe: 'Folder for the failing cases, campaign.json and the store of campaigns',
  },
  'html': { type: 'boolean', default: false, describe: 'Also write HTML pages to that folder' },
  'force': { type: 'boolean', default: false, describe: 'With --html: overwrite existing pages' },
  'on-violation': {
    type: 'string',
    requiresArg: true,
    describe:
      'Run this command for each new kind of violation; WHITEWATER_* variables describe it (docs/reference/store.md)',
  },
  ...reporterOptions,
  ...commonOptions,
} as const satisfies Record<string, Options>;

/** The headings of the help text, each with its options. */
const GROUPS: readonly (readonly [heading: string, options: readonly (keyof typeof campaignOptions)[]])[] = [
  ['What to run:', ['seeds', 'time', 'from', 'profile', 'nodes', 'set', 'break', 'system', 'guided']],
  ['Violations:', ['stop-at', 'stop-on-first', 'known', 'shrink-attempts', 'on-violation']],
  ['Results:', ['out', 'html', 'force', 'reporter', 'reporter-file', 'json', 'quiet', 'no-color']],
  ['Long campaigns:', ['resume', 'continue', 'forever', 'daily-budget', 'heartbeat']],
  ['Processors and machines:', ['jobs', 'shard', 'queue']],
];

export type CampaignArguments = ArgumentsCamelCase<InferredOptionTypes<typeof campaignOptions>>;

export const campaignCommand = defineCommand({
  positionals: {},
  options: campaignOptions,
  help: (parser) => GROUPS.reduce((grouped, [heading, names]) => grouped.group([...names], heading), parser),
  run: async (args) => campaignWith(args),
});

/** `calledAs` contains the words of another command that the user has called. */
export async function campaignWith(args: CampaignArguments, calledAs?: readonly string[]): Promise<ExitCode> {
  checkTogether(args);
  const { onViolation: command, ...shared } = args;
  const options: CampaignOptions = { ...shared, seconds: args.time, mutant: args.break };
  const output = await reportingOutputOf(args);
  const terminal = { output, command, calledAs, heartbeatSeconds: args.heartbeat ?? (args.forever ? 60 : undefined) };
  if (args.forever) return (await import('../campaign/endless.ts')).endless(options, args['daily-budget'], terminal);
  return (await import('../campaign/campaign.ts')).campaign(options, terminal);
}

/** Throws if options contradict each other. */
function checkTogether(args: CampaignArguments): void {
  const given = (names: readonly string[]): string | undefined =>
    Object.entries(args).find(([name, value]) => names.includes(name) && value !== undefined && value !== false)?.[0];
  const extra = given([...Object.keys(defining), 'continue', 'forever']);
  if (args.resume !== undefined && extra !== undefined) {
    throw usageError(`--resume uses the options that the campaign was started with; remove --${extra}`);
  }
  const finite = given(['shard', 'continue', 'html', 'reporter']);
  if (args.forever && finite !== undefined) {
    throw usageError(`--forever runs until Ctrl-C and resumes by itself; remove --${finite}`);
  }
  if (!args.forever && args['daily-budget'] !== undefined) throw usageError('--daily-budget needs --forever');
}

function shardOf(text: string): Shard {
  const [, index = 0, of = 0] = (/^(\d{1,6})\/(\d{1,6})$/.exec(text) ?? []).map(Number);
  if (index >= 1 && index <= of) return { index, of };
  throw usageError(
    `--shard must be the number of a shard and the number of shards, such as 2/5; found ${JSON.stringify(text)}`,
  );
}

function resumed(given: unknown): number | 'last' | undefined {
  return given === 'last' ? 'last' : wholeNumber('--resume', 1, Number.MAX_SAFE_INTEGER)(given);
}
