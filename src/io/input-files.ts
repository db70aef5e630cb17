/**
 * Checks the files that a command line names before the simulator is loaded, so that a wrong path is reported
 * at once.
 */
import { existsSync, statSync } from 'node:fs';
import { printable } from '../base/printable.ts';
import { type WhitewaterError, reasonOf, usageError } from './exit.ts';

/** The arguments and options that are paths of existing cases. */
const CASES: readonly string[] = ['case', 'known', 'folder'];
const SCRIPT = /\.[cm]?[jt]sx?$/;

/**
 * Throws if a file or folder is missing. `args` contains all parsed options and arguments of a command.
 * `outputs` contains the names of those that are files to write.
 */
export function refuseMissingFiles(args: object, outputs: readonly string[] = []): void {
  const given = new Map<string, unknown>(Object.entries(args).filter(([name]) => !outputs.includes(name)));
  // Commands refuse a case together with --seed, so its file is not checked here.
  const cases = given.get('seed') === undefined ? CASES : [];
  for (const path of cases.map((name) => given.get(name))) {
    if (typeof path === 'string') kindOfPath(path);
  }
  const system = given.get('system');
  if (typeof system !== 'string') return;
  if (isScript(system)) refuseMissing(system, `--system ${system}`);
  if (system.startsWith(MAELSTROM)) refuseMissing(system.slice(MAELSTROM.length), `--system ${system}`);
}

export type PathKind = 'file' | 'folder';

/** Throws if nothing exists at this path. */
export function kindOfPath(path: string): PathKind {
  try {
    return statSync(path).isDirectory() ? 'folder' : 'file';
  } catch (error) {
    throw unreadable(path, error);
  }
}

/** Explains why a file or folder cannot be read. */
export function unreadable(path: string, error: unknown): WhitewaterError {
  const isMissing = error instanceof Error && 'code' in error && error.code === 'ENOENT';
  return usageError(
    `${printable(path)}: ` +
      (isMissing ? 'there is no such file or folder' : `can't be read (${printable(reasonOf(error))})`),
  );
}

/** `--system pipe:COMMAND` runs a program and connects it by pipes. */
export const PIPE = 'pipe:';

/** `--system maelstrom:FILE` runs a program as the nodes of a Maelstrom cluster. */
export const MAELSTROM = 'maelstrom:';

/** Whether a system or a scenario is given by the path of a module instead of its name. */
export function isScript(given: string): boolean {
  return !given.startsWith(PIPE) && !given.startsWith(MAELSTROM) && (/[/\\]/.test(given) || SCRIPT.test(given));
}

/** `name` is the name of the file in the message. */
export function refuseMissing(file: string, name: string): void {
  if (!existsSync(file)) throw usageError(`${printable(name)}: there is no such file`);
}

/** The name of a file without the extension of a script. */
export function withoutExtension(file: string): string {
  return file.replace(SCRIPT, '');
}
