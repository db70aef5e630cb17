/**
 * Creates the commands that the program prints. They work when pasted in the current directory.
 */
import { isAbsolute, relative } from 'node:path';
import { printable } from '../base/printable.ts';
import { MAELSTROM } from './input-files.ts';

/** The words of a command line after the name of the program. */
export type Words = readonly (string | number)[];

/** Returns a command line of this program. Quotes words if necessary, and omits undefined ones. */
export type CommandLine = (...words: readonly (string | number | undefined)[]) => string;

/** `program` is the text that starts the program in a shell. */
export function commandsOf(program: string): CommandLine {
  return (...words) => {
    const given = words.filter((word) => word !== undefined).map((word) => shellWord(String(word)));
    return [program, ...given].join(' ');
  };
}

/** Creates commands that work wherever the package is installed. */
export const packageCommandLine: CommandLine = commandsOf('npx whitewater');

/** Returns an option and its value as words of a command line, or no words if there is no value. */
export function flag(name: string, value: string | number | undefined): Words {
  return value === undefined ? [] : [name, value];
}

/**
 * Returns a path for messages: relative if it is inside the current directory, otherwise unchanged. It can be a value
 * of `--system`.
 */
export function shown(path: string): string {
  if (path.startsWith(MAELSTROM)) return `${MAELSTROM}${shown(path.slice(MAELSTROM.length))}`;
  const near = relative(process.cwd(), path);
  return near === '' || near.startsWith('..') || isAbsolute(near) ? path : near;
}

/** Quotes a word for a shell if necessary. */
export function shellWord(word: string): string {
  if (/^[\w./:=@%+,-]+$/.test(word)) return word;
  // Bash and zsh decode the escapes in $'...'.
  return printable(word) === word
    ? `'${word.replaceAll("'", "'\\''")}'`
    : `$'${printable(word.replaceAll(/[\\']/g, '\\$&'))}'`;
}
