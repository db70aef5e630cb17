/** The events with which a campaign reports what it does. */
import type { ExitCode } from '../../io/exit.ts';
import type { Advice } from '../../report/terminal/advice.ts';
import type { CampaignSummary } from '../results/summary-type.ts';

/**
 * What a campaign reports while it runs. `started`, `stopped`, `result` and `ended` occur once each, in this order.
 * Later versions may add other types.
 */
export type CampaignEvent =
  /** The campaign begins to run seeds. `id` is its number in the store, or null if SQLite is not available. */
  | { readonly type: 'started'; readonly id: number | null }
  | CampaignProgress
  /** A run has failed, and is one of the `violations` of the summary. Its case has been saved, but not shrunk yet. */
  | {
      readonly type: 'violation';
      readonly seed: number;
      readonly checker: string;
      readonly signature: string;
      readonly message: string;
    }
  /** Information that the command prints unless it is `--quiet`. */
  | { readonly type: 'note'; readonly message: string }
  /** A problem, such as a worker that failed or a file that could not be written. */
  | { readonly type: 'warning'; readonly message: string }
  /** No more seeds are run, and no more cases are shrunk. */
  | { readonly type: 'stopped' }
  /** The summary is complete. `next` contains suggested commands, each with its purpose. */
  | { readonly type: 'result'; readonly summary: CampaignSummary; readonly next: Advice }
  /** The campaign is over. `exitCode` is the one that the command has for this result; 0 means that it passed. */
  | { readonly type: 'ended'; readonly exitCode: ExitCode };

/** Occurs right after `started`, about five times a second after that, and right before `stopped`. */
export interface CampaignProgress {
  readonly type: 'progress';
  readonly phase: 'seeds' | 'shrinking';
  /** The completed fraction of this phase, from 0 to 1. */
  readonly part: number;
  /** One line for people, as in the progress bar of the command. */
  readonly text: string;
  /** The number of seeds that have run, including those before an interruption. */
  readonly seeds: number;
  /** How many of them have failed. */
  readonly failed: number;
}
