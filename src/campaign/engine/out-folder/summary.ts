/**
 * Creates the summary of a campaign, whether it has just run, was stored, or was merged.
 */
import { join } from 'node:path';
import { EXIT, type ExitCode } from '../../../io/exit.ts';
import { shown } from '../../../io/invocation.ts';
import { valueTexts } from '../../../loading/value-texts.ts';
import { GENERATION } from '../../guidance/guided-search.ts';
import type { CampaignFold } from '../../results/fold.ts';
import { type CampaignCourse, summarise } from '../../results/summary.ts';
import type { CampaignSummary, ShrunkCase } from '../../results/summary-type.ts';
import type { StoredSettings } from '../../store/settings.ts';
import type { StoredCampaign, StoredShrunk } from '../../store/stored-campaign.ts';
import type { StoreOptions } from '../request.ts';
import { type SavedCases, storedCases } from './saved-cases.ts';

/** `broken` is the number of seeds on which the program itself failed. */
export function exitCodeOf(summary: CampaignSummary, error: string | null, broken: number): ExitCode {
  if (error !== null) return EXIT.failure;
  if (summary.interrupted) return EXIT.interrupted;
  if (summary.failed > summary.knownFailures) return EXIT.violation;
  if (broken > 0) return EXIT.failure;
  return summary.unknown > 0 || summary.seeds === 0 ? EXIT.unknown : EXIT.passed;
}

/** The results of a campaign. If `coverage` is null, it is calculated from `fold`. */
export interface CampaignResults extends Omit<CampaignCourse, 'saved' | 'known' | 'shrunk'> {
  readonly fold: CampaignFold;
  /** The shrunk cases by signature. */
  readonly shrunk: ReadonlyMap<string, StoredShrunk>;
  readonly corpusSize: number;
}

export function summaryOf(
  { setup, guided, fixed, knownSignatures }: StoredSettings,
  cases: SavedCases,
  results: CampaignResults,
): CampaignSummary {
  const { fold, shrunk, corpusSize, ...course } = results;
  const guidance = guided ? { generations: Math.ceil(fold.seeds / GENERATION), corpusSize } : null;
  const files = [...fold.findings, ...(guided ? fold.undecided : [])].map(
    ({ seed }) => [seed, cases.find(seed)] as const,
  );
  const small = [...shrunk].map(([signature, { playable: _, file, ...each }]): [string, ShrunkCase] => [
    signature,
    { ...each, file: shown(join(cases.folder, file)) },
  ]);
  return summarise(
    fold,
    { ...setup, ...(fixed === undefined ? {} : { set: valueTexts(fixed) }), guidance },
    {
      ...course,
      saved: new Map(files),
      known: new Map(Object.entries(knownSignatures).map(([signature, file]) => [signature, shown(file)])),
      shrunk: new Map(small),
    },
  );
}

/** Returns the summary of a campaign that is stored in the folder `place.out`. */
export function storedSummary(
  { row, fold, shrunk, corpusSize, coverage }: StoredCampaign,
  place: StoreOptions,
): CampaignSummary {
  const { settings } = row;
  return summaryOf(settings, storedCases(settings, place), {
    fold,
    shrunk,
    corpusSize,
    coverage,
    interrupted: row.status === 'running' || row.status === 'interrupted',
    wallSeconds: row.wall_seconds,
    wallSecondsShrinking: row.wall_seconds_shrinking,
    error: row.error,
  });
}
