/**
 * A running campaign: it runs the seeds, then shrinks the violations. All results are stored at once, so that
 * an interrupted campaign can continue where it stopped.
 */
import { printable } from '../../base/printable.ts';
import { CampaignFold, type Finding, type SeedResult } from '../results/fold.ts';
import type { KeptPlan } from '../guidance/corpus.ts';
import { GuidedSearch } from '../guidance/guided-search.ts';
import type { Case } from '../../run/cases/case-type.ts';
import { caseOf, drawCase } from '../../run/plans/swarm.ts';
import { type BatchTask, isEndless, runBatch, type SeedPool, SEEDS, type SeedSpec } from '../workers/batch.ts';
import { BatchSize } from '../workers/batch-size.ts';
import { readCase } from '../../loading/case-files.ts';
import { CliError, EXIT } from '../../io/exit.ts';
import { startHeartbeat } from '../../cli/terminal/heartbeat.ts';
import { handleInterrupt } from '../../cli/terminal/interrupt.ts';
import { swarmOptions } from '../../cli/options/options.ts';
import type { Output } from '../../cli/terminal/output.ts';
import { type OwnThread, WorkerPool } from '../workers/pool.ts';
import { writeRecording } from '../../loading/pages/page-writer.ts';
import { type ProgressState, showProgress, spanText } from '../../cli/terminal/progress.ts';
import type { CampaignWriter } from '../store/campaign-writer.ts';
import type { StoredCampaign } from '../store/stored-campaign.ts';
import { knownSystems } from '../../loading/systems.ts';
import type { CampaignRequest, CampaignSubject } from './request.ts';
import { type SavedCases, savedCases } from './records/saved-cases.ts';
import { resultsInOrder } from './seed-driver.ts';
import { CampaignShrinking } from './shrinking.ts';

/** The duration of a campaign without a given number of seeds or time. */
const DEFAULT_SECONDS = 30;
/** The campaign stops after the program itself has failed on this many seeds. */
const MOST_BROKEN = 50;
const LONGEST_TIMER_MS = 2 ** 31 - 1;
/**
 * The target duration of a batch for workers on other machines. It is longer than usual, so that a thousand
 * workers cause only a thousand batches a second.
 */
const QUEUED_BATCH_MS = 1000;

