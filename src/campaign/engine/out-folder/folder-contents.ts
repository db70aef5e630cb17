/** Reads and checks the results and the cases in a folder. */
import { existsSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { printable } from '../../../base/printable.ts';
import { WhitewaterError, reasonOf, usageError } from '../../../io/exit.ts';
import { kindOfPath } from '../../../io/input-files.ts';
import { type CommandLine, shown } from '../../../io/invocation.ts';
import { CAMPAIGN_FILE, findCases, MUTANTS_FILE, readCase, type ReadCase } from '../../../loading/case-files.ts';
import { problemText } from '../../../run/cases/problems.ts';
import type { Problem, System } from '../../../system-interface/system.ts';
import { type MutantsResult, parseMutantsResult } from '../../results/mutants-result.ts';
import { type CampaignRecord, parseRecord, RECORD_VERSION } from '../../results/record.ts';

export interface FolderContents {
  /** The name of the folder for people. */
  readonly name: string;
  readonly campaign: CampaignRecord | null;
  readonly mutants: MutantsResult | null;
  readonly cases: readonly ReadCase[];
}

/** Reads the cases in a folder. Throws a single error with the problems of all files. */
export function readCases(folder: string, systems: readonly System[]): readonly ReadCase[] {
  const problems: string[] = [];
  const cases = findCases(folder).flatMap((file) => {
    try {
      return [readCase(file, systems)];
    } catch (error) {
      if (!(error instanceof WhitewaterError)) throw error;
      problems.push(error.message);
      return [];
    }
  });
  if (problems.length > 0) throw usageError(problems.join('\n'));
  return cases;
}

/** Reads everything in a folder that has a page. Throws if there is nothing. */
export function readFolder(folder: string, systems: readonly System[], commandLine: CommandLine): FolderContents {
  if (!existsSync(folder)) {
    throw usageError(
      `${folder}: this folder does not exist. To create it with a campaign: ` +
        commandLine('campaign', '--out', folder),
    );
  }
  if (kindOfPath(folder) !== 'folder') {
    throw usageError(
      `${folder}: this is a file, but report needs a folder. To make the page of a single case: ` +
        commandLine('replay', folder, '--html', 'run.html'),
    );
  }
  const campaign = readRecord(join(folder, CAMPAIGN_FILE));
  const mutants = readMutants(join(folder, MUTANTS_FILE));
  const cases = readCases(folder, systems);
  if (campaign === null && mutants === null && cases.length === 0) {
    throw usageError(
      `${folder}: there is nothing to report, because the folder has no ${CAMPAIGN_FILE}, ` +
        `no ${MUTANTS_FILE} and no cases.\n` +
        `To run a campaign there: ${commandLine('campaign', '--out', folder)}`,
    );
  }
  return { name: shown(folder), campaign, mutants, cases };
}

/** Returns null if there is no such file. */
function readRecord(file: string): CampaignRecord | null {
  const json = readIfThere(file);
  if (json === undefined) return null;
  const parsed = parseRecord(json);
  if (parsed.ok) return parsed.record;
  if ('problems' in parsed) throw invalid(file, parsed.problems, 'Run the campaign again.');
  throw usageError(
    `${file}: written by a later version of this program (format ${parsed.newer}; ` +
      `this version reads up to ${RECORD_VERSION}). ` +
      'Use that version, or run the campaign again with this one.',
  );
}

function readMutants(file: string): MutantsResult | null {
  const json = readIfThere(file);
  if (json === undefined) return null;
  const parsed = parseMutantsResult(json);
  if (parsed.ok) return parsed.value;
  throw invalid(file, parsed.problems, 'Run `mutants` again.');
}

function invalid(file: string, problems: readonly Problem[], advice: string): WhitewaterError {
  const lines = problems.slice(0, 5).map((problem) => `${file}: ${problemText(problem)}`);
  return usageError(
    [
      ...lines,
      ...(problems.length > 5 ? [`${file}: and ${problems.length - 5} more problems`] : []),
      `The file was edited, or written by another version of this program. ${advice}`,
    ].join('\n'),
  );
}

/** The size limit, which is far above the size of the largest campaign. */
const MOST_BYTES = 64 * 1024 * 1024;

/** Returns undefined if there is no such file. */
function readIfThere(file: string): unknown {
  if (!existsSync(file)) return undefined;
  let text;
  try {
    const { size } = statSync(file);
    if (size > MOST_BYTES) throw new Error(`it has ${size} bytes; the limit is ${MOST_BYTES}`);
    text = readFileSync(file, 'utf8');
  } catch (error) {
    throw usageError(`${file}: cannot be read (${reasonOf(error)})`);
  }
  try {
    return JSON.parse(text);
  } catch (error) {
    throw usageError(
      `${file}: not valid JSON (${printable(reasonOf(error).slice(0, 300))}). Run the command that wrote it again.`,
    );
  }
}
