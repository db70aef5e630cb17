/**
 * Creates HTML pages for the campaign (`campaign.json`), the table of mutants (`mutants.json`) and the cases in a
 * folder, and writes them to the same folder. It reads all files and creates all pages before it writes the first one.
 */
import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { printable } from '../../../base/printable.ts';
import { failure, usageError } from '../../../io/exit.ts';
import { type CommandLine, flag, shown } from '../../../io/invocation.ts';
import { tryWrite } from '../../../io/whole-file.ts';
import type { ReadCase } from '../../../loading/case-files.ts';
import { runCorpus } from '../../../loading/corpus.ts';
import { pageOf } from '../../../loading/pages/page-writer.ts';
import { campaignPage } from '../../../report/html/campaign-page.ts';
import { corpusPage } from '../../../report/html/corpus-page.ts';
import { otherPages } from '../../../report/html/folder-parts.ts';
import { mutantsPage } from '../../../report/html/mutants-page.ts';
import { counted } from '../../../report/terminal/table.ts';
import type { CorpusResult } from '../../../run/replay-result.ts';
import type { System } from '../../../system-interface/system.ts';
import { type FolderContents, readFolder } from './folder-contents.ts';

export interface ReportRequest {
  readonly folder: string;
  /** Whether existing pages are overwritten. */
  readonly force: boolean;
  readonly system: string | undefined;
}

/** The page to open first. */
export const INDEX = 'index.html';

/** Writes the pages and returns their files, starting with the page to open first. */
export function writePages(
  request: ReportRequest,
  systems: readonly System[],
  commandLine: CommandLine,
): readonly string[] {
  const { folder, force } = request;
  const pages = pagesOf(readFolder(folder, systems, commandLine), request.system, commandLine);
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
  { name, campaign, mutants, cases }: FolderContents,
  source: string | undefined,
  commandLine: CommandLine,
): readonly Page[] {
  const corpus = runCorpus(cases, commandLine);
  const runs = cases.map((read): Page => runPageOf(read, corpus, source, commandLine));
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
    const listed = new Set(
      campaign.summary.violations.flatMap((found) => [found.case, found.shrunk]).map((file) => basename(file ?? '')),
    );
    const others = cases.map(({ file }) => basename(file)).filter((file) => !listed.has(file));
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
function runPageOf(
  { file, testCase, system }: ReadCase,
  { cases }: CorpusResult,
  source: string | undefined,
  commandLine: CommandLine,
): Page {
  const entry = cases.find((each) => each.file === shown(file));
  return {
    name: runPageName(file),
    text: pageOf(
      { testCase, system, words: [shown(file), ...flag('--system', source)] },
      entry?.digest ?? '',
      commandLine,
    ),
  };
}

function runPageName(file: string): string {
  return `${basename(file, '.json')}.run.html`;
}

function refuseExisting(folder: string, pages: readonly Page[]): void {
  const there = pages.filter(({ name }) => existsSync(join(folder, name))).map(({ name }) => shown(join(folder, name)));
  if (there.length === 0) return;
  throw usageError(
    `${printable(there[0] ?? '')}: this page already ` +
      `exists${there.length === 1 ? '' : ` (and ${there.length - 1} more)`}. Use --force to overwrite it.`,
  );
}
