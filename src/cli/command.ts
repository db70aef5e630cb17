/**
 * The definition of a command: its options and its handler. The names and descriptions of all commands are in
 * `commands.ts`, so that the overview does not need to load their modules.
 */
import type { ArgumentsCamelCase, Argv, InferredOptionTypes, Options, PositionalOptions } from 'yargs';
import type { ExitCode } from '../io/exit.ts';
import { refuseMissingFiles } from '../io/input-files.ts';

export interface Heading {
  /** The command with its arguments in the notation of yargs, such as `replay [case]`. */
  readonly command: string;
  readonly describe: string;
}

export interface Command {
  /** The names of the options, for suggestions after a typing mistake. */
  readonly options: readonly string[];
  readonly addTo: (parser: Argv, heading: Heading) => Argv;
}

type Positionals = Record<string, PositionalOptions>;
type Named = Record<string, Options>;
type ArgumentsOf<Placed extends Positionals, Given extends Named> = ArgumentsCamelCase<
  InferredOptionTypes<Placed & Given>
>;

interface Definition<Placed extends Positionals, Given extends Named> {
  /** The arguments that are not options. */
  readonly positionals: Placed;
  readonly options: Given;
  /** Adds headings or examples to the help text. */
  readonly help?: (parser: Argv) => Argv;
  readonly run: (args: ArgumentsOf<Placed, Given>) => Promise<ExitCode>;
}

/** The argument `case` must be an existing file, but an option `case` names a file to write. */
export function defineCommand<const Placed extends Positionals, const Given extends Named>({
  positionals,
  options,
  help = (parser) => parser,
  run,
}: Definition<Placed, Given>): Command {
  const aliases = Object.values(options).flatMap(({ alias }) => alias ?? []);
  const build = (parser: Argv): void => {
    for (const [name, positional] of Object.entries(positionals)) parser.positional(name, positional);
    help(parser.options(options));
  };
  const handle = async (args: ArgumentsOf<Placed, Given>): Promise<void> => {
    refuseMissingFiles(args, 'case' in options ? ['case'] : []);
    process.exitCode = await run(args);
  };
  return {
    options: [...Object.keys(options), ...aliases],
    addTo: (parser, { command, describe }) => parser.command(command, describe, build, handle),
  };
}
