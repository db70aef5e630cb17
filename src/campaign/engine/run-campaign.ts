/**
 * `whitewater/campaign`: runs campaigns from a script. A campaign here is a guest in the process of the script, so it
 * has threads of its own, prints nothing, and releases everything at its end.
 */
import { packageCommandLine } from '../../io/invocation.ts';
import { guestScope } from '../../loading/user-code.ts';
import type { CampaignSummary } from '../results/summary.ts';
import { ThreadReserve } from '../workers/threads.ts';
import { checkOptions } from './checked-options.ts';
import type { CampaignEvent } from './events.ts';
import type { CampaignOptions } from './options.ts';
import { runCampaignFor } from './start.ts';

export { WhitewaterError } from '../../io/exit.ts';
export type { CampaignSummary, FoundViolation } from '../results/summary.ts';
export type { CampaignEvent, CampaignProgress } from './events.ts';
export type { CampaignHooks, CampaignOptions, DefiningOptions } from './options.ts';

/**
 * Runs a campaign like `whitewater campaign`, and returns the summary that the command prints with `--json`. Several
 * campaigns can run at the same time.
 *
 * Violations do not reject the promise; the summary lists them. Neither does a problem that stops a running campaign,
 * such as a full disk; the summary then has an `error`.
 *
 * @throws WhitewaterError if the campaign can't start, for example because an option is invalid, the system can't be
 * loaded or the store can't be opened. Also throws what `onEvent` and `onViolation` throw.
 */
export async function runCampaign(options: CampaignOptions = {}): Promise<CampaignSummary> {
  checkOptions(options);
  const ended = new AbortController();
  const reserve = new ThreadReserve();
  const caller = { commandLine: packageCommandLine, scope: guestScope(ended.signal), reserve, reporterFiles: [] };
  const stop = new AbortController();
  const abort = (): void => {
    stop.abort();
  };
  options.signal?.addEventListener('abort', abort, { signal: ended.signal });
  if (options.signal?.aborted === true) abort();
  const thrown: unknown[] = [];
  // Timers emit events too. An error in one of them would end the process.
  const onEvent = (event: CampaignEvent): void => {
    try {
      if (thrown.length === 0) options.onEvent?.(event);
    } catch (error) {
      thrown.push(error);
      abort();
    }
  };
  try {
    const { summary } = await runCampaignFor(caller, { ...options, signal: stop.signal, onEvent });
    if (thrown.length > 0) throw thrown[0];
    return summary;
  } finally {
    ended.abort();
    await reserve.close();
  }
}
