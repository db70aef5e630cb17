/**
 * Runs a prepared campaign, which is new or resumed, and saves its results.
 */
import { EXIT, type ExitCode, reasonOf } from '../../io/exit.ts';
import type { Messages } from '../../io/messages.ts';
import { knownSystems } from '../../loading/systems.ts';
import type { Advice } from '../../report/terminal/advice.ts';
import type { CampaignSummary } from '../results/summary-type.ts';
import type { CampaignStatus, CampaignWriter } from '../store/campaign-writer.ts';
import type { StoredSettings } from '../store/settings.ts';
import type { CampaignContext } from './context.ts';
import { nextCommands } from './out-folder/advice.ts';
import { exitCodeOf, summaryOf } from './out-folder/summary.ts';
import { writeRecord } from './records/write-record.ts';
import type { CampaignRequest, CampaignSubject } from './request.ts';
import { type EarlierResults, RunningCampaign } from './running-campaign.ts';

/** Everything that is needed to run a campaign. */
export interface PreparedCampaign {
  readonly request: CampaignRequest;
  readonly subject: CampaignSubject;
  readonly settings: StoredSettings;
  /** Null if the campaign is not stored. */
  readonly writer: CampaignWriter | null;
  readonly earlier: EarlierResults | null;
}

export interface PreparedInStore extends PreparedCampaign {
  readonly writer: CampaignWriter;
}

export interface FinishedCampaign {
  readonly exitCode: ExitCode;
  readonly summary: CampaignSummary;
}

/** How often the store records that the campaign is running, so that no other process continues it. */
const BEAT_MS = 1000;

/** Runs the campaign, saves its results, and reports new violations. Only then does the store mark it as complete. */
export async function runPrepared(prepared: PreparedCampaign, context: CampaignContext): Promise<FinishedCampaign> {
  const { request, subject, writer, earlier } = prepared;
  const beat = setInterval(() => {
    // Ignore the error: the next attempt to store results will fail too, and report it.
    try {
      writer?.beat();
    } catch {
      clearInterval(beat);
    }
  }, BEAT_MS);
  try {
    const running = new RunningCampaign(request, subject, writer, context, earlier);
    await running.run();
    const { summary, next, problem } = finish(prepared, running, context);
    context.emit({ type: 'result', summary, next });
    if (problem !== null) context.warn(problem);
    const isCut = running.interrupted || running.error !== null;
    let isReported = false;
    try {
      isReported = !isCut && (await report(prepared, summary, context));
    } finally {
      const status = running.error !== null ? 'failed' : isReported ? 'ended' : 'interrupted';
      if (writer?.isLost === false) end(writer, status, running, context);
    }
    const exitCode = isCut || isReported ? exitCodeOf(summary, problem, running.fold.broken) : EXIT.interrupted;
    context.emit({ type: 'ended', exitCode });
    return { exitCode, summary };
  } finally {
    clearInterval(beat);
  }
}

interface Finished {
  readonly summary: CampaignSummary;
  readonly next: Advice;
  /** An error, for example of the disk. Null if there was none. */
  readonly problem: string | null;
}

function finish(
  { request, subject, settings, writer, earlier }: PreparedCampaign,
  running: RunningCampaign,
  messages: Messages,
): Finished {
  const { fold, shrinking, cases, corpusSize, interrupted, wallSeconds, error } = running;
  const summary = summaryOf(settings, cases, {
    fold,
    shrunk: shrinking.shrunk,
    corpusSize,
    coverage: earlier?.campaign.coverage ?? null,
    interrupted,
    wallSeconds,
    wallSecondsShrinking: shrinking.wallSeconds,
    error,
  });
  const next = nextCommands(request, writer?.id ?? null, summary, subject.system, shrinking.shrunk);
  const figures = fold.figures.figures(fold.coverage.curve());
  // Save the results even after an error or an interruption, unless another process has taken over the
  // campaign.
  const unsaved =
    writer?.isLost === true
      ? null
      : writeRecord(request, { summary, figures, next }, knownSystems(subject.system), messages);
  return { summary, next, problem: error ?? unsaved };
}

function end(
  writer: CampaignWriter,
  status: CampaignStatus,
  { shrinking, error }: RunningCampaign,
  messages: Messages,
): void {
  try {
    writer.end(status, shrinking.wallSeconds, error);
  } catch (failed) {
    // An earlier error of the store has already been reported.
    if (error === null) messages.warn(reasonOf(failed));
  }
}

/**
 * Calls `onViolation` for each new signature. If the campaign is interrupted meanwhile, it returns false, and the
 * resumed campaign repeats the interrupted call.
 */
async function report(
  { writer, earlier }: PreparedCampaign,
  summary: CampaignSummary,
  { onViolation, signal }: CampaignContext,
): Promise<boolean> {
  if (onViolation === undefined) return true;
  const found = summary.violations.filter(
    ({ sameAs, signature }) => sameAs === null && earlier?.campaign.reported.has(signature) !== true,
  );
  for (const violation of found) {
    if (!signal.aborted) await onViolation(violation, summary);
    if (signal.aborted) return false;
    writer?.reported(violation.signature);
  }
  return true;
}
