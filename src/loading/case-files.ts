/**
 * Reads, finds, names and writes case files.
 */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { hashText } from '../base/digest.ts';
import { printable } from '../base/printable.ts';
import { readJson } from '../io/case-json.ts';
import { failure, usageError } from '../io/exit.ts';
import { tryWrite } from '../io/whole-file.ts';
import { formatCase, parseCase } from '../run/cases/case.ts';
import type { Case, StopAt } from '../run/cases/case-type.ts';
import { problemText } from '../run/cases/problems.ts';
import type { FixedValues, System } from '../system-interface/system.ts';
import { DEFAULT_STOP_AT } from './run-options.ts';

/** The maximum number of problems that are printed for one file. The others are only counted. */
const MOST_PROBLEMS = 5;

/** Files with results, which are in the same folder as cases but are not cases. */
export const CAMPAIGN_FILE = 'campaign.json';
export const MUTANTS_FILE = 'mutants.json';
const RESULTS: readonly string[] = [CAMPAIGN_FILE, MUTANTS_FILE];

export interface ReadCase {
  readonly file: string;
  readonly testCase: Case;
  readonly system: System;
}

/** Reads and checks a case. `json` is the content of the file if it was read before. */
export function readCase(file: string, systems: readonly System[], json: unknown = readJson(file)): ReadCase {
  const parsed = parseCase(json, systems);
  if (parsed.ok) return { file, testCase: parsed.testCase, system: parsed.system };
  const name = printable(file);
  const lines = parsed.problems.slice(0, MOST_PROBLEMS).map((problem) => `${name}: ${problemText(problem)}`);
  const more = parsed.problems.length - lines.length;
  const unknown = parsed.problems.find(({ path }) => path === 'plan.system');
  const advice =
    unknown?.value === 'maelstrom'
      ? 'This case belongs to a program. Add --system maelstrom:FILE, with the program of its nodes.'
      : 'If the case belongs to your own system or library, add --system with a file (FILE.js, ' +
        'FILE.so) or a program ("pipe:COMMAND").';
  throw usageError(
    [
      ...lines,
      ...(more > 0 ? [`${name}: and ${more} more problems`] : []),
      ...(unknown === undefined ? [] : [advice]),
    ].join('\n'),
  );
}

/** Returns the case files of a folder, sorted by name. Throws if there are none. */
export function casesIn(folder: string): readonly string[] {
  const files = findCases(folder);
  if (files.length === 0) throw usageError(`${printable(folder)}: contains no cases (files that end in .json)`);
  return files;
}

/** Returns the case files of a folder, sorted by name. */
export function findCases(folder: string): readonly string[] {
  return readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isFile() && entry.name.endsWith('.json') && !RESULTS.includes(entry.name))
    .map((entry) => join(folder, entry.name))
    .sort();
}

/** Everything that determines the case of a seed. Different values give different file names. */
export interface SeedDraw {
  readonly system: string;
  readonly mutant: string | undefined;
  /** The file name of the program that the nodes run. Undefined: the system has its own code. */
  readonly program?: string | undefined;
  readonly stopAt: StopAt;
  readonly profile: string;
  /** Undefined: drawn from the seed. */
  readonly nodes: number | undefined;
  readonly fixed?: FixedValues | undefined;
  readonly seed: number;
  /** The first run of a guided search, in which `seed` is only a run's number. Undefined for normal seeds. */
  readonly search?: number | undefined;
}

/** Returns the file name for the case of a seed: without colons or slashes, and always the same. */
export function caseFileName({
  system,
  mutant,
  program,
  stopAt,
  profile,
  nodes,
  fixed,
  seed,
  search,
}: SeedDraw): string {
  const words = [
    system,
    mutant ?? program ?? 'correct',
    profile,
    ...(nodes === undefined ? [] : ['nodes', String(nodes)]),
    ...(fixed === undefined ? [] : ['set', (hashText(JSON.stringify(fixed)) >>> 0).toString(16).padStart(8, '0')]),
    ...(stopAt === DEFAULT_STOP_AT ? [] : ['stop-at', stopAt]),
    ...(search === undefined ? ['seed'] : ['guided', String(search), 'run']),
    String(seed),
  ];
  return `${words.map((word) => word.replaceAll(/[^\w.-]+/g, '_')).join('-')}.json`;
}

/** Returns the file name for the shrunk version of a case. */
export function shrunkName(file: string): string {
  return `${file.replace(/\.json$/, '')}.shrunk.json`;
}

/**
 * Writes a case to a file, and creates the folder if necessary. After an error, there is no incomplete file.
 * `option` is the option that names the folder, for the error message.
 */
export function saveCase(folder: string, name: string, testCase: Case, option: string): string {
  const file = join(folder, name);
  const problem = tryWrite(file, formatCase(testCase));
  if (problem !== null) {
    throw failure(
      `${printable(file)}: the case can't be saved (${printable(problem)}); choose another folder with ${option}`,
    );
  }
  return file;
}
