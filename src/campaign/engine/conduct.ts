/**
 * Runs a prepared campaign, which is new or resumed, and saves its results.
 */
import { printable } from '../../base/printable.ts';
import type { CampaignSummary } from '../results/summary.ts';
import type { Advice } from '../../report/terminal/advice.ts';
import { EXIT, type ExitCode, reasonOf } from '../../io/exit.ts';
import { handleInterrupt } from '../../cli/terminal/interrupt.ts';
import type { Output } from '../../cli/terminal/output.ts';
import type { CampaignStatus, CampaignWriter } from '../store/campaign-writer.ts';
import type { StoredSettings } from '../store/settings.ts';
import { knownSystems } from '../../loading/systems.ts';
import { nextCommands } from './records/advice.ts';
import { leaveRecord } from './records/leave-record.ts';
import { environmentOf, runCommand } from '../../cli/campaign/on-violation.ts';
import type { CampaignRequest, CampaignSubject } from './request.ts';
import { type Begun, RunningCampaign } from './running-campaign.ts';
import { exitCodeOf, summaryOf } from './records/summary.ts';

/** Everything that is needed to run a campaign. */
export interface Prepared {
  readonly request: CampaignRequest;
  readonly subject: CampaignSubject;
  readonly settings: StoredSettings;
  /** Null if the campaign is not stored. */
  readonly writer: CampaignWriter | null;
  readonly begun: Begun | null;
}

export interface PreparedInStore extends Prepared {
  readonly writer: CampaignWriter;
}

export interface Finished {
  readonly summary: CampaignSummary;
  readonly next: Advice;
  /** An error, for example of the disk. Null if there was none. */
  readonly problem: string | null;
}

export interface Ended {
  readonly code: ExitCode;
  readonly summary: CampaignSummary;
}

/** How often the store records that the campaign is running, so that no other process continues it. */
const BEAT_MS = 1000;

/**
 * Runs the campaign, saves and prints its results, and reports new violations. Only then does the store mark
 * it as complete.
 */
export async function conduct(prepared: Prepared, output: Output, tell: (finished: Finished) => void): Promise<Ended> {
  const { request, subject, writer, begun } = prepared;
  const beat = setInterval(() => {
    // Ignore the error: the next attempt to store results will fail too, and report it.
    try {
      writer?.beat();
    } catch {
      clearInterval(beat);
    }
  }, BEAT_MS);
  try {
    const running = new RunningCampaign(request, subject, writer, output, begun);
    await running.run();
    const finished = finish(prepared, running, output);
    tell(finished);
    if (finished.problem !== null) output.warn(finished.problem);
    const isCut = running.interrupted || running.error !== null;
    const isReported = !isCut && (await report(prepared, finished.summary, output));
    const status = running.error !== null ? 'failed' : isReported ? 'ended' : 'interrupted';
    if (writer?.isLost === false) end(writer, status, running, output);
    const code =
      isCut || isReported ? exitCodeOf(finished.summary, finished.problem, running.fold.broken) : EXIT.interrupted;
    return { code, summary: finished.summary };
  } finally {
    clearInterval(beat);
  }
}

function finish(
  { request, subject, settings, writer, begun }: Prepared,
  running: RunningCampaign,
  output: Output,
): Finished {
  const { fold, shrinking, cases, corpusSize, interrupted, wallSeconds, error } = running;
  const summary = summaryOf(settings, cases, {
    fold,
    shrunk: shrinking.shrunk,
    corpusSize,
    coverage: begun?.campaign.coverage ?? null,
    interrupted,
    wallSeconds,
    wallSecondsShrinking: shrinking.wallSeconds,
    error,
  });
  const next = nextCommands(request, writer?.id ?? null, summary, subject.system, shrinking.shrunk);
  const figures = fold.figures.figures(fold.coverage.curve());
  // Save the results even after an error or an interruption, unless another process has taken over the
  // campaign.
  const unkept =
    writer?.isLost === true
      ? null
      : leaveRecord(request, { summary, figures, next }, knownSystems(subject.system), output);
  return { summary, next, problem: error ?? unkept };
}

function end(
  writer: CampaignWriter,
  status: CampaignStatus,
  { shrinking, error }: RunningCampaign,
  output: Output,
): void {
  try {
    writer.end(status, shrinking.wallSeconds, error);
  } catch (failed) {
    // An earlier error of the store has already been reported.
    if (error === null) output.warn(reasonOf(failed));
  }
}

/**
 * Runs the command of `--on-violation` for each new signature. If the user interrupts it, it returns false,
 * and the resumed campaign runs the interrupted command again.
 */
async function report(
  { request: { onViolation }, writer, begun }: Prepared,
  summary: CampaignSummary,
  output: Output,
): Promise<boolean> {
  const found = summary.violations.filter(
    ({ sameAs, signature }) => sameAs === null && begun?.campaign.reported.has(signature) !== true,
  );
  if (onViolation === undefined || found.length === 0) return true;
  const stop = new AbortController();
  const ignoreInterrupt = handleInterrupt(() => {
    stop.abort();
  });
  for (const violation of found) {
    const problem = await runCommand(onViolation, environmentOf(violation, summary, writer?.id ?? null), stop.signal);
    if (stop.signal.aborted) break;
    if (problem !== null)
      output.warn(`--on-violation: the command failed for ${printable(violation.signature)}: ${problem}`);
    writer?.reported(violation.signature);
  }
  ignoreInterrupt();
  return !stop.signal.aborted;
}
