/**
 * `campaign --forever`: runs one round after the other. Each round is a campaign with another profile and
 * with new seeds. It ends at the first new violation, which is shrunk and reported at once. Later rounds
 * treat this violation as known.
 */
import { contextOf } from '../../campaign/engine/context.ts';
import { dailyBudget, type DailyBudget } from '../../campaign/engine/daily-budget.ts';
import { newRequest } from '../../campaign/engine/new-request.ts';
import type { CampaignOptions } from '../../campaign/engine/options.ts';
import { newSubject } from '../../campaign/engine/prepare.ts';
import type { CampaignRequest } from '../../campaign/engine/request.ts';
import { Rounds } from '../../campaign/engine/rounds.ts';
import { runPrepared } from '../../campaign/engine/run-prepared.ts';
import { listed } from '../../campaign/engine/stored/listed.ts';
import { Store } from '../../campaign/store/store.ts';
import { EXIT, type ExitCode } from '../../io/exit.ts';
import { type ListedCampaign, roundText } from '../../report/campaigns/campaigns-text.ts';
import { startHeartbeat } from '../terminal/heartbeat.ts';
import { handleInterrupt } from '../terminal/interrupt.ts';
import type { Output } from '../terminal/output.ts';
import { printResult } from './print-result.ts';
import { callerOf, type Terminal, terminalHooks } from './terminal-hooks.ts';

/** The campaign stops after this many different signatures, because the system needs fixes first. */
const MOST_KNOWN = 500;

/**
 * Runs until the user stops it, or until `endOf` returns an exit code. `secondsADay` limits the time for
 * seeds and shrinking on each day. Without it, there is no limit.
 */
export async function endless(
  options: CampaignOptions,
  secondsADay: number | undefined,
  terminal: Terminal,
): Promise<ExitCode> {
  const { output } = terminal;
  const caller = callerOf(terminal);
  const request = newRequest(options, caller);
  const preparing = { ...contextOf(caller, {}), note: output.note, warn: output.warn };
  const subject = await newSubject(request, preparing);
  const store = new Store(request.out, 'create', caller.commandLine);
  const rounds = new Rounds(request, subject, store, output);
  const stop = new AbortController();
  const ignoreInterrupt = handleInterrupt(() => {
    stop.abort();
  });
  const budget = dailyBudget(rounds.series, secondsADay);
  const finished: ListedCampaign[] = [];
  let code: ExitCode | null = null;
  while (code === null && (await rest(budget, stop.signal, terminal))) {
    const prepared = await rounds.next(budget.left(), preparing);
    const { id } = prepared.writer;
    const hooks = terminalHooks(terminal, (summary, next) => {
      if (output.json) return;
      const round = listed(store.row(id));
      output.result(round, () => roundText(round, budget.text()));
      if (summary.failed > summary.knownFailures) printResult(summary, next, output);
    });
    const ended = await runPrepared(prepared, contextOf(caller, hooks));
    const campaign = listed(store.row(id));
    finished.push(campaign);
    if (campaign.status === 'ended') rounds.finish(id, ended.summary);
    code = endOf(ended.exitCode, campaign, request, rounds.known.size, output);
  }
  ignoreInterrupt();
  store.close();
  if (output.json) output.result(finished, () => '');
  return code ?? EXIT.interrupted;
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

/** Waits until there is time left today. Returns false if the user stopped the campaign. */
async function rest(budget: DailyBudget, stop: AbortSignal, { output, heartbeatSeconds }: Terminal): Promise<boolean> {
  const resting = (): string => `${budget.text()}; the next round starts at midnight`;
  if (budget.left() === 0) output.note(resting());
  const stopHeartbeat = startHeartbeat(heartbeatSeconds, output, resting);
  await budget.wait(stop);
  stopHeartbeat();
  return !stop.aborted;
}
