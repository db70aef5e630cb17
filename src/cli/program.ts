/**
 * Parses the command line, runs the called command and reports wrong usage and errors. `commands.ts` lists
 * the commands.
 */
import { present } from '../base/assert.ts';
import { printable } from '../base/printable.ts';
import { EXIT, usageError, WhitewaterError } from '../io/exit.ts';
import { sourceStack } from '../io/source-stack.ts';
import { programVersion } from '../run/version.ts';
import { suggestion } from '../system-interface/nearest.ts';
import type { Command } from './command.ts';
import { COMMANDS, type Entry } from './commands.ts';
import { commandLine, programName } from './terminal/invocation.ts';
import yargs, { type Argv } from 'yargs';

/**
 * A shell uses this option to request completions. It is followed by the words of the command line, starting
 * with the name of the program.
 */
const COMPLETE = '--get-yargs-completions';
const COMPLETION = 'completion';
const COMPLETION_HELP = 'Print a completion script for your shell';
const DEFAULT_COMMAND = 'campaign';
const EVERYWHERE = ['help', 'version'];
/** Options and arguments that can have several values. yargs treats positional arguments as options too. */
const LISTS: ReadonlySet<string> = new Set([
  '--id',
  '--which',
  '--file',
  '--parts',
  '--reporter',
  '--reporter-file',
  '--set',
]);

/** Executes the command line and returns the exit code. */
export async function main(argv: readonly string[]): Promise<number> {
  try {
    refuseUnknownCommand(argv);
    refuseRepeated(argv);
    refuseEmpty(argv);
    await (await parserOf(argv)).parseAsync();
    return Number(process.exitCode ?? EXIT.passed);
  } catch (error) {
    if (error instanceof WhitewaterError) {
      process.stderr.write(`whitewater: ${error.message}\n`);
      return error.exitCode;
    }
    process.stderr.write(`whitewater: this is a bug in whitewater: ${sourceStack(error)}\n`);
    return EXIT.failure;
  }
}

async function parserOf(argv: readonly string[]): Promise<Argv> {
  const { words, entry, rest } = callOf(argv);
  if (isCompletion(argv)) return completionParser(argv);
  if (isHelp(argv[0])) return overviewParser([], COMMANDS, argv);
  if (entry.actions !== undefined) return overviewParser(words, entry.actions, rest);
  return commandParser(words, entry, await entry.load(), rest);
}

/** The command that a command line calls. */
interface Call {
  /** The name of the command: one word, or two if it belongs to a group. */
  readonly words: readonly string[];
  readonly entry: Entry;
  readonly rest: readonly string[];
}

function callOf(argv: readonly string[]): Call {
  const [first = '', second = ''] = argv;
  const entry = COMMANDS.get(first);
  if (entry === undefined) {
    return {
      words: [DEFAULT_COMMAND],
      entry: present(COMMANDS.get(DEFAULT_COMMAND), 'the default command'),
      rest: argv,
    };
  }
  const action = entry.actions?.get(second);
  return action === undefined
    ? { words: [first], entry, rest: argv.slice(1) }
    : { words: [first, second], entry: action, rest: argv.slice(2) };
}

/**
 * Returns a parser for one command. For yargs, it is the default command of a program whose name includes the
 * name of the command. If yargs knew all commands, it would format the help text of each one before running
 * any, which takes longer than everything else that it does.
 */
function commandParser(
  words: readonly string[],
  { command, describe }: Entry,
  { options, addTo }: Command,
  rest: readonly string[],
): Argv {
  const parser = yargs([...rest]).scriptName([programName(), ...words].join(' '));
  return addTo(withDefaults(parser, words, options, rest), { command: command.replace(/^\S+/, '$0'), describe });
}

/** Returns a parser that only lists the names of all commands, or of those in a group. */
function overviewParser(words: readonly string[], entries: ReadonlyMap<string, Entry>, rest: readonly string[]): Argv {
  const name = [programName(), ...words].join(' ');
  const about =
    words.length > 0
      ? ''
      : '\n\nTests Raft and other consensus protocols in a deterministic simulator that injects faults.\n' +
        `Without a command, it runs a campaign for 30 seconds.\n\nOptions of a command: ${name} campaign --help`;
  // Leave out the name of the program in the list of commands, because it can be long.
  const parser = yargs([...rest])
    .scriptName('')
    .usage(`${name} <command>${about}`)
    .demandCommand(1, `${words.join(' ')} needs an action: ${[...entries.keys()].join(' or ')}`);
  for (const { command, describe } of entries.values()) parser.command(command, describe);
  if (words.length === 0) parser.command(COMPLETION, COMPLETION_HELP);
  return withDefaults(parser, words, [], rest);
}

