/**
 * `whitewater/campaign`: runs campaigns from a script. A campaign shares the process with the script, so it has threads
 * of its own, prints nothing, and releases everything at its end.
 */
import { EXIT } from '../../io/exit.ts';
import { packageCommandLine } from '../../io/invocation.ts';
import { guestScope } from '../../loading/user-code.ts';
import type { CampaignSummary } from '../results/summary-type.ts';
import { ThreadReserve } from '../workers/threads.ts';
import { checkedOptions } from './checked-options.ts';
import type { CampaignEvent } from './events.ts';
import type { CampaignOptions } from './options.ts';
import { runCampaignFor } from './start.ts';

export { WhitewaterError } from '../../io/exit.ts';
export type {
  CampaignSummary,
  CoverageFigures,
  FoundViolation,
  ShrunkCase,
  SignatureSummary,
  UndecidedRun,
} from '../results/summary-type.ts';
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
  const checked = checkedOptions(options);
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
  const deliver = async (event: CampaignEvent): Promise<void> => {
    try {
      if (thrown.length === 0) await options.onEvent?.(event);
    } catch (error) {
      thrown.push(error);
      abort();
    }
  };
  // The campaign does not wait for an asynchronous `onEvent`, but its result does, so that no error gets lost.
  let delivered = Promise.resolve();
  const onEvent = (event: CampaignEvent): void => {
    const delivery = deliver(event);
    delivered = delivered.then(async () => delivery);
  };
  const onViolation = options.onViolation?.bind(options);
  try {
    const { summary, exitCode } = await runCampaignFor(caller, {
      ...checked,
      signal: stop.signal,
      onEvent,
      onViolation,
    });
    await delivered;
    if (thrown.length > 0) throw thrown[0];
    // The summary is complete before `onViolation` is called, but these calls can be interrupted too.
    return exitCode === EXIT.interrupted ? { ...summary, interrupted: true } : summary;
  } finally {
    ended.abort();
    await reserve.close();
  }
}
