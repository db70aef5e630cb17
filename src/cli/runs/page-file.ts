/** `--html FILE`: checks the file for the page of a run, and writes the page. */
import { existsSync, realpathSync, statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { printable } from '../../base/printable.ts';
import { failure, usageError } from '../../io/exit.ts';
import { shown } from '../../io/invocation.ts';
import { tryWrite } from '../../io/whole-file.ts';
import { pageOf } from '../../loading/pages/page-writer.ts';
import { commandLine } from '../terminal/invocation.ts';
import type { Subject } from './subject.ts';

export interface PageRequest {
  /** The file of the case, or undefined if the run comes from a seed. */
  readonly case?: string | undefined;
  readonly force: boolean;
}

/** Throws if the page cannot be written to this file. Called before the run. */
export function checkPageFile(file: string, { case: path, force }: PageRequest): void {
  const folder = dirname(resolve(file));
  if (!existsSync(folder)) {
    throw usageError(
      `--html ${printable(file)}: the folder ${printable(shown(folder))} does not exist. ` +
        'Create it, or choose another file.',
    );
  }
  if (!existsSync(file)) return;
  if (statSync(file).isDirectory()) {
    throw usageError(
      `--html ${printable(file)}: this is a folder. ` +
        `Name a file, such as ${printable(file.replace(/\/+$/, ''))}/run.html`,
    );
  }
  if (path !== undefined && realpathSync(path) === realpathSync(file)) {
    throw usageError(`--html ${printable(file)}: this is the file of the case. Choose another file for the page.`);
  }
  if (!force) {
    throw usageError(
      `--html ${printable(file)}: this file already exists. Choose another one, or use --force to overwrite it.`,
    );
  }
}

/**
 * Writes the page and returns its path for messages. `digest` is that of the run in this process; the page
 * compares it with its own.
 */
export function writePage(file: string, { testCase, system, words }: Subject, digest: string): string {
  const problem = tryWrite(file, pageOf({ testCase, system, words }, digest, commandLine));
  if (problem !== null) {
    throw failure(`${printable(file)}: the page cannot be written (${printable(problem)}). Choose another file.`);
  }
  return shown(file);
}
