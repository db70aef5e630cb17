/**
 * Writes a running campaign to a store. Each commit leaves a consistent campaign of all seeds so far. If
 * another process continues the campaign, this writer fails at its next write, and stops.
 */
import { printable } from '../../base/printable.ts';
import { failure } from '../../io/exit.ts';
import { shown } from '../../io/invocation.ts';
import type { KeptPlan } from '../guidance/corpus.ts';
import type { CampaignFold, SeedResult } from '../results/fold.ts';
import type { FoldState } from '../results/fold-schema.ts';
import type { Database, Value } from './database.ts';
import { packSituations, type Situations } from './situations.ts';
import type { StoredShrunk } from './stored-campaign.ts';

export type CampaignStatus = 'running' | 'interrupted' | 'failed' | 'ended';

/** The progress of a campaign, in addition to its totals. */
export interface Stage {
  /** Whether all seeds have run, so that only shrinking remains. */
  readonly seedsOver: boolean;
  /** Whether the first violation ended the campaign. */
  readonly stopped: boolean;
  /** The time for running seeds, in all processes of the campaign together. */
  readonly wallSeconds: number;
  /** The saved plans of a guided campaign. Given only at the end of a generation. */
  readonly corpus?: readonly KeptPlan[] | undefined;
}

export class CampaignWriter {
  readonly id: number;
  /** Whether another process has taken over the campaign. */
  isLost = false;
  private readonly database: Database;
  /** The number of this writer. It increases with each process that takes over the campaign. */
  private readonly writer: number;
  private readonly statements: ReturnType<typeof prepare>;
  private outcomes: (readonly Value[])[] = [];
  private situations: Situations[] = [];
  /** The number of findings and of undecided runs that are already stored. */
  private findings: number;
  private undecided: number;
  /** For each stored signature, its stored number of seeds. */
  private counts: ReadonlyMap<string, number>;
  /** For each stored plan, by the number of its run: how often it was picked. */
  private picked: ReadonlyMap<number, number>;

  /** `stored` and `corpus` contain what is already in the store. */
  constructor(database: Database, id: number, writer: number, stored: FoldState, corpus: readonly KeptPlan[]) {
    this.database = database;
    this.id = id;
    this.writer = writer;
    this.statements = prepare(database);
    this.findings = stored.findings.length;
    this.undecided = stored.undecided.length;
    this.counts = countsOf(stored);
    this.picked = timesPicked(corpus);
  }

  /**
   * Adds the result that `fold` received last. The next commit stores it. If `all` is false, it stores only
   * those situations that affect the coverage figures.
   */
  note(result: SeedResult, fold: CampaignFold, all: boolean): void {
    if (result.type === 'broken') {
      this.outcomes.push([this.id, result.seed, 'broken', 0, 0, null, null]);
      this.situations.push(null);
      return;
    }
    const { seed, outcome, states } = result;
    const { verdict, events, virtualUs, digest } = outcome;
    this.outcomes.push([this.id, seed, verdict, events, virtualUs, digest, fold.toldOf(outcome)?.signature ?? null]);
    this.situations.push(states === undefined || all ? (states ?? null) : fold.coverage.rareStates(states));
  }

  commit(fold: CampaignFold, stage: Stage): void {
    const state = fold.state();
    const {
      statements: { outcome, situations },
      id,
    } = this;
    this.write(() => {
      this.writeProgress(state, fold, stage);
      for (const row of this.outcomes) outcome.run(...row);
      if (this.situations.length > 0) {
        situations.run(id, fold.nextSeed - this.situations.length, packSituations(this.situations));
      }
      this.writeFound(state);
      if (stage.corpus !== undefined) this.writeCorpus(stage.corpus);
    });
    this.outcomes = [];
    this.situations = [];
    this.findings = state.findings.length;
    this.undecided = state.undecided.length;
    this.counts = countsOf(state);
    if (stage.corpus !== undefined) this.picked = timesPicked(stage.corpus);
  }

  shrunk(signature: string, shrunk: StoredShrunk): void {
    this.write(() => this.statements.shrunk.run(JSON.stringify(shrunk), this.id, signature));
  }

  /** Records that the campaign is still running. */
  beat(): void {
    this.write(() => undefined);
  }

  /** Records that the command of --on-violation was run for this signature. */
  reported(signature: string): void {
    this.write(() => this.statements.reported.run(this.id, signature));
  }

  end(status: CampaignStatus, wallSecondsShrinking: number, error: string | null): void {
    this.write(() => this.statements.end.run(status, wallSecondsShrinking, error, this.id));
  }

