/**
 * The names under which users know what they test. All programs for Maelstrom are the same system, so they have the
 * names of their files.
 */
import { basename } from 'node:path';
import { MAELSTROM } from '../../io/input-files.ts';
import type { System } from '../../system-interface/system.ts';

/** Returns the file name of the program that `--system` names, or undefined if it names something else. */
export function programFileOf(given: string | undefined): string | undefined {
  return given?.startsWith(MAELSTROM) === true ? basename(given.slice(MAELSTROM.length)) : undefined;
}

/** Returns the name of a system for sentences. A case can belong to a built-in system, whatever `--system` names. */
export function subjectName({ name }: Pick<System, 'name'>, given: string | undefined): string {
  return (`${name}:` === MAELSTROM ? programFileOf(given) : undefined) ?? name;
}
