/**
 * A case: the complete input of a run, as plain JSON. The plan describes the world and its faults. The
 * choices fix the results of random decisions.
 */
import type { Plan, Reseed } from '../../kernel/plan.ts';
import type { Json } from '../../kernel/plan-parts.ts';

export interface ChoiceTable {
  /**
   * How decisions are made that are not in `overrides`.
   * - `seeded`: drawn from the seed of the plan
   * - `calm`: median latency, no loss, and timeouts in the order of the nodes
   * - `still`: like `calm`, but until all faults are healed, a timer whose delay is drawn from a range never
   *   fires by itself
   */
  readonly fallback: 'seeded' | 'calm' | 'still';
  readonly overrides: { readonly [decision: string]: Json };
  readonly reseed?: readonly Reseed[];
}

/** The result of the run when the case was recorded. */
export interface Expectation {
  readonly digest: string;
  /** The checker and the signature of the first violation. Both are null if there was none. */
  readonly checker: string | null;
  readonly signature: string | null;
}

export type StopAt = 'rule' | 'outcome' | 'client' | 'end';

export interface Case {
  readonly formatVersion: 1;
  readonly programVersion: string;
  readonly plan: Plan;
  readonly choices: ChoiceTable;
  readonly expect?: Expectation;
  /** A run that reaches this number of events ends with the verdict `unknown`. */
  readonly maxEvents: number;
  /** The run ends at the first violation of this class or a more severe one. */
  readonly stopAt: StopAt;
}
