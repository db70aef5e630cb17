/**
 * `report DIR`: creates HTML pages for the campaign (`campaign.json`), the table of mutants (`mutants.json`)
 * and the cases in a folder, and writes them to the same folder. It reads all files and creates all pages
 * before it writes the first one.
 */
import { existsSync, readFileSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { printable } from '../../base/printable.ts';
import { type MutantsResult, parseMutantsResult } from '../../campaign/results/mutants-result.ts';
import { type CampaignRecord, parseRecord, RECORD_VERSION } from '../../campaign/results/record.ts';
import { CliError, EXIT, type ExitCode, failure, reasonOf, usageError } from '../../io/exit.ts';
import { kindOfPath } from '../../io/input-files.ts';
import { commandLine, flag, shown } from '../../io/invocation.ts';
import { tryWrite } from '../../io/whole-file.ts';
import { CAMPAIGN_FILE, findCases, MUTANTS_FILE, readCase, type ReadCase } from '../../loading/case-files.ts';
import { pageOf } from '../../loading/pages/page-writer.ts';
import { knownSystems, loadSystem, systemSource } from '../../loading/systems.ts';
import { runUserCode, WHOLE_PROCESS } from '../../loading/whole-process.ts';
import { campaignPage } from '../../report/html/campaign-page.ts';
import { corpusPage } from '../../report/html/corpus-page.ts';
import { otherPages } from '../../report/html/folder-parts.ts';
import { mutantsPage } from '../../report/html/mutants-page.ts';
import { counted } from '../../report/terminal/table.ts';
import { problemText } from '../../run/cases/problems.ts';
import type { CorpusResult } from '../../run/replay-result.ts';
import type { Problem, System } from '../../system-interface/system.ts';
import { runCorpus } from '../runs/corpus.ts';
import type { Output } from '../terminal/output.ts';

export interface ReportRequest {
  readonly folder: string;
  /** Whether existing pages are overwritten. */
  readonly force: boolean;
  readonly system: string | undefined;
}

/** The page to open first. */
export const INDEX = 'index.html';

export async function report(request: ReportRequest, output: Output): Promise<ExitCode> {
  const system = await loadSystem(systemSource(request.system), WHOLE_PROCESS);
  const pages = runUserCode(`--system ${request.system ?? ''}`, () => writePages(request, knownSystems(system)));
  output.result(
    { pages },
    () => `Wrote ${counted(pages.length, 'page')}. Open ${printable(pages[0] ?? '')} in a browser.`,
  );
  return EXIT.passed;
}

/** Writes the pages and returns their files, starting with the page to open first. */
export function writePages(request: ReportRequest, systems: readonly System[]): readonly string[] {
  const { folder, force } = request;
  const pages = pagesOf(readFolder(folder, systems), request.system);
  if (!force) refuseExisting(folder, pages);
  return pages.map(({ name, text }) => {
    const file = join(folder, name);
    const problem = tryWrite(file, text);
    if (problem !== null) throw failure(`${shown(file)}: the page cannot be written (${problem})`);
    return shown(file);
  });
}

interface Page {
  readonly name: string;
  readonly text: string;
}

function pagesOf(
  { name, campaign, mutants, cases }: ReturnType<typeof readFolder>,
  source: string | undefined,
): readonly Page[] {
  const corpus = runCorpus(cases);
  const runs = cases.map((read): Page => runPageOf(read, corpus, source));
  const links = new Map(cases.map(({ file }) => [basename(file), runPageName(file)]));
  const ofCases = (file: string): Page => ({
    name: file,
    text: corpusPage(
      name,
      corpus,
      cases.map(({ testCase }) => testCase),
      links,
    ),
  });
  if (campaign !== null) {
    const told = new Set(
      campaign.summary.violations.flatMap((found) => [found.case, found.shrunk]).map((file) => basename(file ?? '')),
    );
    const others = cases.map(({ file }) => basename(file)).filter((file) => !told.has(file));
    const table = mutants === null ? [] : [{ name: 'mutants.html', title: 'Table of mutants' }];
    return [
      { name: INDEX, text: campaignPage(campaign, links, otherPages(others, links, table)) },
      ...(mutants === null ? [] : [{ name: 'mutants.html', text: mutantsPage(mutants) }]),
      ...runs,
    ];
  }
  if (mutants === null) return [ofCases(INDEX), ...runs];
  const list = cases.length === 0 ? [] : [{ name: 'cases.html', title: counted(cases.length, 'case') }];
  return [
    { name: INDEX, text: mutantsPage(mutants, otherPages([], links, list)) },
    ...list.map((each) => ofCases(each.name)),
    ...runs,
  ];
}

/** Creates the page of a case. It replays the run, and compares the digest with that of this process. */
function runPageOf({ file, testCase, system }: ReadCase, { cases }: CorpusResult, source: string | undefined): Page {
  const entry = cases.find((each) => each.file === shown(file));
  return {
    name: runPageName(file),
    text: pageOf({ testCase, system, words: [shown(file), ...flag('--system', source)] }, entry?.digest ?? ''),
  };
}

function runPageName(file: string): string {
  return `${basename(file, '.json')}.run.html`;
}

/** Reads the cases in a folder. Throws a single error with the problems of all files. */
export function readCases(folder: string, systems: readonly System[]): readonly ReadCase[] {
  const problems: string[] = [];
  const cases = findCases(folder).flatMap((file) => {
    try {
      return [readCase(file, systems)];
    } catch (error) {
      if (!(error instanceof CliError)) throw error;
      problems.push(error.message);
      return [];
    }
  });
  if (problems.length > 0) throw usageError(problems.join('\n'));
  return cases;
}

/** Reads everything in a folder that has a page. Throws if there is nothing. */
function readFolder(folder: string, systems: readonly System[]) {
  if (!existsSync(folder))
    throw usageError(
      `${folder}: this folder does not exist. To create it with a campaign: ` +
        `${commandLine('campaign', '--out', folder)}`,
    );
  if (kindOfPath(folder) !== 'folder')
    throw usageError(
      `${folder}: this is a file, but report needs a folder. To make the page of a single case: ` +
        `${commandLine('replay', folder, '--html', 'run.html')}`,
    );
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

function invalid(file: string, problems: readonly Problem[], advice: string): CliError {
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

function refuseExisting(folder: string, pages: readonly Page[]): void {
  const there = pages.filter(({ name }) => existsSync(join(folder, name))).map(({ name }) => shown(join(folder, name)));
  if (there.length === 0) return;
  throw usageError(
    `${printable(there[0] ?? '')}: this page already ` +
      `exists${there.length === 1 ? '' : ` (and ${there.length - 1} more)`}. Use --force to overwrite it.`,
  );
}
