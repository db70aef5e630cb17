/** The options of `maelstrom`. They have Maelstrom's names. The command runs a campaign with them. */
import type { ArgumentsCamelCase, InferredOptionTypes, Options, PositionalOptions } from 'yargs';
import { TRANSACTION_LEVELS, type TransactionLevel } from '../../history/transactions/transaction-levels.ts';
import { usageError } from '../../io/exit.ts';
import { MAELSTROM, refuseMissing } from '../../io/input-files.ts';
import { shown } from '../../io/invocation.ts';
import type { Json } from '../../kernel/plan-parts.ts';
import { DEFAULT_RATE, NODES, paceOf, TIMEOUT_US } from '../../systems/maelstrom/swarm.ts';
import { TOPOLOGIES } from '../../systems/maelstrom/topology.ts';
import { NEMESES, type NemesisName } from '../../systems/maelstrom/vocabulary.ts';
import { WORKLOAD_NAMES } from '../../systems/maelstrom/workloads/workload-names.ts';
import { defineCommand } from '../command.ts';
import { duration, oneOf, optional, outputOf, textOf, wholeNumber } from '../options/options.ts';
import { programName } from '../terminal/invocation.ts';
import { campaignOptions, campaignWith } from './campaign-command.ts';

const {
  system: _system,
  profile: _profile,
  nodes: _nodes,
  break: _break,
  guided: _guided,
  queue: _queue,
  ...shared
} = campaignOptions;

const own = {
  'workload': {
    alias: 'w',
    requiresArg: true,
    coerce: oneOf('--workload', 'workload', WORKLOAD_NAMES),
    defaultDescription: 'lin-kv',
    describe: `What clients request: ${WORKLOAD_NAMES.join(', ')}`,
  },
  'bin': { type: 'string', requiresArg: true, describe: 'The program, as in Maelstrom' },
  'node-count': {
    requiresArg: true,
    coerce: wholeNumber('--node-count', 1, 30),
    defaultDescription: '5',
    describe: 'Number of nodes',
  },
  'time-limit': {
    requiresArg: true,
    coerce: duration('--time-limit'),
    defaultDescription: '10',
    describe: 'Virtual seconds in which clients send requests',
  },
  'rate': {
    requiresArg: true,
    coerce: optional(rateOf),
    defaultDescription: String(DEFAULT_RATE),
    describe: 'Requests of all clients per virtual second',
  },
  'concurrency': {
    requiresArg: true,
    coerce: optional(concurrencyOf),
    defaultDescription: '1n',
    describe: 'Number of clients; 2n: two per node',
  },
  'latency': {
    requiresArg: true,
    coerce: optional(latencyOf),
    defaultDescription: 'drawn by the seed',
    describe: 'Mean time of a message between two nodes, in milliseconds',
  },
  'nemesis': {
    requiresArg: true,
    coerce: optional(nemesesOf),
    describe: `Faults, separated by commas: ${NEMESES.join(', ')}`,
  },
  'topology': {
    requiresArg: true,
    coerce: oneOf('--topology', 'topology', TOPOLOGIES),
    defaultDescription: 'grid',
    describe: `Neighbours in the workload broadcast: ${TOPOLOGIES.join(', ')}`,
  },
  'consistency-models': {
    requiresArg: true,
    coerce: optional(levelsOf),
    defaultDescription: 'strict-serializable',
    describe: 'Levels that transactions must comply with, separated by commas (docs/reference/transactions.md)',
  },
  'availability': {
    requiresArg: true,
    coerce: optional(availabilityOf),
    defaultDescription: 'any',
    describe: 'Part of the requests that must succeed: total, or a number up to 1',
  },
} as const satisfies Record<string, Options>;

/** Options of Maelstrom without effect, so that existing commands work, and where to find the same instead. */
const REPLACED = {
  'log-stderr': 'replay --trace shows what nodes write to their error output',
  'log-net-send': 'replay --trace shows all messages',
  'log-net-recv': 'replay --trace shows all messages',
  'nemesis-interval': 'each seed draws when faults occur',
  'latency-dist': 'a message takes from half to one and a half times --latency',
  'key-count': 'each seed draws the number of keys',
  'max-txn-length': 'a transaction has up to four steps',
  'max-writes-per-key': 'clients continue with new keys after 20 requests',
  'test-count': '--seeds sets the number of tests',
  'nodes': '--node-count sets the number of nodes, which are called n0, n1 and so on',
} as const;

