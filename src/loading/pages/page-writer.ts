/**
 * Writes the page of a run, for example for `replay --html FILE`. The build creates a template that contains
 * the simulator, and this file adds the case. For a user's own system, it adds a recording instead, and the code
 * of the system if a browser can run it.
 */
import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { printable } from '../../base/printable.ts';
import { failure, reasonOf } from '../../io/exit.ts';
import { type CommandLine, shown, type Words } from '../../io/invocation.ts';
import { packagePath } from '../../io/package-files.ts';
import { trapped } from '../../io/trap.ts';
import { tryWrite } from '../../io/whole-file.ts';
import { runPage, runTitle } from '../../report/html/run-page.ts';
import { packRecording } from '../../report/recording/pack.ts';
import { recordRun } from '../../report/recording/record-run.ts';
import type { RunView } from '../../report/recording/run-view.ts';
import type { Case } from '../../run/cases/case-type.ts';
import type { System } from '../../system-interface/system.ts';
import { findSystem } from '../../systems/registry.ts';
import { ownCode } from './own-code.ts';

/** The template in the folder of the compiled program. */
const TEMPLATE = packagePath('dist/page/run.html');

/** Writes the page of a run that can't be repeated, and was recorded when it happened. */
export function writeRecording(file: string, testCase: Case, recording: string, digest: string): void {
  const problem = tryWrite(
    file,
    runPage(template(), { case: null, recording, command: '', digest }, runTitle(testCase)),
  );
  if (problem !== null) throw failure(`${printable(shown(file))}: the page cannot be written (${printable(problem)})`);
}

interface PagedRun {
  readonly testCase: Case;
  readonly system: System;
  /** The words that select this run on a command line. */
  readonly words: Words;
}

/** Returns the page as HTML. The page compares `digest` with that of its own run. */
export function pageOf({ testCase, system, words }: PagedRun, digest: string, commandLine: CommandLine): string {
  const command = commandLine('replay', ...words);
  if (findSystem(system.name) === system) {
    return runPage(template(), { case: testCase, recording: null, command, digest }, runTitle(testCase));
  }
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
