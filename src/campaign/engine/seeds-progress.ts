/** Describes how far the seeds of a campaign have come. */
import { printable } from '../../base/printable.ts';
import { type ProgressState, spanText } from '../../io/progress.ts';
import type { CampaignFold } from '../results/fold.ts';
import type { CampaignRequest, CampaignSubject } from './request.ts';

interface SeedsState {
  /** The number of the campaign in the store, or null. */
  readonly id: number | null;
  readonly fold: CampaignFold;
  readonly wallSeconds: number;
  readonly mostSeconds: number;
}

export function seedsProgress(
  { seeds: wanted = Infinity, guided }: CampaignRequest,
  { known, profile }: CampaignSubject,
  { id, fold: { seeds, failed, knownFailures }, wallSeconds, mostSeconds }: SeedsState,
): ProgressState {
  const rate = seeds / Math.max(wallSeconds, 0.001);
  const leftSeconds = Math.min(mostSeconds - wallSeconds, seeds === 0 ? Infinity : (wanted - seeds) / rate);
  const left = Number.isFinite(leftSeconds) ? `${spanText(leftSeconds)} left` : '...';
  const ofKnown = known.size === 0 ? '' : ` (${knownFailures} known)`;
  const count = `${failed === 1 ? '1 violation' : `${failed} violations`}${ofKnown}`;
  const name = `${id === null ? '' : `campaign ${id}, `}${printable(profile.name)}`;
  const text = `${name} | ${seeds} ${guided ? 'runs' : 'seeds'}, ${Math.round(rate)}/s | ${count} | ${left}`;
  return { part: Math.max(wallSeconds / mostSeconds, seeds / wanted), text };
}