/** The stored results of a campaign that is continued. */
export interface Begun {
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
  private readonly output: Output;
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
    output: Output,
    begun: Begun | null,
  ) {
    const { guided, mutant, nodes, fixed, stopAt, from, seeds, seconds } = request;
    const { system, profile, known } = subject;
    this.request = request;
    this.subject = subject;
    this.writer = writer;
    this.output = output;
    this.cases = savedCases(request, { system: system.name, profile: profile.name }, known.values());
    this.fold = begun?.campaign.fold ?? new CampaignFold(from, new Set(known.keys()), stopAt);
    this.seedsOver = begun?.campaign.row.seeds_over ?? false;
    this.stopped = begun?.campaign.row.stopped ?? false;
    this.secondsBefore = begun?.campaign.row.wall_seconds ?? 0;
    this.mostSeconds = seconds ?? (seeds === undefined ? DEFAULT_SECONDS : Infinity);
    const setup = { system, profile, swarm: swarmOptions(mutant, nodes, fixed), stopAt, from };
    this.search = guided ? new GuidedSearch(setup, this.fold.coverage, this.fold.nextSeed, begun?.corpus) : null;
    this.shrinking = new CampaignShrinking(request, subject, writer, output, begun?.campaign);
  }

  /** Runs the campaign until it is complete, interrupted, or stopped by an error. */
  async run(): Promise<void> {
    const { request, output, shrinking } = this;
    if (!this.seedsOver) this.startMs = performance.now();
    const pool = await this.openPool();
    const ignoreInterrupt = handleInterrupt(() => {
      output.note('ending cleanly; press Ctrl-C again to end at once');
      this.interrupted = true;
      pool.hurry();
      shrinking.hurry();
    });
    const state = (): ProgressState => shrinking.progress() ?? this.progress();
    const hideProgress = showProgress(output, state);
    const stopHeartbeat = startHeartbeat(request.heartbeatSeconds, output, () => state().text);
    try {
      this.attempt(() => {
        this.noteStored();
      });
      if (!this.seedsOver) await this.runAll(pool);
      await pool.close();
      if (this.mayGoOn())
        await shrinking
          .run(() => this.interrupted)
          .catch((error: unknown) => {
            this.fail(error);
          });
    } finally {
      await pool.close();
      hideProgress();
      stopHeartbeat();
      ignoreInterrupt();
    }
  }

  /** Returns threads of this process, or workers on other machines. */
  private async openPool(): Promise<SeedPool> {
    const {
      request: { queue: url, jobs, seeds = Infinity },
      output,
    } = this;
    const threads = Math.min(jobs, seeds);
    if (url === undefined)
      return new WorkerPool(SEEDS, { jobs: threads, source: this.subject.source, warn: output.warn }, this.ownThread());
    const { openQueuePool } = await import('../queue/queue-pool.ts');
    return openQueuePool({
      url,
      spec: this.spec(),
      threads,
      output,
      failed: (message) => {
        this.error ??= message;
      },
    });
  }

  /** Only a built-in system can run in this thread. A user's system may never return, or end the process. */
  private ownThread(): OwnThread<BatchTask, SeedResult> | null {
    const {
      subject: { source, system },
      request: { seeds = Infinity },
    } = this;
    return source.type !== 'name' ? null : { items: seeds, run: (task) => runBatch(task, system) };
  }

  /** Batches for other machines are larger. If runs can't be repeated, each may take as long as its virtual time. */
  private batchSize(): BatchSize {
    const firstBatch = this.subject.system.isRepeatable === false ? 1 : undefined;
    return new BatchSize(this.request.queue === undefined ? undefined : QUEUED_BATCH_MS, firstBatch);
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
    await this.runTask(pool, { from, count: this.end() - from }, this.batchSize());
  }

  /** Runs one generation after the other, because each one depends on the results of those before. */
  private async runGenerations(search: GuidedSearch, pool: SeedPool): Promise<void> {
    const size = this.batchSize();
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
    const task: BatchTask = { ...range, spec: this.spec(), ...(stopOnFirst ? { until } : {}) };
    for await (const results of resultsInOrder(pool, task, size, () => this.mustStop())) {
      for (const result of results) {
        const finding = this.fold.add(result);
        if (finding !== null)
          this.attempt(() => {
            this.keep(finding, result.type === 'ran' ? result.recording : undefined);
          });
        this.learn(result);
      }
      this.stopped = results.some((result) => SEEDS.ends(task, result));
      const endless = results.find((result) => isEndless(result, task.spec.known));
      if (endless !== undefined)
        this.output.warn(`the campaign ends with seed ${endless.seed}, because the code under test did not return`);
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

  /** Saves the case of a failing run, and schedules it for shrinking. */
  private keep(finding: Finding, recording?: string): void {
    const {
      seed,
      violation: { checker, signature },
      digest,
    } = finding;
    const testCase = this.caseOf(seed);
    this.cases.save(seed, { ...testCase, expect: { checker, signature, digest } });
    if (recording !== undefined) {
      writeRecording(this.cases.pageOf(seed), testCase, recording, digest);
      return;
    }
    this.shrinking.note(finding, testCase, this.cases.pathOf(seed));
  }

  /**
   * Schedules the violations of a resumed campaign for shrinking. The plan of a guided run exists only in its
   * saved case; other cases are drawn again from the seed.
   */
  private noteStored(): void {
    for (const finding of this.fold.findings) {
      const { seed } = finding;
      const isThere = this.cases.find(seed).file !== null;
      if (isThere)
        this.shrinking.note(
          finding,
          this.search === null ? this.caseOf(seed) : this.storedCase(seed),
          this.cases.pathOf(seed),
        );
      else if (this.search === null) this.keep(finding);
    }
  }

  private storedCase(seed: number): Case {
    const { expect: _, ...testCase } = readCase(this.cases.pathOf(seed), knownSystems(this.subject.system)).testCase;
    return testCase;
  }

  /**
   * Stores a result, and passes it to the guided search. Guided runs without a verdict are saved as cases,
   * because a seed alone cannot reproduce them.
   */
  private learn(result: SeedResult): void {
    this.writer?.note(result, this.fold, this.search !== null);
    if (result.type === 'broken' && ++this.broken === MOST_BROKEN)
      this.error ??= `the program failed on ${MOST_BROKEN} seeds, so the campaign stopped`;
    if (this.search === null) return;
    this.search.learn(result);
    const isUndecided = this.fold.undecided.at(-1)?.seed === result.seed;
    if (isUndecided)
      this.attempt(() => {
        this.cases.save(result.seed, this.caseOf(result.seed));
      });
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
    if (!(error instanceof CliError) || error.exitCode !== EXIT.failure) throw error;
    this.error ??= error.message;
  }

  /** Whether there was neither an interruption nor an error. */
  private mayGoOn(): boolean {
    return this.error === null && !this.interrupted;
  }

  private spec(): SeedSpec {
    const {
      request: { mutant, nodes, fixed, stopAt },
      subject: { source, profile, known },
    } = this;
    const swarm = swarmOptions(mutant, nodes, fixed);
    return { source, profile: profile.name, stopAt, swarm, measures: true, known: new Set(known.keys()) };
  }

  private caseOf(seed: number): Case {
    const {
      request: { mutant, nodes, fixed, stopAt },
      subject: { system, profile },
      search,
    } = this;
    return search === null
      ? drawCase(system, profile, seed, stopAt, swarmOptions(mutant, nodes, fixed))
      : caseOf(search.planOf(seed), stopAt);
  }

  private progress(): ProgressState {
    const {
      fold: { seeds, failed, knownFailures },
      wallSeconds: seconds,
      request,
      mostSeconds,
      writer,
    } = this;
    const rate = seeds / Math.max(seconds, 0.001);
    const wanted = request.seeds ?? Infinity;
    const leftSeconds = Math.min(mostSeconds - seconds, seeds === 0 ? Infinity : (wanted - seeds) / rate);
    const left = Number.isFinite(leftSeconds) ? `${spanText(leftSeconds)} left` : '...';
    const ofKnown = this.subject.known.size === 0 ? '' : ` (${knownFailures} known)`;
    const count = `${failed === 1 ? '1 violation' : `${failed} violations`}${ofKnown}`;
    const name = `${writer === null ? '' : `campaign ${writer.id}, `}${printable(this.subject.profile.name)}`;
    const text = `${name} | ${seeds} ${request.guided ? 'runs' : 'seeds'}, ${Math.round(rate)}/s | ${count} | ${left}`;
    return { part: Math.max(seconds / mostSeconds, seeds / wanted), text };
  }
}
