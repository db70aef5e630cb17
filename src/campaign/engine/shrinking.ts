/**
 * Shrinks the first failing run of each new kind of violation (each signature), in the order of the seeds.
 * The number of attempts is limited instead of the time, so the results do not depend on the speed of the
 * machine or on the number of workers.
 */
import { basename, dirname } from 'node:path';
import { printable } from '../../base/printable.ts';
import { beyondCalm } from '../../debug/shrink/measure.ts';
import { shown } from '../../io/invocation.ts';
import type { ProgressState } from '../../io/progress.ts';
import { trapped } from '../../io/trap.ts';
import { saveCase, shrunkName } from '../../loading/case-files.ts';
import { scenarioSource } from '../../report/source/scenario-source.ts';
import type { Case } from '../../run/cases/case-type.ts';
import { findTarget, type ViolatingRun } from '../../run/target.ts';
import { EndlessLoop } from '../../run/time-limit.ts';
import { LibraryOverrun } from '../../runtimes/binary-interface/channel.ts';
import type { Finding } from '../results/fold.ts';
import type { CampaignWriter } from '../store/campaign-writer.ts';
import type { StoredCampaign, StoredShrunk } from '../store/stored-campaign.ts';
import { CASES, type CasesTask, type CaseTrial } from '../workers/case-trials.ts';
import { WorkerPool } from '../workers/pool.ts';
import { type Shrinking, shrinkingOf } from '../workers/shrink-on-pool.ts';
import type { CampaignContext } from './context.ts';
import { type CampaignRequest, type CampaignSubject, DEFAULT_SHRINK_ATTEMPTS } from './request.ts';
import { shrunkResult } from './shrunk-result.ts';

/** The maximum number of signatures to shrink, so that a campaign of a badly broken system still ends. */
export const MOST_SHRUNK = 10;
/**
 * The default limit for all attempts on one signature together, in events. It assumes that each attempt is as
 * long as the original run.
 */
const MOST_EVENTS = 20_000_000;

interface Waiting {
  readonly finding: Finding;
  readonly testCase: Case;
  /** The file of the original case. The shrunk case is saved in the same folder. */
  readonly file: string;
}

export class CampaignShrinking {
  /** The shrunk cases by signature. */
  readonly shrunk: Map<string, StoredShrunk>;
  wallSeconds: number;
  private readonly request: CampaignRequest;
  private readonly subject: CampaignSubject;
  private readonly writer: CampaignWriter | null;
  private readonly context: CampaignContext;
  /** The cases to shrink by signature, in the order of their seeds. */
  private readonly waiting = new Map<string, Waiting>();
  private pool: WorkerPool<CasesTask, CaseTrial> | null = null;
  private done = 0;
  private now: { readonly checker: string; readonly shrinking: Shrinking } | null = null;

  /** `begun` contains the cases that were shrunk before an interruption. */
  constructor(
    request: CampaignRequest,
    subject: CampaignSubject,
    writer: CampaignWriter | null,
    context: CampaignContext,
    earlier?: StoredCampaign,
  ) {
    this.request = request;
    this.subject = subject;
    this.writer = writer;
    this.context = context;
    this.shrunk = new Map(earlier?.shrunk);
    this.wallSeconds = earlier?.row.wall_seconds_shrinking ?? 0;
  }

  /** Schedules a violation for shrinking. Must be called in the order of the seeds. */
  note(finding: Finding, testCase: Case, file: string): void {
    const { signature } = finding.violation;
    const isFull = this.request.shrinkAttempts === 0 || this.waiting.size >= MOST_SHRUNK;
    if (isFull || this.waiting.has(signature)) return;
    this.waiting.set(signature, { finding, testCase, file });
  }

  /**
   * Shrinks all scheduled cases. Calls `stop` often; if it returns true, the unfinished case is discarded.
   * Throws if a shrunk case cannot be saved.
   */
  async run(stop: () => boolean): Promise<void> {
    const left = [...this.waiting].flatMap(([signature, waiting]) => (this.shrunk.has(signature) ? [] : [waiting]));
    if (left.length === 0) return;
    const startMs = performance.now();
    const pool = new WorkerPool(CASES, {
      jobs: this.request.jobs,
      source: this.subject.source,
      warn: this.context.warn,
      reserve: this.context.reserve,
    });
    this.pool = pool;
    try {
      this.done = this.waiting.size - left.length;
      for (const waiting of left) {
        if (stop()) break;
        await this.shrink(waiting, pool, stop);
        this.done++;
      }
    } finally {
      await pool.close();
      this.wallSeconds += (performance.now() - startMs) / 1000;
    }
  }

  /** Stops waiting for long attempts, because the user wants to stop. */
  hurry(): void {
    this.pool?.hurry();
  }

  /** Returns null if nothing is being shrunk. */
  progress(): ProgressState | null {
    if (this.now === null) return null;
    const { checker, shrinking } = this.now;
    const { part, text } = shrinking.progress();
    const total = this.waiting.size;
    const nth = Math.min(this.done + 1, total);
    return { part: (this.done + part) / total, text: `shrinking ${nth} of ${total}, ${printable(checker)} | ${text}` };
  }

  private async shrink(waiting: Waiting, pool: WorkerPool<CasesTask, CaseTrial>, stop: () => boolean): Promise<void> {
    const {
      subject: { system, source },
      request: { shrinkAttempts: attempts },
      context,
    } = this;
    const {
      finding: { violation },
      testCase,
      file,
    } = waiting;
    if ([LibraryOverrun, EndlessLoop].some(({ name }) => violation.signature.includes(name))) {
      context.warn(
        `${printable(shown(file))}: not shrunk, because each attempt would reach the limit of time or memory`,
      );
      return;
    }
    const found = this.user(() => findTarget(testCase, system, violation.checker));
    if (found?.violation.signature !== violation.signature) {
      context.warn(
        `${printable(shown(file))}: replaying the case did not reproduce ${printable(violation.signature)}, ` +
          'so it was not shrunk; check with replay --verify whether its runs differ',
      );
      return;
    }
    const shrinking = this.user(() =>
      shrinkingOf(found, system, source, attempts ?? attemptsFor(found.outcome.events)),
    );
    this.now = { checker: violation.checker, shrinking };
    await shrinking.run(pool, stop);
    if (shrinking.isOver()) this.save(shrinking, found, waiting);
  }

  private save({ shrinker }: Shrinking, found: ViolatingRun, { finding: { violation }, file }: Waiting): void {
    const { system } = this.subject;
    const { case: small, after, complete, violation: kept } = this.user(() => shrunkResult(found, shrinker, system));
    if (small === null || after === null) return;
    const saved = saveCase(dirname(file), shrunkName(basename(file)), small, '--out DIR');
    const script = this.user(() => scenarioSource(small, system, kept ?? violation, { name: 'shrunk' }));
    const shrunk = {
      file: basename(saved),
      ...after,
      writtenOut: beyondCalm(small) < Infinity,
      complete,
      playable: script.ok,
    };
    this.shrunk.set(violation.signature, shrunk);
    this.writer?.shrunk(violation.signature, shrunk);
  }

  /** Calls code that may belong to a system of the user. */
  private user<T>(body: () => T): T {
    return this.subject.runUserCode(() => trapped(body));
  }
}

/**
 * Returns the default number of attempts. It depends on the number of events instead of the time, so that it
 * is the same on every machine. Shrinking takes some seconds for most runs, and a minute or two for the
 * longest ones.
 */
function attemptsFor(events: number): number {
  return Math.min(DEFAULT_SHRINK_ATTEMPTS, Math.ceil(MOST_EVENTS / Math.max(1, events)));
}
