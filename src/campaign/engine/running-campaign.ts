/**
 * A running campaign: it runs the seeds, then shrinks the violations. All results are stored at once, so that
 * an interrupted campaign can continue where it stopped.
 */
import { WhitewaterError, EXIT } from '../../io/exit.ts';
import { swarmOptions } from '../../loading/run-options.ts';
import type { KeptPlan } from '../guidance/corpus.ts';
import { GuidedSearch } from '../guidance/guided-search.ts';
import { CampaignFold, type Finding, type SeedResult } from '../results/fold.ts';
import type { CampaignWriter } from '../store/campaign-writer.ts';
import type { StoredCampaign } from '../store/stored-campaign.ts';
import { type BatchTask, isEndless, type SeedPool, SEEDS } from '../workers/batch.ts';
import type { BatchSize } from '../workers/batch-size.ts';
import type { CampaignContext } from './context.ts';
import type { CampaignProgress } from './events.ts';
import { FindingCases } from './out-folder/finding-cases.ts';
import { savedCases, type SavedCases } from './out-folder/saved-cases.ts';
import type { CampaignRequest, CampaignSubject } from './request.ts';
import { resultsInOrder } from './seed-driver.ts';
import { openSeedPool, seedBatchSize, seedSpecOf } from './seed-pool.ts';
import { seedsProgress } from './seeds-progress.ts';
import { CampaignShrinking } from './shrinking.ts';

/** The duration of a campaign without a given number of seeds or time. */
const DEFAULT_SECONDS = 30;
/** The campaign stops after the program itself has failed on this many seeds. */
const MOST_BROKEN = 50;
const LONGEST_TIMER_MS = 2 ** 31 - 1;
const PROGRESS_MS = 200;

/** The stored results of a campaign that is continued. */
export interface EarlierResults {
  readonly campaign: StoredCampaign;
  /** The saved plans of a guided campaign. */
  readonly corpus: readonly KeptPlan[];
}

export class RunningCampaign {
  readonly fold: CampaignFold;
  readonly shrinking: CampaignShrinking;
  readonly cases: SavedCases;
  /** The error that stopped the campaign, or null. */
  error: string | null = null;
  interrupted = false;
  private readonly request: CampaignRequest;
  private readonly subject: CampaignSubject;
  private readonly writer: CampaignWriter | null;
  private readonly context: CampaignContext;
  private readonly findings: FindingCases;
  private readonly mostSeconds: number;
  /** Null unless the campaign is guided. */
  private readonly search: GuidedSearch | null;
  /**
   * The number of seeds on which the program itself failed. Failures before an interruption are not counted,
   * because their cause may have been fixed.
   */
  private broken = 0;
  /** Whether all seeds have run. */
  private seedsOver: boolean;
  /** Whether the first violation ended the campaign. */
  private stopped: boolean;
  /** The time spent on seeds before `startMs`, which is null unless seeds are running. */
  private secondsBefore: number;
  private startMs: number | null = null;

  constructor(
    request: CampaignRequest,
    subject: CampaignSubject,
    writer: CampaignWriter | null,
    context: CampaignContext,
    earlier: EarlierResults | null,
  ) {
    const { guided, mutant, nodes, fixed, stopAt, from, seeds, seconds } = request;
    const { system, profile, known } = subject;
    this.request = request;
    this.subject = subject;
    this.writer = writer;
    this.context = context;
    this.cases = savedCases(request, { system: system.name, profile: profile.name }, known.values());
    this.fold = earlier?.campaign.fold ?? new CampaignFold(from, new Set(known.keys()), stopAt);
    this.seedsOver = earlier?.campaign.row.seeds_over ?? false;
    this.stopped = earlier?.campaign.row.stopped ?? false;
    this.secondsBefore = earlier?.campaign.row.wall_seconds ?? 0;
    this.mostSeconds = seconds ?? (seeds === undefined ? DEFAULT_SECONDS : Infinity);
    const setup = { system, profile, swarm: swarmOptions(mutant, nodes, fixed), stopAt, from };
    this.search = guided ? new GuidedSearch(setup, this.fold.coverage, this.fold.nextSeed, earlier?.corpus) : null;
    this.shrinking = new CampaignShrinking(request, subject, writer, context, earlier?.campaign);
    this.findings = new FindingCases(setup, this.search, this.cases, this.shrinking);
  }

