import fc from 'fast-check';
import { expect, test } from 'vitest';
import { system as counter } from '../../examples/counter.ts';
import { present } from '../../src/base/assert.ts';
import { runPlan } from '../../src/run/test-plan.ts';
import { plan } from '../../src/testing/fast-check.ts';

test("a failing plan of a user's own system is shrunk, with the same violation", () => {
  const { counterexample, numShrinks } = fc.check(
    fc.property(
      plan({ system: counter, mutant: 'ack-before-sync' }),
      (drawn) => runPlan(drawn, { system: counter }).ok,
    ),
    { seed: 7 },
  );
  const [smallest] = present(counterexample ?? undefined, 'the property fails');
  expect(numShrinks).toBeGreaterThan(0);
  expect(runPlan(smallest, { system: counter }).violations).toMatchObject([
    { signature: 'nothing-forgotten/forgotten' },
  ]);
});
