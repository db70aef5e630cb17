/** Everything that a campaign knows about the program that runs it. It takes nothing else from its process. */
import type { CommandLine } from '../../io/invocation.ts';
import type { Messages } from '../../io/messages.ts';
import type { CodeScope } from '../../loading/user-code.ts';
import type { ThreadReserve } from '../workers/threads.ts';
import type { CampaignEvent } from './events.ts';
import type { CampaignHooks } from './options.ts';

/** The program that runs a campaign: the command line, or a script. */
export interface Caller {
  /** Creates the commands in results and messages. */
  readonly commandLine: CommandLine;
  /** See `CampaignRequest.calledAs`. */
  readonly calledAs?: readonly string[] | undefined;
  readonly scope: CodeScope;
  readonly reserve: ThreadReserve;
  /** The files to which the caller will write reports. They must not be mistaken for cases. */
  readonly reporterFiles: readonly string[];
}

/** The caller, with its hooks for one campaign. */
export interface CampaignContext extends Caller, Messages {
  readonly signal: AbortSignal;
  readonly emit: (event: CampaignEvent) => void;
  readonly onViolation: CampaignHooks['onViolation'];
}

export function contextOf(caller: Caller, { signal, onEvent, onViolation }: CampaignHooks): CampaignContext {
  const emit = onEvent ?? ((): void => undefined);
  return {
    ...caller,
    signal: signal ?? new AbortController().signal,
    emit,
    onViolation,
    note: (message) => {
      emit({ type: 'note', message });
    },
    warn: (message) => {
      emit({ type: 'warning', message });
    },
  };
}
