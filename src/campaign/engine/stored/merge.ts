/**
 * Combines the shards of a campaign, or campaigns with consecutive seeds. The result, including
 * the digest, is the same as that of a single campaign with all these seeds.
 */
import { copyFileSync, existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { printable } from '../../../base/printable.ts';
import { WhitewaterError, type ExitCode, failure, reasonOf, usageError } from '../../../io/exit.ts';
import type { Messages } from '../../../io/messages.ts';
import { makeFolder } from '../../../io/whole-file.ts';
import type { Advice } from '../../../report/terminal/advice.ts';
import { CampaignFold } from '../../results/fold.ts';
import type { CampaignSummary } from '../../results/summary-type.ts';
import type { StoredSettings } from '../../store/settings.ts';
import { Store } from '../../store/store.ts';
import type { CampaignRow, StoredCampaign, StoredShrunk } from '../../store/stored-campaign.ts';
import { afterFindings } from '../out-folder/advice.ts';
import { type SavedCases, storedCases } from '../out-folder/saved-cases.ts';
import { exitCodeOf, storedSummary } from '../out-folder/summary.ts';
import { writeRecord } from '../records/write-record.ts';
import type { StoreOptions } from '../request.ts';
import { MOST_SHRUNK } from '../shrinking.ts';
import { requestOf } from '../stored-request.ts';
import { findParts, type Part } from './parts.ts';

export interface Merged {
  readonly summary: CampaignSummary;
  readonly next: Advice;
  /** Why `campaign.json` could not be written, or null. */
  readonly problem: string | null;
  readonly exitCode: ExitCode;
}

/**
 * `given` contains folders with a store, or single campaigns in them (`DIR#ID`). The merged campaign is stored
 * in the folder `place.out`.
 */
export function mergeCampaigns(given: readonly string[], place: StoreOptions, messages: Messages): Merged {
  const { out, commandLine } = place;
  const parts = findParts(given, place);
  const [first, last] = [parts[0], parts.at(-1)];
  if (first === undefined || last === undefined) throw usageError('merge needs the folders of the shards');
  const {
    row: { settings },
  } = first;
  const fold = new CampaignFold(first.row.first_seed, new Set(Object.keys(settings.knownSignatures)), settings.stopAt);
  const stored = parts.map(({ store, id }) => store.read(id, { before: fold }));
  const joined: StoredSettings = {
    ...settings,
    seeds: fold.seeds,
    seconds: null,
    from: fold.firstSeed,
    shard: null,
    merged: true,
  };
  const shrunk = shrunkOf(fold, stored);
  copyCases(parts, fold, shrunk, storedCases(joined, place), out);
  const store = new Store(out, 'create', commandLine);
  const sum = (of: (row: CampaignRow) => number): number => parts.reduce((total, { row }) => total + of(row), 0);
  const id = store.join(joined, parts, {
    fold,
    stopped: last.row.stopped,
    shrunk,
    wallSeconds: sum((row) => row.wall_seconds),
    wallSecondsShrinking: sum((row) => row.wall_seconds_shrinking),
  });
  const merged = store.read(id, { forSummary: true });
  store.close();
  const request = requestOf(joined, place);
  const summary = storedSummary(merged, place);
  const next = afterFindings(request, id, summary, merged.shrunk);
  const problem = writeRecord(
    request,
    { summary, figures: fold.figures.figures(fold.coverage.curve()), next },
    [],
    messages,
  );
  return { summary, next, problem, exitCode: exitCodeOf(summary, problem, fold.broken) };
}

/**
 * Returns the shrunk cases of the first signatures, which are those that a single campaign would shrink. Each
 * one comes from the part that contains the first seed with this signature.
 */
function shrunkOf(fold: CampaignFold, parts: readonly StoredCampaign[]): ReadonlyMap<string, StoredShrunk> {
  const firsts = new Map<string, number>();
  for (const {
    seed,
    violation: { signature },
  } of fold.findings) {
    if (!firsts.has(signature)) firsts.set(signature, seed);
  }
  return new Map(
    [...firsts].slice(0, MOST_SHRUNK).flatMap(([signature, seed]) => {
      const small = parts.find(({ row }) => seed < row.first_seed + row.seeds)?.shrunk.get(signature);
      return small === undefined ? [] : [[signature, small]];
    }),
  );
}

/** Copies the existing case files. If a file is missing, its run can still be replayed by the seed. */
function copyCases(
  parts: readonly Part[],
  fold: CampaignFold,
  shrunk: ReadonlyMap<string, StoredShrunk>,
  cases: SavedCases,
  out: string,
): void {
  const found = fold.findings.map(({ seed }) => ({ seed, name: cases.nameOf(seed) }));
  const small = [...shrunk].map(([signature, { file: name }]) => ({
    seed: fold.findings.find(({ violation }) => violation.signature === signature)?.seed ?? 0,
    name,
  }));
  for (const { seed, name } of [...found, ...small]) {
    // The folder of another part can contain an older file with the same name.
    const source = join(parts.find(({ row }) => seed < row.first_seed + row.seeds)?.store.folder ?? out, name);
    if (!existsSync(source) || resolve(source) === resolve(out, name)) continue;
    try {
      makeFolder(resolve(out));
      copyFileSync(source, join(out, name));
    } catch (error) {
      if (error instanceof WhitewaterError) throw error;
      throw failure(
        `${printable(join(out, name))}: the case cannot be copied (${reasonOf(error)}); ` +
          'choose another folder with --out DIR',
      );
    }
  }
}
