// A small campaign that finds a violation and makes its pages. The tests of a file share one, which runs when the first
// of them asks for it.

import { cpSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { CampaignRecord } from '../../src/campaign/results/record.ts';
import { type Ended, folder, whitewater } from './program.ts';

export const FEW_SEEDS = [
  'campaign',
  '--break',
  'commit-prior-term',
  '--seeds',
  '3',
  '--shrink-attempts',
  '0',
] as const;

interface Found {
  readonly path: string;
  readonly ended: Ended;
}

let found: Promise<Found> | undefined;

/** Folders are removed after each test file, but modules may be shared between files. */
export async function foundIn(): Promise<Found> {
  if (found === undefined || !existsSync((await found).path)) found = find();
  return found;
}

async function find(): Promise<Found> {
  const path = folder();
  const ended = await whitewater(...FEW_SEEDS, '--out', path, '--jobs', '1', '--html', '--json');
  if (ended.code !== 1) throw new Error(ended.stderr);
  return { path, ended };
}

/** A copy of the campaign's folder, which a test may change. */
export async function copyOf(): Promise<string> {
  const path = folder();
  cpSync((await foundIn()).path, path, { recursive: true });
  return path;
}

export function recordIn(path: string): CampaignRecord {
  return JSON.parse(readFileSync(join(path, 'campaign.json'), 'utf8')) as CampaignRecord;
}

export function pagesOf(stdout: string): readonly string[] {
  return (JSON.parse(stdout) as { readonly pages: readonly string[] }).pages;
}