/** Answers a shell that completes a command line. Loads only the options of the typed command. */
async function completionParser(argv: readonly string[]): Promise<Argv> {
  const {
    words: [typed],
  } = callOf(argv.slice(2));
  const parser = yargs([...argv])
    .scriptName(programName())
    .completion(COMPLETION, COMPLETION_HELP);
  for (const [name, entry] of COMMANDS) {
    const { command, describe, actions } = entry;
    if (name !== typed) parser.command(command, describe);
    else if (actions === undefined) (await entry.load()).addTo(parser, entry);
    else {
      const loaded = await Promise.all(
        [...actions.values()].map(async (action) => ({ action, command: await action.load() })),
      );
      parser.command(command, describe, (inner) =>
        loaded.reduce((all, each) => each.command.addTo(all, each.action), inner),
      );
    }
  }
  return parser;
}

function withDefaults(
  parser: Argv,
  words: readonly string[],
  options: readonly string[],
  rest: readonly string[],
): Argv {
  return parser
    .parserConfiguration({ 'parse-positional-numbers': false, 'boolean-negation': false })
    .version(programVersion)
    .alias({ help: 'h', version: 'v' })
    .epilogue(
      'Exit codes: 0 passed, 1 violation found (or a mutant survived), 2 wrong usage or bad input,\n' +
        '3 nondeterministic run, 4 internal or I/O error, 5 undecided (a limit was reached), 130 interrupted.',
    )
    .wrap(process.stdout.isTTY ? Math.min(120, process.stdout.columns) : 120)
    .strict()
    .exitProcess(false)
    .fail((message, error: Error | undefined) => {
      if (error !== undefined && error.name !== 'YError') throw error;
      throw usageError(`${explained(message, rest, words.join(' '), options)}\n${seeHelp(words)}`);
    });
}

function isHelp(word: string | undefined): boolean {
  return word === '--help' || word === '-h';
}

function isCompletion(argv: readonly string[]): boolean {
  return argv[0] === COMPLETION || argv.includes(COMPLETE);
}

/** yargs would treat an unknown command as an argument of the default command. */
function refuseUnknownCommand(argv: readonly string[]): void {
  const [first, second] = argv;
  if (first === undefined || first.startsWith('-') || first === COMPLETION) return;
  const entry = COMMANDS.get(first);
  if (entry === undefined) {
    throw usageError(
      `there is no command ${printable(first)}; ${suggestion(first, [...COMMANDS.keys(), COMPLETION])}\n${seeHelp([])}`,
    );
  }
  if (entry.actions === undefined || second === undefined || second.startsWith('-') || entry.actions.has(second)) {
    return;
  }
  throw usageError(
    `${first} has no action ${printable(second)}; ${suggestion(second, [...entry.actions.keys()])}\n` +
      seeHelp([first]),
  );
}

function camelCase(name: string): string {
  return name.replaceAll(/-+(\w)/g, (_, letter: string) => letter.toUpperCase());
}

/** Throws if an option is repeated. yargs would combine the values to a list. */
function refuseRepeated(argv: readonly string[]): void {
  const end = argv.indexOf('--');
  const options = argv
    .slice(0, end < 0 ? argv.length : end)
    .filter((word) => /^--\w/.test(word))
    .map((word) => word.split('=', 1).join(''));
  const repeated = options.find((option, i) => options.indexOf(option) < i && !LISTS.has(option));
  if (repeated !== undefined) throw usageError(`${repeated} is given more than once`);
}

/** Throws if an option has an empty value, for example because a variable of a script is not set. */
function refuseEmpty(argv: readonly string[]): void {
  const empty = argv.find((word, i) => /^--\w[^=]*=$/.test(word) || (word.startsWith('--') && argv[i + 1] === ''));
  if (empty !== undefined) throw usageError(`${printable(empty.replace(/=$/, ''))} has an empty value`);
}

/** `words` is the name of the command that was called incorrectly. */
function seeHelp(words: readonly string[]): string {
  return `See ${commandLine(...words, '--help')}`;
}

/** Converts a message of yargs, and adds suggestions for unknown options. */
function explained(message: string, argv: readonly string[], command: string, options: readonly string[]): string {
  const names = /^Unknown arguments?: (.*)$/s.exec(message)?.[1]?.split(', ');
  if (names === undefined) return withoutYargsWords(message, command);
  const known = [...options, ...EVERYWHERE].map((option) => `--${option}`);
  // yargs reports an unknown option with a dash twice: as it was typed, and in camel case.
  const isTwin = (name: string): boolean => names.some((other) => other !== name && camelCase(other) === name);
  return names
    .filter((name) => !isTwin(name))
    .map((name) => {
      const typed = argv.find((word) => word.replace(/^-+/, '').split('=', 1)[0] === name) ?? name;
      const option = typed.split('=', 1).join('');
      return typed.startsWith('-')
        ? `${command} has no option ${printable(option)}; ${suggestion(option, known)}`
        : `${command} takes no argument ${printable(typed)}`;
    })
    .join('\n');
}

function withoutYargsWords(message: string, command: string): string {
  const option = /^Not enough arguments following: (.*)$/s.exec(message)?.[1];
  if (option !== undefined) return `--${option} needs a value`;
  const [, found, needed] = /^Not enough non-option arguments: got (\d+), need at least (\d+)$/.exec(message) ?? [];
  return needed === undefined
    ? message
    : `${command} needs ${needed} argument${needed === '1' ? '' : 's'}; found ${found ?? ''}`;
}