  /** Runs the campaign until it is complete, interrupted, or stopped by an error. */
  async run(): Promise<void> {
    const { request, subject, context, shrinking } = this;
    if (!this.seedsOver) this.startMs = performance.now();
    const pool = await openSeedPool(request, subject, context, (message) => {
      this.error ??= message;
    });
    const interrupt = (): void => {
      this.interrupted = true;
      pool.hurry();
      shrinking.hurry();
    };
    const reportProgress = (): void => {
      context.emit(this.progress());
    };
    context.signal.addEventListener('abort', interrupt);
    if (context.signal.aborted) interrupt();
    const timer = setInterval(reportProgress, PROGRESS_MS);
    try {
      context.emit({ type: 'started', id: this.writer?.id ?? null });
      reportProgress();
      await this.runPhases(pool);
      reportProgress();
    } finally {
      context.signal.removeEventListener('abort', interrupt);
      clearInterval(timer);
      await pool.close();
      context.emit({ type: 'stopped' });
    }
  }

  private async runPhases(pool: SeedPool): Promise<void> {
    this.attempt(() => {
      this.findings.resume(this.fold.findings);
    });
    if (!this.seedsOver) await this.runAll(pool);
    await pool.close();
    try {
      if (this.mayGoOn()) await this.shrinking.run(() => this.interrupted);
    } catch (error) {
      this.fail(error);
    }
  }

  /** The total time for running seeds. */
  get wallSeconds(): number {
    return this.secondsBefore + (this.startMs === null ? 0 : (performance.now() - this.startMs) / 1000);
  }

  get corpusSize(): number {
    return this.search?.corpusSize ?? 0;
  }

  private async runAll(pool: SeedPool): Promise<void> {
    // Workers on other machines may have stopped, so their results may never arrive.
    const leftMs = 1000 * (this.mostSeconds - this.wallSeconds);
    const deadline =
      this.request.queue === undefined || leftMs > LONGEST_TIMER_MS
        ? undefined
        : setTimeout(() => {
            pool.hurry();
          }, leftMs);
    if (this.search === null) await this.runSeeds(pool);
    else await this.runGenerations(this.search, pool);
    clearTimeout(deadline);
    const isThrough = this.fold.nextSeed >= this.end() || this.wallSeconds >= this.mostSeconds;
    this.secondsBefore = this.wallSeconds;
    this.startMs = null;
    if (!isThrough && !this.seedsOver && this.mayGoOn()) this.error = `seed ${this.fold.nextSeed} returned no result`;
    this.seedsOver ||= this.mayGoOn();
    // A guided search can resume only at the end of a generation, so an unfinished generation is not stored.
    // This does not matter once all seeds have run.
    if (this.search === null || this.seedsOver) this.commit();
  }

  private async runSeeds(pool: SeedPool): Promise<void> {
    const { nextSeed: from } = this.fold;
    await this.runTask(pool, { from, count: this.end() - from }, seedBatchSize(this.request, this.subject));
  }

  /** Runs one generation after the other, because each one depends on the results of those before. */
  private async runGenerations(search: GuidedSearch, pool: SeedPool): Promise<void> {
    const size = seedBatchSize(this.request, this.subject);
    while (this.fold.nextSeed < this.end() && !this.mustStop()) {
      const { nextSeed: from } = this.fold;
      const plans = search.nextGeneration().slice(0, this.end() - from);
      await this.runTask(pool, { from, count: plans.length, plans }, size);
      // The campaign was stopped, or its first violation ended it.
      if (this.fold.nextSeed < from + plans.length || this.stopped) return;
      this.commit();
    }
  }

