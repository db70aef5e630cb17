/**
 * `campaign --out DIR`: writes `campaign.json` to this folder, whether the campaign was completed,
 * interrupted or failed. With `--html`, it also writes the pages.
 */
import { existsSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { printable } from '../../../base/printable.ts';
import { WhitewaterError, reasonOf, usageError } from '../../../io/exit.ts';
import { shown } from '../../../io/invocation.ts';
import type { Messages } from '../../../io/messages.ts';
import { writeWhole } from '../../../io/whole-file.ts';
import { CAMPAIGN_FILE } from '../../../loading/case-files.ts';
import { programVersion } from '../../../run/version.ts';
import type { System } from '../../../system-interface/system.ts';
import { formatRecord, type NewRecord } from '../../results/record.ts';
import { sameAgain } from '../out-folder/advice.ts';
import { readCases } from '../out-folder/folder-contents.ts';
import { INDEX, writePages } from '../out-folder/folder-pages.ts';
import type { CampaignRequest } from '../request.ts';

/** The results of a campaign. */
type FinishedCampaign = Pick<NewRecord, 'summary' | 'figures' | 'next'>;

/**
 * Checks the output folder before anything is run. It must not be a file. Existing pages are overwritten only
 * with --force, and the cases in the folder must be valid, because the pages include them. Files of reporters
 * must not be in this folder, because they would be read as cases.
 */
export function checkFolder(
  { html, force, continues, out }: CampaignRequest,
  systems: readonly System[],
  reporterFiles: readonly string[],
): void {
  if (existsSync(out) && !statSync(out).isDirectory()) {
    throw usageError(`--out ${printable(out)}: is a file, not a folder`);
  }
  const stray = reporterFiles.find(
    (file) => dirname(resolve(file)) === resolve(out) && (file.endsWith('.json') || basename(file) === INDEX),
  );
  if (stray !== undefined) {
    throw usageError(
      `--reporter-file ${printable(stray)}: a file in the folder of the cases would be read as one of them; ` +
        'choose another folder',
    );
  }
  const index = join(out, INDEX);
  if (html && existsSync(out)) readCases(out, systems);
  if (html && !force && !continues && existsSync(index)) {
    throw usageError(
      `--html: ${printable(shown(index))} already exists; ` +
        'overwrite it with --force, or choose another folder with --out DIR',
    );
  }
}

/** Returns an error message, or null on success. */
export function writeRecord(
  request: CampaignRequest,
  ended: FinishedCampaign,
  systems: readonly System[],
  messages: Messages,
): string | null {
  const folder = resolve(request.out);
  try {
    writeWhole(join(folder, CAMPAIGN_FILE), recordText(request, ended));
    if (!request.html) return null;
    const [index = ''] = writePages({ folder, force: true, system: request.system }, systems, request.commandLine);
    messages.note(`open ${printable(index)} in a browser`);
    return null;
  } catch (error) {
    if (error instanceof WhitewaterError) return error.message;
    return (
      `${printable(shown(join(folder, CAMPAIGN_FILE)))}: the results cannot be written (${reasonOf(error)}); ` +
      'choose another folder with --out DIR'
    );
  }
}

function recordText(request: CampaignRequest, { summary, figures, next }: FinishedCampaign): string {
  const { seeds = null, seconds = null, from, nodes = null, stopAt, stopOnFirst, known = null, jobs } = request;
  return formatRecord({
    programVersion,
    wallNodeVersion: process.version,
    wallWorkers: jobs,
    settings: { seeds, seconds, from, nodes, stopAt, stopOnFirst, known },
    repeat: sameAgain(request, summary.seeds),
    next,
    summary,
    figures,
  });
}
