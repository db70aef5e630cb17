/**
 * Creates the commands that the program prints. They work when pasted in the current directory.
 */
import { basename, delimiter, dirname, isAbsolute, relative, resolve } from 'node:path';
import { printable } from '../base/printable.ts';
import { MAELSTROM } from './input-files.ts';

/** Returns how this program was called: `whitewater`, `npx whitewater` or `node dist/cli/main.js`. */
export function programName(): string {
  const script = process.argv[1] ?? 'whitewater';
  if (basename(script) !== 'whitewater') return `node ${shellWord(shown(script))}`;
  const onPath = (process.env['PATH'] ?? '').split(delimiter).some((folder) => resolve(folder) === dirname(script));
  if (process.env['npm_command'] === 'exec' || (!onPath && script.includes('node_modules'))) return 'npx whitewater';
  return onPath ? 'whitewater' : shellWord(shown(script));
}

/** Returns a command line of this program. Quotes words if necessary, and omits undefined ones. */
export function commandLine(...words: readonly (string | number | undefined)[]): string {
  const given = words.filter((word) => word !== undefined).map((word) => shellWord(String(word)));
  return [programName(), ...given].join(' ');
}

/** Returns an option and its value as words of a command line, or no words if there is no value. */
export function flag(name: string, value: string | number | undefined): readonly (string | number)[] {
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
