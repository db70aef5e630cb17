import { expect, test } from 'vitest';
import { ChangesTakeEffect } from '../../../src/facts/checkers/changes-take-effect.ts';
import type { Wanted } from '../../../src/facts/views.ts';
import { asks, History } from '../../support/history.ts';

/**
 * Node 1 leads, and acknowledges a request at index 1. There, node 4 became a learner; a later entry removes it again.
 */
function acknowledged(wanted: Wanted | null): History {
  const history = new History([ChangesTakeEffect]);
  const leader = history.node(1);
  history.lead(leader, 1, [1, 2]);
  history.configure(leader, { voters: [1, 2, 3], oldVoters: null, learners: [4] });
  history.commit(leader, 1);
  history.configure(leader, { voters: [1, 2, 3], oldVoters: null, learners: [] });
  history.checks.facts.onAcknowledged(leader, 1, true, asks({ kind: 'change', wanted }), null);
  return history;
}

test.each<Wanted | null>([
  null,
  { type: 'leader', node: 1 },
  { type: 'member', node: 4 },
  { type: 'voter', node: 3 },
  { type: 'removed', node: 5 },
  { type: 'voters', voters: [3, 2, 1] },
])('a node may acknowledge %j', (wanted) => {
  expect(acknowledged(wanted).violations).toEqual([]);
});

test.each<[Wanted, string]>([
  [{ type: 'member', node: 5 }, 'node 5 is a member'],
  [{ type: 'voter', node: 4 }, 'node 4 is a voter'],
  [{ type: 'removed', node: 3 }, 'node 3 is removed'],
  [{ type: 'voters', voters: [1, 2] }, 'the voters are 1, 2'],
  [{ type: 'voters', voters: [1, 2, 3, 4] }, 'the voters are 1, 2, 3, 4'],
])('a node that acknowledges %j without the change is found', (wanted, claim) => {
  const history = acknowledged(wanted);
  expect(history.clauses).toEqual(['change-not-made[reply]']);
  expect(history.violations[0]?.message).toBe(`Node 1 answered that ${claim}, but its voters are 1, 2, 3.`);
});

test('a leader that acknowledges a transfer and stays the leader is found', () => {
  expect(acknowledged({ type: 'leader', node: 2 }).clauses).toEqual(['transfer-not-made[reply]']);
});
