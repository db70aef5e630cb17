/**
 * `campaign`: runs seeds on all cores until all are done, the time is up or the user interrupts it, and prints what it
 * finds. `--resume` continues a campaign that was interrupted or killed.
 */
import type { CampaignOptions } from '../../campaign/engine/options.ts';
import { runCampaignFor } from '../../campaign/engine/start.ts';
import type { ExitCode } from '../../io/exit.ts';
import { printResult } from './print-result.ts';
import { callerOf, type Terminal, terminalHooks } from './terminal-hooks.ts';

export async function campaign(options: CampaignOptions, terminal: Terminal): Promise<ExitCode> {
  const hooks = terminalHooks(terminal, (summary, next) => {
    printResult(summary, next, terminal.output);
  });
  const { exitCode } = await runCampaignFor(callerOf(terminal), { ...options, ...hooks });
  return exitCode;
}
