/**
 * The plans that a guided campaign mutates. Each of them was the first to reach some situation. A plan is
 * picked more often if its situations are still rare (as in AFLFast, Böhme et al. 2016), and less often if it
 * was already picked many times. The number of plans is limited.
 */
import { at, present } from '../../base/assert.ts';
import type { Stream } from '../../base/random.ts';
import type { Plan } from '../../kernel/plan.ts';
import type { Coverage } from '../results/coverage.ts';

/** The maximum number of plans. */
export const MOST_PLANS = 512;
/** The maximum number of situations for each plan from which its energy is computed. */
const MOST_STATES = 16;
/** The energy of a plan that was never picked and has a situation that only one run reached. */
const FULL_ENERGY = 1 << 20;

/**
 * A plan with some of the situations that it was the first to reach, and the number of times it was picked
 * since.
 */
export interface KeptPlan {
  /** The number of its run. */
  readonly run: number;
  readonly plan: Plan;
  readonly states: readonly number[];
  readonly picked: number;
}

interface Kept extends KeptPlan {
  picked: number;
}

export class Corpus {
  private readonly coverage: Coverage;
  private kept: Kept[];
  /** The cumulative energies of the plans, from the last call of `reckon`. */
  private sums: number[] = [];

  /** `kept` contains the plans of an earlier corpus of the same search. */
  constructor(coverage: Coverage, kept: readonly KeptPlan[] = []) {
    this.coverage = coverage;
    this.kept = kept.map((each) => ({ ...each }));
  }

  /** In the order of their runs. */
  get plans(): readonly KeptPlan[] {
    return this.kept;
  }

  /** If there are too many plans, the next call of `reckon` removes those with the lowest energy. */
  get size(): number {
    return Math.min(this.kept.length, MOST_PLANS);
  }

  /**
   * Keeps the plan of a run that was the first to reach some situation. The caller must have added the run to
   * the coverage before.
   */
  offer(run: number, plan: Plan, states: readonly number[]): void {
    const firsts = states.filter((state) => this.coverage.runsWith(state) === 1);
    if (firsts.length > 0) this.kept.push({ run, plan, states: firsts.slice(0, MOST_STATES), picked: 0 });
  }

  /**
   * Computes all energies again and removes the plans with the lowest. Must be called before each generation.
   */
  reckon(): void {
    const ranked = this.kept.map((kept, i) => ({ kept, i, energy: this.energyOf(kept) }));
    if (ranked.length > MOST_PLANS) {
      ranked.sort((a, b) => b.energy - a.energy || b.i - a.i);
      ranked.length = MOST_PLANS;
      ranked.sort((a, b) => a.i - b.i);
    }
    this.kept = ranked.map(({ kept }) => kept);
    let sum = 0;
    this.sums = ranked.map(({ energy }) => (sum += energy));
  }

  /** Picks a plan at random, weighted by energy. The corpus must not be empty. */
  pick(stream: Stream): Plan {
    const total = present(this.sums.at(-1), 'nothing to pick from: the corpus is empty');
    const mark = stream.below(total);
    const kept = at(
      this.kept,
      this.sums.findIndex((sum) => mark < sum),
    );
    kept.picked++;
    return kept.plan;
  }

  private energyOf({ states, picked }: Kept): number {
    let fewest = Infinity;
    for (const state of states) fewest = Math.min(fewest, this.coverage.runsWith(state));
    return Math.max(1, Math.floor(FULL_ENERGY / (fewest * (1 + picked))));
  }
}
