/**
 * `campaign --forever`: runs one round after the other. Each round is a campaign with another profile and
 * with new seeds. It ends at the first new violation, which is shrunk and reported at once. Later rounds
 * treat this violation as known.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { type ListedCampaign, roundText } from '../../report/campaigns/campaigns-text.ts';
import { EXIT, type ExitCode } from '../../io/exit.ts';
import { startHeartbeat } from '../terminal/heartbeat.ts';
import { handleInterrupt } from '../terminal/interrupt.ts';
import type { Output } from '../terminal/output.ts';
import { spanText } from '../terminal/progress.ts';
import type { Series } from '../../campaign/store/series.ts';
import { Store } from '../../campaign/store/store.ts';
import { conduct, type Finished } from '../../campaign/engine/conduct.ts';
import { newSubject } from '../../campaign/engine/prepare.ts';
import type { CampaignRequest } from '../../campaign/engine/request.ts';
import { Rounds } from '../../campaign/engine/rounds.ts';
import { listed } from './stored.ts';
import { printResult } from '../../campaign/engine/records/summary.ts';

/** The campaign stops after this many different signatures, because the system needs fixes first. */
const MOST_KNOWN = 500;

/**
 * Runs until the user stops it, or until `endOf` returns an exit code. `secondsADay` limits the time for
 * seeds and shrinking on each day. Without it, there is no limit.
 */
export async function endless(
  request: CampaignRequest,
  secondsADay: number | undefined,
  output: Output,
): Promise<ExitCode> {
  const subject = await newSubject(request, output);
  const store = new Store(request.out, 'create');
  const rounds = new Rounds(request, subject, store, output);
  const stop = new AbortController();
  const ignoreInterrupt = handleInterrupt(() => {
    stop.abort();
  });
  const budget = dailyBudget(rounds.series, secondsADay, stop.signal);
  const told: ListedCampaign[] = [];
  let code: ExitCode | null = null;
  while (code === null) {
    if (!(await budget.wait(request.heartbeatSeconds, output))) {
      code = EXIT.interrupted;
      break;
    }
    const prepared = await rounds.next(budget.left(), output);
    const {
      writer: { id },
    } = prepared;
    const ended = await conduct(prepared, output, (finished) => {
      printRound(listed(store.row(id)), finished, budget.text(), output);
    });
    const campaign = listed(store.row(id));
    told.push(campaign);
    if (campaign.status === 'ended') rounds.finish(id, ended.summary);
    code = endOf(ended.code, campaign, request, rounds.known.size, output);
  }
  ignoreInterrupt();
  store.close();
  if (output.json) output.result(told, () => '');
  return code;
}

/** Returns the exit code if the endless campaign must stop, or null if it continues. */
function endOf(
  code: ExitCode,
  campaign: ListedCampaign,
  { stopOnFirst }: CampaignRequest,
  known: number,
  output: Output,
): ExitCode | null {
  if (campaign.status !== 'ended') return code;
  if (stopOnFirst && campaign.failed > campaign.knownFailures) return EXIT.violation;
  if (known < MOST_KNOWN) return null;
  output.warn(`the campaign stops, because it has found ${known} different signatures; fix some of them first`);
  return EXIT.violation;
}

/** Prints one line for a round, and the complete result if there are new violations. */
function printRound(campaign: ListedCampaign, { summary, next }: Finished, today: string, output: Output): void {
  if (output.json) return;
  output.result(campaign, () => roundText(campaign, today));
  if (summary.failed > summary.knownFailures) printResult(summary, next, output);
}

/**
 * Limits the time that an endless campaign runs on each calendar day, in local time. The time used so far is
 * read from the store, so a restart does not reset it.
 */
function dailyBudget(series: Series, seconds = Infinity, stop: AbortSignal) {
  const spent = (): number => series.secondsSince(midnight(0).toISOString());
  /** The remaining seconds of today, or 0. */
  const left = (): number => Math.max(0, seconds - spent());
  const text = (): string => `ran ${spanText(spent())}${seconds === Infinity ? '' : ` of ${spanText(seconds)}`} today`;
  const resting = (): string => `${text()}; the next round starts at midnight`;
  /** Waits until there is time left. Returns false if the user stopped the campaign. */
  const wait = async (heartbeatSeconds: number | undefined, output: Output): Promise<boolean> => {
    if (left() === 0) output.note(resting());
    const stopHeartbeat = startHeartbeat(heartbeatSeconds, output, resting);
    while (left() === 0 && !stop.aborted) {
      const waitMs = Math.min(LOOK_MS, midnight(1).getTime() - Date.now() + 1000);
      await sleep(waitMs, undefined, { signal: stop }).catch(() => undefined);
    }
    stopHeartbeat();
    return !stop.aborted;
  };
  return { left, text, wait };
}

/**
 * The longest time between two checks. A single long wait could end at the wrong time if the machine sleeps
 * or its clock is changed.
 */
const LOOK_MS = 60_000;

/** Returns the start of today, or of the day that follows after `days` days. */
function midnight(days: number): Date {
  const time = new Date();
  time.setHours(0, 0, 0, 0);
  time.setDate(time.getDate() + days);
  return time;
}