const flag = { type: 'boolean', hidden: true } as const;
const valued = { requiresArg: true, hidden: true } as const;
const replaced = {
  'log-stderr': flag,
  'log-net-send': flag,
  'log-net-recv': flag,
  'nemesis-interval': valued,
  'latency-dist': valued,
  'key-count': valued,
  'max-txn-length': valued,
  'max-writes-per-key': valued,
  'test-count': valued,
  'nodes': valued,
} as const satisfies { readonly [name in keyof typeof REPLACED]: Options };

const positionals = {
  program: {
    type: 'string',
    describe: 'A program that reads and writes JSON lines: node.js, node.wasm (Go) or an executable file',
  },
} as const satisfies Record<string, PositionalOptions>;

type Arguments = ArgumentsCamelCase<InferredOptionTypes<typeof own & typeof positionals & typeof shared>>;

export const maelstromCommand = defineCommand({
  positionals,
  options: { ...own, ...shared, ...replaced },
  help: (parser) =>
    parser
      .group(Object.keys(own), 'Maelstrom:')
      .example(
        `${programName()} maelstrom -w broadcast --nemesis partition node.js`,
        'test a broadcast while the network is partitioned',
      ),
  run: async (args) => {
    for (const [name, instead] of Object.entries(REPLACED)) {
      if (name in args) outputOf(args).note(`--${name} has no effect: ${instead}`);
    }
    const shortfall = rateNote(args);
    if (shortfall !== null) outputOf(args).note(shortfall);
    return campaignWith(
      {
        ...args,
        system: `${MAELSTROM}${programOf(args)}`,
        profile: args.workload,
        nodes: args['node-count'],
        set: [...settingsOf(args), ...(args.set ?? [])],
        break: undefined,
        guided: false,
        queue: undefined,
      },
      wordsOf(args),
    );
  },
});

function wordOf(value: unknown): string {
  if (Array.isArray(value)) return value.join(',');
  return typeof value === 'object' && value !== null && 'isPerNode' in value && 'count' in value
    ? `${textOf(value.count)}${value.isPerNode === true ? 'n' : ''}`
    : textOf(value);
}

/** The words that call this command again with other seeds. */
function wordsOf(args: Arguments): readonly string[] {
  const names = Object.keys(own).filter((name) => name !== 'bin');
  const given = new Map<string, unknown>(Object.entries(args));
  const options = names.flatMap((name) => {
    const value = given.get(name);
    return value === undefined ? [] : [`--${name}`, wordOf(value)];
  });
  return ['maelstrom', ...options, ...(args.set ?? []).flatMap((value) => ['--set', value]), shown(programOf(args))];
}

/** Maelstrom's own command has the word `test` before its options. */
function programOf(args: Arguments): string {
  const { program, bin } = args;
  const isTwice = bin !== undefined && program !== undefined && program !== 'test';
  if (isTwice || args._.length > 1) {
    throw usageError('maelstrom starts each node without arguments. Write a script that adds them');
  }
  const file = bin ?? program;
  if (file === undefined) {
    throw usageError('maelstrom needs the program of a node: node.js, node.wasm or an executable file');
  }
  refuseMissing(file, file);
  return file;
}

/** Undefined: the default. */
function clientsOf({ concurrency, 'node-count': nodes }: Arguments): number | undefined {
  return concurrency === undefined ? nodes : concurrency.count * (concurrency.isPerNode ? (nodes ?? NODES) : 1);
}

/** The mean time of a request and its answer, if each seed draws the latency. */
const ROUND_TRIP_MS = 7;
/** With `--latency`, the longest mean time of a message between a client and a node. */
const CLIENT_LATENCY_MS = 1;

/**
 * A client pauses after each answer. Returns a note if the round trips lower the rate by more than a sixth, and
 * otherwise null.
 */
