/**
 * Plans the runs of a guided campaign in generations. Each generation depends only on the results of all
 * earlier ones, so the campaign is the same for any number of workers. Runs are numbered from the campaign's
 * first seed. Every fourth run is drawn by the swarm from the seed with its number. The others are mutations
 * of plans that reached new situations.
 */
import { assert } from '../../base/assert.ts';
import { Stream } from '../../base/random.ts';
import { reaches } from '../../facts/severity.ts';
import type { Plan } from '../../kernel/plan.ts';
import type { StopAt } from '../../run/cases/case-type.ts';
import { drawPlan, fixPlan, type SwarmOptions } from '../../run/plans/swarm.ts';
import type { Profile, System, SystemSwarm } from '../../system-interface/system.ts';
import type { Coverage } from '../results/coverage.ts';
import type { SeedResult } from '../results/fold.ts';
import { Corpus, type KeptPlan } from './corpus.ts';
import { mutatePlan } from './mutate-plan.ts';

/**
 * The number of runs that are planned at once. It is large enough to keep many workers busy, and small enough
 * that new results are used soon.
 */
export const GENERATION = 128;
/** One in this number of runs is drawn independently of earlier results. */
const EXPLORES = 4;

export interface SearchSetup {
  readonly system: System;
  readonly profile: Profile;
  readonly swarm: SwarmOptions;
  readonly stopAt: StopAt;
  /** The name of the search, and the number of its first run. */
  readonly from: number;
}

export class GuidedSearch {
  private readonly setup: SearchSetup;
  private readonly systemSwarm: SystemSwarm;
  private readonly corpus: Corpus;
  private plans: readonly Plan[] = [];
  /** The number of the first run in the current generation. */
  private first: number;

  /**
   * The caller must add each result to `coverage` before it calls `learn`. To resume an interrupted search,
   * pass the number of the first run of a generation, the `kept` plans, and the coverage of all earlier runs.
   */
  constructor(setup: SearchSetup, coverage: Coverage, first = setup.from, kept: readonly KeptPlan[] = []) {
    this.setup = setup;
    this.systemSwarm = { ...setup.system.swarm, ...setup.profile.swarm };
    this.corpus = new Corpus(coverage, kept);
    this.first = first;
  }

  /** The plans that are available for mutation. */
  get kept(): readonly KeptPlan[] {
    return this.corpus.plans;
  }

  get corpusSize(): number {
    return this.corpus.size;
  }

  /**
   * Returns the plans of the next generation. The caller must have called `learn` for all results of the
   * previous one.
   */
  nextGeneration(): readonly Plan[] {
    this.first += this.plans.length;
    this.corpus.reckon();
    this.plans = Array.from({ length: GENERATION }, (_, i) => this.planRun(this.first + i));
    return this.plans;
  }

  /** Returns the plan of a run in the current generation. */
  planOf(number: number): Plan {
    const plan = this.plans[number - this.first];
    assert(plan !== undefined, 'a run of this generation', number, this.first);
    return plan;
  }

  /**
   * Learns from the result of a run. Results must be passed in order. The plan of a run that ended with a
   * violation is not kept, because its mutations would end in the same way.
   */
  learn(result: SeedResult): void {
    if (result.type === 'broken' || result.states === undefined) return;
    const { stopAt } = this.setup;
    if (stopAt !== 'end' && reaches(result.outcome.violations, stopAt)) return;
    this.corpus.offer(result.seed, this.planOf(result.seed), result.states);
  }

  private planRun(number: number): Plan {
    const { system, profile, swarm, from } = this.setup;
    if (number % EXPLORES === 0 || this.corpus.size === 0) return drawPlan(system, profile, number, swarm);
    const stream = new Stream(`guidance/${profile.name}/${from}/${number}`);
    const { fixed } = swarm;
    const mutated = mutatePlan(
      this.corpus.pick(stream),
      {
        system,
        swarm: this.systemSwarm,
        stream,
        mate: () => this.corpus.pick(stream),
        freshPlan: () => drawPlan(system, profile, FRESH_SEEDS + stream.next(), swarm),
      },
      `guided/${from}/${number}`,
    );
    if (fixed === undefined) return mutated;
    const fitting = fixPlan(mutated, system, fixed);
    // A mutation combines parts of two valid plans, which may contradict each other when a value is fixed. In
    // this case the run gets a newly drawn plan.
    return fitting.ok ? fitting.value : drawPlan(system, profile, number, swarm);
  }
}

/** Higher than any seed that a user would choose. */
const FRESH_SEEDS = 0x10_0000_0000_0000;
