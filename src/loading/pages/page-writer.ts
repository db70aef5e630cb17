/**
 * Writes the page of a run, for example for `replay --html FILE`. The build creates a template that contains
 * the simulator, and this file adds the case. For a user's own system, it adds a recording instead, and the code
 * of the system if a browser can run it.
 */
import { existsSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { gzipSync } from 'node:zlib';
import { printable } from '../../base/printable.ts';
import {} from '../../io/package-files.ts';
import { packagePath } from '../../io/package-files.ts';
import { packRecording } from '../../report/recording/pack.ts';
import { recordRun } from '../../report/recording/record-run.ts';
import type { RunView } from '../../report/recording/run-view.ts';
import { runPage, runTitle } from '../../report/html/run-page.ts';
import type { Case } from '../../run/cases/case-type.ts';
import { findSystem } from '../../systems/registry.ts';
import { failure, reasonOf, usageError } from '../../io/exit.ts';
import { commandLine, shown } from '../../io/invocation.ts';
import { ownCode } from './own-code.ts';
import type { Subject } from '../../cli/runs/subject.ts';
import { trapped } from '../../io/trap.ts';
import { tryWrite } from '../../io/whole-file.ts';

/** The template in the folder of the compiled program. */
const TEMPLATE = packagePath('dist/page/run.html');

export interface PageRequest {
  /** The file of the case, or undefined if the run comes from a seed. */
  readonly case?: string | undefined;
  readonly force: boolean;
}

/** Throws if the page cannot be written to this file. Called before the run. */
export function checkPageFile(file: string, { case: path, force }: PageRequest): void {
  const folder = dirname(resolve(file));
  if (!existsSync(folder))
    throw usageError(
      `--html ${printable(file)}: the folder ${printable(shown(folder))} does not exist. ` +
        'Create it, or choose another file.',
    );
  if (!existsSync(file)) return;
  if (statSync(file).isDirectory())
    throw usageError(
      `--html ${printable(file)}: this is a folder. ` +
        `Name a file, such as ${printable(file.replace(/\/+$/, ''))}/run.html`,
    );
  if (path !== undefined && realpathSync(path) === realpathSync(file))
    throw usageError(`--html ${printable(file)}: this is the file of the case. Choose another file for the page.`);
  if (!force)
    throw usageError(
      `--html ${printable(file)}: this file already exists. Choose another one, or use --force to overwrite it.`,
    );
}

/**
 * Writes the page and returns its path for messages. `digest` is that of the run in this process; the page
 * compares it with its own.
 */
export function writePage(file: string, { testCase, system, words }: Subject, digest: string): string {
  const problem = tryWrite(file, pageOf({ testCase, system, words }, digest));
  if (problem !== null)
    throw failure(`${printable(file)}: the page cannot be written (${printable(problem)}). Choose another file.`);
  return shown(file);
}

/** Writes the page of a run that can't be repeated, and was recorded when it happened. */
export function writeRecording(file: string, testCase: Case, recording: string, digest: string): void {
  const problem = tryWrite(
    file,
    runPage(template(), { case: null, recording, command: '', digest }, runTitle(testCase)),
  );
  if (problem !== null) throw failure(`${printable(shown(file))}: the page cannot be written (${printable(problem)})`);
}

/** Returns the page as HTML. */
export function pageOf(
  { testCase, system, words }: Pick<Subject, 'testCase' | 'system' | 'words'>,
  digest: string,
): string {
  const command = commandLine('replay', ...words);
  if (findSystem(system.name) === system)
    return runPage(template(), { case: testCase, recording: null, command, digest }, runTitle(testCase));
  const view = trapped(() => recordRun(testCase, system));
  return runPage(
    template(),
    { case: null, recording: packedRun(view), ...ownCode(system, words, view.violations), command, digest },
    runTitle(testCase),
  );
}

export function packedRun(view: RunView): string {
  return gzipSync(JSON.stringify(packRecording(view))).toString('base64');
}

function template(): string {
  try {
    return readFileSync(TEMPLATE, 'utf8');
  } catch (error) {
    throw failure(
      `${TEMPLATE}: the template of the page cannot be read (${printable(reasonOf(error))}). ` +
        `\`npm run build\` creates it.`,
    );
  }
}
