/**
 * Removes many faults at once and moves the remaining ones. This helps if no single fault can be removed, for
 * example if each election causes the next one. The faults to remove are chosen at random, so many draws are
 * tried.
 */
import { Stream } from '../../base/random.ts';
import type { Case } from '../../run/cases/case-type.ts';
import { type Conversation, type FailingCase, tryAny } from './conversation.ts';
import { withPlan } from './lenses.ts';
import { shiftedTimes, spreadTimes } from './other-times.ts';
import type { Variants } from './reduce.ts';

/** The number of draws for each fault, and the maximum number of draws. */
const DRAWS_A_FAULT = 15;
const MOST_DRAWS = 400;
/** With fewer faults, removing single faults and pairs is enough. */
const FEWEST_FAULTS = 5;
/** The probabilities with which a fault is removed. Each draw uses one of them. */
const SHARES_PPM = [500_000, 300_000, 150_000, 80_000];
const TIMES: readonly (Variants | null)[] = [null, null, shiftedTimes(8), spreadTimes];

/** Repeats this until no draw shows the violation. */
export function* thinOut(from: FailingCase, round: number): Conversation {
  let failing = from;
  for (let thinned = 0; ; thinned++) {
    const { testCase } = failing;
    const { length } = testCase.plan.faults;
    if (length < FEWEST_FAULTS) return failing;
    const draws = Math.min(MOST_DRAWS, DRAWS_A_FAULT * length);
    const name = `shrink/thin/${round}/${thinned}`;
    const taken = yield* tryAny('many faults at once', draws, (i) => drawFewer(testCase, new Stream(`${name}/${i}`)));
    if (taken === null) return failing;
    failing = taken.failing;
  }
}

function drawFewer(testCase: Case, stream: Stream): Case | null {
  const share = stream.pick(SHARES_PPM);
  const faults = testCase.plan.faults.filter(() => !stream.chance(share));
  if (faults.length === testCase.plan.faults.length) return null;
  const times = stream.pick(TIMES);
  const fewer = withPlan(testCase, (plan) => ({ ...plan, faults }));
  return times === null ? fewer : times.vary(fewer, stream.below(times.count));
}
