/**
 * How long to search for a mutant, depending on its difficulty: the number of searches, and the number of
 * seeds after which a search gives up. This limit is ten times the wanted median.
 */
import type { Difficulty } from '../../system-interface/system.ts';

export interface SearchPlan {
  readonly trials: number;
  /** The maximum number of seeds in each search. */
  readonly seeds: number;
}

/** The number of seeds within which half of the searches should find the mutant. */
export const WANTED_MEDIAN: { readonly [difficulty in Difficulty]: number } = {
  'easy': 20,
  'medium': 200,
  'hard': 2_000,
  'very hard': 20_000,
};

const TRIALS: { readonly [difficulty in Difficulty]: number } = { 'easy': 10, 'medium': 10, 'hard': 3, 'very hard': 3 };

export function searchPlan(
  difficulty: Difficulty,
  given: { readonly [part in keyof SearchPlan]: SearchPlan[part] | undefined },
): SearchPlan {
  return { trials: given.trials ?? TRIALS[difficulty], seeds: given.seeds ?? 10 * WANTED_MEDIAN[difficulty] };
}
