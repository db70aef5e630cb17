import { expect, test } from 'vitest';
import { StartsAfterACrash } from '../../../src/facts/checkers/starts-after-a-crash.ts';
import { History } from '../../support/history.ts';

test.each([
  ['unsynced', ['refused-unsynced-damage[boot]']],
  ['synced', []],
  [undefined, []],
] as const)('a refusal to start with %s damage has the violations %j', (damage, clauses) => {
  const history = new History([StartsAfterACrash]);
  history.checks.facts.onRefusedToRun(1, damage);
  expect(history.clauses).toEqual(clauses);
});