  private writeProgress(
    state: FoldState,
    fold: CampaignFold,
    { seedsOver, stopped, wallSeconds, corpus }: Stage,
  ): void {
    const { seeds, passed, failed, knownFailures, unknown, broken, ungrouped, events, virtualUs, digest, figures } =
      state;
    const coverage = seedsOver ? JSON.stringify(fold.coverage.figures(corpus === undefined)) : null;
    this.statements.progress.run(
      seedsOver ? 1 : 0,
      stopped ? 1 : 0,
      seeds,
      passed,
      failed,
      knownFailures,
      unknown,
      broken,
      ungrouped,
      events,
      virtualUs,
      digest,
      JSON.stringify(figures),
      coverage,
      wallSeconds,
      this.id,
    );
  }

  private writeFound({ goals, groups, findings, undecided }: FoldState): void {
    const { statements, id } = this;
    for (const [goal, count] of goals) statements.goal.run(id, goal, count);
    for (const { signature, checker, class: checkerClass, count, firstSeed, isSeen } of groups) {
      if (this.counts.get(signature) !== count) {
        statements.signature.run(id, signature, checker, checkerClass, count, firstSeed, isSeen ? 1 : 0);
      }
    }
    for (const finding of findings.slice(this.findings)) {
      statements.finding.run(id, finding.seed, JSON.stringify(finding));
    }
    for (const { seed, reason, broken } of undecided.slice(this.undecided)) {
      statements.undecided.run(id, seed, reason, broken ? 1 : 0);
    }
  }

  private writeCorpus(corpus: readonly KeptPlan[]): void {
    const { statements, id, picked: before } = this;
    const runs = new Set(corpus.map(({ run }) => run));
    for (const run of before.keys()) if (!runs.has(run)) statements.dropPlan.run(id, run);
    for (const { run, plan, states, picked } of corpus) {
      if (!before.has(run)) statements.plan.run(id, run, JSON.stringify(plan), JSON.stringify(states), picked);
      else if (before.get(run) !== picked) statements.picked.run(picked, id, run);
    }
  }

  /** Runs a transaction. Throws if the campaign no longer belongs to this writer. */
  private write(body: () => void): void {
    const { database, id, writer } = this;
    database.write(() => {
      const { changes } = this.statements.touch.run(new Date().toISOString(), id, writer);
      this.isLost = changes === 0;
      if (this.isLost) {
        throw failure(
          `${printable(shown(database.file))}: ` +
            `another process has continued or deleted campaign ${id}, so this one stops`,
        );
      }
      body();
    });
  }
}

function countsOf({ groups }: FoldState): ReadonlyMap<string, number> {
  return new Map(groups.map(({ signature, count }) => [signature, count]));
}

function timesPicked(corpus: readonly KeptPlan[]): ReadonlyMap<number, number> {
  return new Map(corpus.map(({ run, picked }) => [run, picked]));
}

/** The statements that are used many times. */
function prepare(database: Database) {
  return {
    touch: database.prepare('UPDATE campaigns SET updated = ? WHERE id = ? AND writer = ?'),
    progress: database.prepare(`UPDATE campaigns SET seeds_over = ?, stopped = ?, seeds = ?, passed = ?, failed = ?,
      known_failures = ?, unknown = ?, broken = ?, ungrouped = ?, events = ?, virtual_us = ?, digest = ?,
      figures = ?, coverage = ?, wall_seconds = ? WHERE id = ?`),
    end: database.prepare('UPDATE campaigns SET status = ?, wall_seconds_shrinking = ?, error = ? WHERE id = ?'),
    outcome: database.prepare('INSERT INTO outcomes VALUES (?, ?, ?, ?, ?, ?, ?)'),
    situations: database.prepare('INSERT INTO situations VALUES (?, ?, ?)'),
    goal: database.prepare('INSERT INTO goals VALUES (?, ?, ?) ON CONFLICT DO UPDATE SET count = excluded.count'),
    signature: database.prepare(`INSERT INTO signatures VALUES (?, ?, ?, ?, ?, ?, ?, NULL, 0)
      ON CONFLICT DO UPDATE SET count = excluded.count, seen_by_clients = excluded.seen_by_clients`),
    shrunk: database.prepare('UPDATE signatures SET shrunk = ? WHERE campaign = ? AND signature = ?'),
    reported: database.prepare('UPDATE signatures SET reported = 1 WHERE campaign = ? AND signature = ?'),
    finding: database.prepare('INSERT INTO findings VALUES (?, ?, ?)'),
    undecided: database.prepare('INSERT INTO undecided VALUES (?, ?, ?, ?)'),
    plan: database.prepare('INSERT INTO corpus VALUES (?, ?, ?, ?, ?)'),
    picked: database.prepare('UPDATE corpus SET picked = ? WHERE campaign = ? AND run = ?'),
    dropPlan: database.prepare('DELETE FROM corpus WHERE campaign = ? AND run = ?'),
  };
}
