/**
 * Limits the time that an endless campaign runs on each calendar day, in local time. The time used so far is
 * read from the store, so a restart does not reset it.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { spanText } from '../../io/progress.ts';
import type { Series } from '../store/series.ts';

/**
 * The longest time between two checks. A single long wait could end at the wrong time if the machine sleeps
 * or its clock is changed.
 */
const LOOK_MS = 60_000;

export interface DailyBudget {
  /** Returns the remaining seconds of today, or 0. */
  readonly left: () => number;
  /** Describes how much of the budget is used. */
  readonly text: () => string;
  /** Waits until there is time left, or until `stop` is aborted. */
  readonly wait: (stop: AbortSignal) => Promise<void>;
}

export function dailyBudget(series: Series, seconds = Infinity): DailyBudget {
  const spent = (): number => series.secondsSince(midnight(0).toISOString());
  const left = (): number => Math.max(0, seconds - spent());
  const text = (): string => `ran ${spanText(spent())}${seconds === Infinity ? '' : ` of ${spanText(seconds)}`} today`;
  const wait = async (stop: AbortSignal): Promise<void> => {
    while (left() === 0 && !stop.aborted) {
      const waitMs = Math.min(LOOK_MS, midnight(1).getTime() - Date.now() + 1000);
      await sleep(waitMs, undefined, { signal: stop }).catch(() => undefined);
    }
  };
  return { left, text, wait };
}

/** Returns the start of today, or of the day that follows after `days` days. */
function midnight(days: number): Date {
  const time = new Date();
  time.setHours(0, 0, 0, 0);
  time.setDate(time.getDate() + days);
  return time;
}