  /** With --stop-on-first, a new violation of the class that ends a run also ends the campaign. */
  private async runTask(pool: SeedPool, range: Omit<BatchTask, 'spec'>, size: BatchSize): Promise<void> {
    const { stopAt, stopOnFirst } = this.request;
    const until = stopAt === 'end' ? 'any' : stopAt;
    const task: BatchTask = {
      ...range,
      spec: seedSpecOf(this.request, this.subject),
      ...(stopOnFirst ? { until } : {}),
    };
    for await (const results of resultsInOrder(pool, task, size, () => this.mustStop())) {
      for (const result of results) {
        const finding = this.fold.add(result);
        if (finding !== null) this.keep(finding, result);
        this.learn(result);
      }
      this.stopped = results.some((result) => SEEDS.ends(task, result));
      const endless = results.find((result) => isEndless(result, task.spec.known));
      if (endless !== undefined) {
        this.context.warn(`the campaign ends with seed ${endless.seed}, because the code under test did not return`);
      }
      this.seedsOver = this.stopped;
      if (this.search === null) this.commit();
    }
  }

  private mustStop(): boolean {
    return this.wallSeconds >= this.mostSeconds || !this.mayGoOn();
  }

  /** The seed after the last one. */
  private end(): number {
    const { seeds, from } = this.request;
    return seeds === undefined ? Number.MAX_SAFE_INTEGER : from + seeds;
  }

  private keep(finding: Finding, result: SeedResult): void {
    this.attempt(() => {
      this.findings.keep(finding, result.type === 'ran' ? result.recording : undefined);
    });
    const { checker, signature, message } = finding.violation;
    this.context.emit({ type: 'violation', seed: finding.seed, checker, signature, message });
  }

  /**
   * Stores a result, and passes it to the guided search. Guided runs without a verdict are saved as cases,
   * because a seed alone cannot reproduce them.
   */
  private learn(result: SeedResult): void {
    this.writer?.note(result, this.fold, this.search !== null);
    if (result.type === 'broken' && ++this.broken === MOST_BROKEN) {
      this.error ??= `the program failed on ${MOST_BROKEN} seeds, so the campaign stopped`;
    }
    if (this.search === null) return;
    this.search.learn(result);
    const isUndecided = this.fold.undecided.at(-1)?.seed === result.seed;
    if (isUndecided) {
      this.attempt(() => {
        this.cases.save(result.seed, this.findings.caseOf(result.seed));
      });
    }
  }

  private commit(): void {
    const { seedsOver, stopped, wallSeconds, search } = this;
    this.attempt(() => {
      this.writer?.commit(this.fold, { seedsOver, stopped, wallSeconds, corpus: search?.kept });
    });
  }

  private attempt(body: () => void): void {
    try {
      body();
    } catch (error) {
      this.fail(error);
    }
  }

  /** Ends the campaign after an error such as a full disk. The results so far are kept. */
  private fail(error: unknown): void {
    if (!(error instanceof WhitewaterError) || error.exitCode !== EXIT.failure) throw error;
    this.error ??= error.message;
  }

  /** Whether there was neither an interruption nor an error. */
  private mayGoOn(): boolean {
    return this.error === null && !this.interrupted;
  }

  private progress(): CampaignProgress {
    const { fold, request, subject, wallSeconds, mostSeconds, writer } = this;
    const shrinking = this.shrinking.progress();
    const { part, text } =
      shrinking ?? seedsProgress(request, subject, { id: writer?.id ?? null, fold, wallSeconds, mostSeconds });
    const phase = shrinking === null ? 'seeds' : 'shrinking';
    return { type: 'progress', phase, part: Math.min(1, part), text, seeds: fold.seeds, failed: fold.failed };
  }
}