function rateNote(args: Arguments): string | null {
  const { rate = DEFAULT_RATE, latency } = args;
  const clients = clientsOf(args) ?? NODES;
  const roundTripMs = latency === undefined ? ROUND_TRIP_MS : 2 * Math.min(latency, CLIENT_LATENCY_MS);
  const pauseMs = (1000 * clients) / rate;
  if (pauseMs >= 5 * roundTripMs) return null;
  const reached = Number(((1000 * clients) / (pauseMs + roundTripMs)).toPrecision(2));
  return (
    `--rate ${rate} will not be reached, because each client waits for its answer: ` +
    `expect roughly ${reached} requests per second. ` +
    `Add --concurrency ${Math.ceil((10 * roundTripMs * rate) / 1000)} to come close to it`
  );
}

/** Values for `--set`. */
function settingsOf(args: Arguments): readonly string[] {
  const { rate, latency, nemesis, topology } = args;
  const clients = clientsOf(args);
  const given: readonly (readonly [name: string, value: Json | undefined])[] = [
    ['phases.chaosUs', args['time-limit'] === undefined ? undefined : Math.round(1_000_000 * args['time-limit'])],
    ['workload.clients', clients],
    [
      'workload.pace',
      (rate ?? clients) === undefined ? undefined : { ...paceOf(clients ?? NODES, rate ?? DEFAULT_RATE) },
    ],
    // A request must not count as failed because its client gave up early.
    ['workload.timeoutUs', args.availability === undefined ? undefined : TIMEOUT_US],
    // Otherwise, clients would have the latency of the nodes, and could not keep their rate.
    ['workload.latency', latency === undefined ? undefined : latencyFrom(Math.min(latency, CLIENT_LATENCY_MS))],
    ['network.latency', latency === undefined ? undefined : latencyFrom(latency)],
    ['nemesis', nemesis],
    ['topology', topology],
    ['consistency', args['consistency-models']],
    ['availability', args.availability],
  ];
  return given.flatMap(([name, value]) => (value === undefined ? [] : [`${name}=${JSON.stringify(value)}`]));
}

function latencyFrom(ms: number): Json {
  const medianUs = Math.round(1000 * ms);
  return { minUs: Math.floor(medianUs / 2), medianUs, tailPpm: 0, maxUs: 2 * medianUs };
}

interface Concurrency {
  readonly count: number;
  readonly isPerNode: boolean;
}

/** The letter n stands for the number of nodes. */
function concurrencyOf(text: string): Concurrency {
  const [, digits = '', letter = ''] = /^(\d{1,3})(n?)$/.exec(text) ?? [];
  if (Number(digits) > 0) return { count: Number(digits), isPerNode: letter === 'n' };
  throw usageError(
    `--concurrency must be a number of clients from 1 to 999, or 2n for two per node; found ${JSON.stringify(text)}`,
  );
}

function rateOf(text: string): number {
  const rate = Number(text);
  if (rate > 0 && rate <= 10_000) return rate;
  throw usageError(`--rate must be a number of requests per second, up to 10000; found ${JSON.stringify(text)}`);
}

function availabilityOf(text: string): number {
  const part = text === 'total' ? 1 : Number(text);
  if (text.trim() !== '' && part >= 0 && part <= 1) return part;
  throw usageError(`--availability must be total, or a number from 0 to 1; found ${JSON.stringify(text)}`);
}

function latencyOf(text: string): number {
  const ms = Number(text);
  if (text.trim() !== '' && ms >= 0 && ms < 500) return ms;
  throw usageError(`--latency must be a number of milliseconds below 500; found ${JSON.stringify(text)}`);
}

function nemesesOf(text: string): readonly NemesisName[] {
  return namesOf(text, oneOf('--nemesis', 'fault', NEMESES));
}

function levelsOf(text: string): TransactionLevel | readonly TransactionLevel[] {
  const [first, ...more] = namesOf(text, oneOf('--consistency-models', 'level', TRANSACTION_LEVELS));
  if (first === undefined) throw usageError('--consistency-models needs at least one level, such as read-committed');
  return more.length === 0 ? first : [first, ...more];
}

/** Parses names that are separated by commas. */
function namesOf<Name>(text: string, read: (name: string) => Name | undefined): readonly Name[] {
  return textOf(text)
    .split(',')
    .map((name) => name.trim())
    .filter((name) => name !== '')
    .flatMap((name) => read(name) ?? []);
}
