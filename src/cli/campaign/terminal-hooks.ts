/** Connects a campaign to the terminal: shows its events, passes Ctrl-C to it, and runs `--on-violation`. */
import { unreachable } from '../../base/assert.ts';
import { printable } from '../../base/printable.ts';
import type { Caller } from '../../campaign/engine/context.ts';
import type { CampaignEvent } from '../../campaign/engine/events.ts';
import type { CampaignHooks } from '../../campaign/engine/options.ts';
import type { CampaignSummary, FoundViolation } from '../../campaign/results/summary-type.ts';
import type { ProgressState } from '../../io/progress.ts';
import { WHOLE_PROCESS } from '../../loading/whole-process.ts';
import type { Advice } from '../../report/terminal/advice.ts';
import { startHeartbeat } from '../terminal/heartbeat.ts';
import { commandThreads } from '../terminal/in-parallel.ts';
import { handleInterrupt } from '../terminal/interrupt.ts';
import { commandLine } from '../terminal/invocation.ts';
import type { Output } from '../terminal/output.ts';
import { showProgress } from '../terminal/progress.ts';
import { environmentOf, runCommand } from './on-violation.ts';

/** The options of the command that the engine does not know. */
export interface Terminal {
  readonly output: Output;
  /** The interval between status lines. Undefined: none. */
  readonly heartbeatSeconds: number | undefined;
  /** The command of `--on-violation`. */
  readonly command: string | undefined;
  /** The words of another command that has started this campaign. */
  readonly calledAs: readonly string[] | undefined;
}

export function callerOf({ output, calledAs }: Terminal): Caller {
  return {
    commandLine,
    calledAs,
    scope: WHOLE_PROCESS,
    reserve: commandThreads,
    reporterFiles: output.reporterFiles(),
  };
}

/** Returns the hooks for one campaign. `print` receives its result. */
export function terminalHooks(
  terminal: Terminal,
  print: (summary: CampaignSummary, next: Advice) => void,
): CampaignHooks {
  const { output, command } = terminal;
  const stop = new AbortController();
  let id: number | null = null;
  let latest: ProgressState = { part: 0, text: '' };
  let stopWatching: (() => void) | null = null;
  const onEvent = (event: CampaignEvent): void => {
    switch (event.type) {
      case 'started':
        id = event.id;
        break;
      case 'progress':
        latest = event;
        stopWatching ??= watch(terminal, stop, () => latest);
        break;
      case 'note':
        output.note(event.message);
        break;
      case 'warning':
        output.warn(event.message);
        break;
      case 'stopped':
        stopWatching?.();
        break;
      case 'result':
        print(event.summary, event.next);
        break;
      case 'violation':
      case 'ended':
        break;
      default:
        unreachable(event);
    }
  };
  if (command === undefined) return { signal: stop.signal, onEvent };
  const onViolation = async (violation: FoundViolation, summary: CampaignSummary): Promise<void> => {
    const ignoreInterrupt = handleInterrupt(() => {
      stop.abort();
    });
    const problem = await runCommand(command, environmentOf(violation, summary, id), stop.signal);
    ignoreInterrupt();
    if (problem !== null && !stop.signal.aborted) {
      output.warn(`--on-violation: the command failed for ${printable(violation.signature)}: ${problem}`);
    }
  };
  return { signal: stop.signal, onEvent, onViolation };
}

/** Shows the progress and handles Ctrl-C, until the returned function is called. */
function watch({ output, heartbeatSeconds }: Terminal, stop: AbortController, state: () => ProgressState): () => void {
  const ignoreInterrupt = handleInterrupt(() => {
    output.note('ending cleanly; press Ctrl-C again to end at once');
    stop.abort();
  });
  const hideProgress = showProgress(output, state);
  const stopHeartbeat = startHeartbeat(heartbeatSeconds, output, () => state().text);
  return () => {
    hideProgress();
    stopHeartbeat();
    ignoreInterrupt();
  };
}
