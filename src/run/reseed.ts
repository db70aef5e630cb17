/** Changes the random decisions of a run from a given event on. */
import type { Case } from './cases/case-type.ts';

/**
 * Returns a case whose run is the same up to and including `event`. Later random decisions are drawn from
 * `seed`, which has 1 to 40 characters. The faults of the plan do not change
 * (docs/internals/adr/0014-continuing-with-other-decisions.md).
 */
export function reseededFrom({ expect: _, choices, ...rest }: Case, event: number, seed: string): Case {
  const before = (choices.reseed ?? []).filter(({ atEvent }) => atEvent <= event);
  return { ...rest, choices: { ...choices, reseed: [...before, { atEvent: event + 1, seed }] } };
}
