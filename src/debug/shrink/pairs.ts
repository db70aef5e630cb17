/** Removes pairs of faults that can only be removed together, such as a crash and the restart after it. */
import { type Conversation, type FailingCase, tryAny } from './conversation.ts';
import { withPlan } from './lenses.ts';

/** With more faults than this, there are too many pairs. */
const MOST_FAULTS = 40;

export function* leaveOutPairs(from: FailingCase): Conversation {
  let failing = from;
  for (;;) {
    const { testCase } = failing;
    const { faults } = testCase.plan;
    if (faults.length > MOST_FAULTS) return failing;
    const pairs = faults.flatMap((_, i) => faults.slice(0, i).map((_other, j) => [i, j] as const));
    const taken = yield* tryAny('pairs of faults', pairs.length, (index) => {
      const pair = pairs[index];
      if (pair === undefined) return null;
      return withPlan(testCase, (plan) => ({
        ...plan,
        faults: faults.filter((_, i) => i !== pair[0] && i !== pair[1]),
      }));
    });
    if (taken === null) return failing;
    failing = taken.failing;
  }
}
