/**
 * Determines the run that a command works with: a case from a file, or the case of a seed, with the changes
 * that the command line requests.
 */
import { printable } from '../../base/printable.ts';
import { subjectName } from '../../campaign/engine/subject-name.ts';
import { usageError } from '../../io/exit.ts';
import { kindOfPath } from '../../io/input-files.ts';
import { flag, shown } from '../../io/invocation.ts';
import { readCase } from '../../loading/case-files.ts';
import { checkValues, readValues } from '../../loading/fixed-values.ts';
import { checkChecker, checkMutant, DEFAULT_STOP_AT, profileOf, swarmOptions } from '../../loading/run-options.ts';
import { knownSystems, loadSystem, systemSource } from '../../loading/systems.ts';
import { valueWords } from '../../loading/value-texts.ts';
import { WHOLE_PROCESS } from '../../loading/whole-process.ts';
import type { Case, StopAt } from '../../run/cases/case-type.ts';
import { drawCase } from '../../run/plans/swarm.ts';
import type { System } from '../../system-interface/system.ts';
import { commandLine } from '../terminal/invocation.ts';

/** The options that select and change the run. */
export interface SubjectRequest {
  /** The file of a case. */
  readonly case?: string | undefined;
  /** The content of the file, if the command has already read it. */
  readonly json?: unknown;
  readonly seed: number | undefined;
  /** A mutant, or `none`. Undefined: as in the case. */
  readonly break: string | undefined;
  readonly profile: string | undefined;
  readonly nodes: number | undefined;
  /** The values of `--set`. */
  readonly set: readonly string[] | undefined;
  readonly stopAt?: StopAt | undefined;
  readonly system: string | undefined;
}

/** A case with its system. `overridden` is true if the command line changed the case. */
export interface Subject {
  readonly testCase: Case;
  readonly system: System;
  /** The words that select this run on a command line. */
  readonly words: readonly (string | number)[];
  readonly overridden: boolean;
}

/**
 * `loaded` is the system that `--system` names. A case can also belong to another known system. `command` is
 * the name of the command, for messages.
 */
export function subjectOf(request: SubjectRequest, loaded: System, command: string): Subject {
  const { case: path, seed } = request;
  if (path !== undefined && seed !== undefined) throw usageError(`${command} takes a case or --seed, not both`);
  if (path !== undefined) return subjectOfFile(path, request, loaded, command);
  if (seed !== undefined) return subjectOfSeed(seed, request, loaded);
  const folder = command === 'replay' ? ', a folder of cases' : '';
  throw usageError(`${command} needs a case file${folder}, or --seed S\nSee ${commandLine(command, '--help')}`);
}

/**
 * Loads the system that `--system` names, and determines the run. `source` says where worker threads find the
 * system of this run.
 */
export async function loadSubject(request: SubjectRequest & { readonly checker: string | undefined }, command: string) {
  const source = systemSource(request.system);
  const loaded = await loadSystem(source, WHOLE_PROCESS);
  const subject = subjectOf(request, loaded, command);
  const { system } = subject;
  checkChecker(system, request.checker);
  return { ...subject, source: system === loaded ? source : ({ type: 'name', name: system.name } as const) };
}

function subjectOfSeed(seed: number, request: SubjectRequest, system: System): Subject {
  const { stopAt, profile: name } = request;
  const mutant = request.break === 'none' ? undefined : request.break;
  checkMutant(system, mutant);
  const profile = profileOf(system, name);
  const { nodes, fixed, fixedBy } = readValues(request.set, request.nodes);
  const options = swarmOptions(mutant, nodes, fixed);
  checkValues(system, profile, options, fixedBy);
  const testCase = drawCase(system, profile, seed, stopAt ?? DEFAULT_STOP_AT, options);
  const words = [
    '--seed',
    seed,
    ...flag('--system', request.system),
    ...flag('--break', mutant),
    ...flag('--profile', name),
    ...flag('--nodes', nodes),
    ...valueWords(fixed),
    ...flag('--stop-at', stopAt),
  ];
  return { testCase, system, words, overridden: false };
}

function subjectOfFile(file: string, request: SubjectRequest, loaded: System, command: string): Subject {
  for (const [option, value] of [
    ['--profile', request.profile],
    ['--nodes', request.nodes],
    ['--set', request.set],
  ] as const) {
    if (value !== undefined) {
      throw usageError(`${option} works only with --seed, because a case contains all of its settings`);
    }
  }
  if (kindOfPath(file) === 'folder') throw usageError(`${command} takes one case; ${printable(file)} is a folder`);
  const { testCase, system } = readCase(file, knownSystems(loaded), request.json);
  if (system.isRepeatable === false) {
    throw usageError(
      `${command}: the runs of ${printable(subjectName(system, request.system))} can't be repeated; ` +
        'its campaigns save a page for each violation (*.recorded.html)',
    );
  }
  if (request.break !== undefined && request.break !== 'none') checkMutant(system, request.break);
  const { mutant: recorded, ...plan } = testCase.plan;
  const mutant = request.break === undefined ? recorded : request.break === 'none' ? undefined : request.break;
  const stopAt = request.stopAt ?? testCase.stopAt;
  const overridden = mutant !== recorded || stopAt !== testCase.stopAt;
  const words = [
    shown(file),
    ...flag('--system', request.system),
    ...flag('--break', request.break),
    ...flag('--stop-at', request.stopAt),
  ];
  const replayed = { ...testCase, plan: { ...plan, ...(mutant === undefined ? {} : { mutant }) }, stopAt };
  return { testCase: replayed, system, words, overridden };
}
