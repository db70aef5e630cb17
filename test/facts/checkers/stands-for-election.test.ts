import { expect, test } from 'vitest';
import { at } from '../../../src/base/assert.ts';
import { StandsForElection } from '../../../src/facts/checkers/stands-for-election.ts';
import { type FakeNode, History } from '../../support/history.ts';

const LIMIT_US = 1000;

/** Node 1 leads three nodes, and all of them have just heard of it. */
function cluster(): { readonly history: History; readonly nodes: readonly FakeNode[] } {
  const history = new History([(context) => new StandsForElection(context, LIMIT_US)]);
  const nodes = [1, 2, 3].map((id) => history.node(id, [1]));
  history.lead(at(nodes, 0), 1, [1, 2]);
  for (const node of nodes) node.leader = 1;
  return { history, nodes };
}

/** Every 400 us, these nodes get a message of the leader. */
function hears(history: History, receivers: readonly number[], untilUs = 4000): void {
  for (; history.nowUs < untilUs; history.nowUs += 400) for (const node of receivers) history.receive(1, node);
}

test('a majority that hears from no leader of its term and does nothing is found', () => {
  const { history, nodes } = cluster();
  // They are in a later term, so what node 1 sends does not count.
  for (const node of nodes.slice(1)) {
    history.term(node, 2);
    node.leader = null;
  }
  hears(history, [2, 3]);
  history.checks.facts.onEnd(nodes, true);
  expect(history.clauses).toEqual(['nobody-stands[silence]']);
  expect(history.violations[0]?.message).toContain('a majority of the voters (2, 3)');
});

test('the silence is also found after it has ended', () => {
  const { history, nodes } = cluster();
  history.nowUs = LIMIT_US + 1;
  history.role(at(nodes, 1), 'candidate', 2);
  expect(history.clauses).toEqual(['nobody-stands[silence]']);
});

test.each<[string, (history: History, nodes: readonly FakeNode[]) => void]>([
  ['hears from its leader', (history) => hears(history, [2])],
  [
    'keeps standing for election',
    (history, nodes) => {
      for (let term = 2; history.nowUs < 4000; history.nowUs += 400) history.role(at(nodes, 1), 'candidate', term++);
    },
  ],
  [
    'asks for pre-votes',
    (history, nodes) => {
      history.checks.facts.onPreVotes(at(nodes, 1), [2]);
      history.nowUs = 4000;
    },
  ],
  [
    'is down',
    (history, nodes) => {
      at(nodes, 1).up = false;
      history.nowUs = 4000;
    },
  ],
  [
    'is paused',
    (history) => {
      history.checks.facts.onPaused(2, 3900);
      history.nowUs = 4000;
    },
  ],
])('one voter alone may be silent, if another one %s', (_what, play) => {
  const { history, nodes } = cluster();
  play(history, nodes);
  history.checks.facts.onEnd(nodes, true);
  expect(history.violations).toEqual([]);
});

test('a leader need not hear from anybody until it is deposed', () => {
  const history = new History([(context) => new StandsForElection(context, LIMIT_US)]);
  const leader = history.node(1, [1], [1]);
  history.lead(leader, 1, [1]);
  history.checks.facts.onPaused(1, 100);
  history.nowUs = 4000;
  // The node is a follower already when it tells its new term.
  const change = { from: leader.role, fromTerm: 1, withoutQuorumUs: 0 };
  leader.role = 'follower';
  history.term(leader, 2);
  history.checks.facts.onRole(leader, change);
  expect(history.violations).toEqual([]);
});
