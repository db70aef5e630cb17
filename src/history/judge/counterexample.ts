/**
 * Explains why a history has no valid order: finds a minimal set of operations that contradict each other. To
 * remove an operation from the set, its result is treated as unknown: a write may have taken effect or not,
 * and a read may have returned anything. This allows more orders, so if there is still none, the remaining
 * operations prove the violation. If a write was removed from the history instead, all reads of its value
 * would seem wrong. Chunks are removed first, then single operations, as in delta debugging (Zeller &
 * Hildebrandt 2002).
 */
import type { Decision } from './decide.ts';
import type { Bounds } from './problem.ts';

export interface Window {
  /** In ascending order. */
  readonly operations: readonly number[];
  /** Whether no further operation can be removed. False if the steps were used up before this was known. */
  readonly isMinimal: boolean;
  readonly steps: number;
}

/** Judges the history, treating the results of all operations except `strict` as unknown. */
export type DecideOn = (strict: readonly number[], bounds: Bounds) => Decision;

/** Each attempt may take at most the total number of steps divided by this number. */
const TRIES = 100;

/**
 * The number of steps that are counted for each operation of the history, because every attempt must prepare
 * the search.
 */
const STEPS_OF_A_TRY = 20;

/**
 * `answered` contains all answered operations in the order of their answers. They must have no valid order.
 * `suspects` is a subset that may have none already, or null.
 */
export function minimize(
  answered: readonly number[],
  suspects: readonly number[] | null,
  decide: DecideOn,
  bounds: Bounds,
): Window {
  let strict = answered;
  let steps = 0;
  let isMinimal: boolean;

  const isStillWrong = (some: readonly number[]): boolean => {
    const stepsOfTry = Math.min(Math.ceil(bounds.steps / TRIES), bounds.steps - steps);
    if (stepsOfTry > 0) {
      const decided = decide(some, { ...bounds, steps: stepsOfTry });
      steps += decided.steps + STEPS_OF_A_TRY * answered.length;
      if (decided.verdict !== 'unknown') return decided.verdict === 'violation';
    }
    isMinimal = false;
    return false;
  };
  /** Tries the earliest operations first, because the contradiction is usually near the end. */
  const letGoChunks = (size: number): void => {
    for (let start = 0; start < strict.length;) {
      const rest = [...strict.slice(0, start), ...strict.slice(start + size)];
      if (isStillWrong(rest)) strict = rest;
      else start += size;
    }
  };

  const suspected = new Set(suspects);
  const few = strict.filter((number) => suspected.has(number));
  if (suspects !== null && isStillWrong(few)) strict = few;
  strict = strict.slice(0, firstWrongEnd(strict, isStillWrong));
  for (let size = strict.length >> 1; size > 1; size = Math.min(size, strict.length) >> 1) letGoChunks(size);
  // An operation that could not be removed before may be removable after others were removed.
  let before: number;
  do {
    before = strict.length;
    isMinimal = true;
    letGoChunks(1);
  } while (strict.length < before);
  return { operations: strict.toSorted((a, b) => a - b), isMinimal, steps };
}

/** Returns the number of operations up to the first answer at which there is no valid order. */
function firstWrongEnd(operations: readonly number[], isWrong: (some: readonly number[]) => boolean): number {
  let low = 0;
  let high = operations.length;
  while (high - low > 1) {
    const middle = (low + high) >> 1;
    if (isWrong(operations.slice(0, middle))) high = middle;
    else low = middle;
  }
  return high;
}
