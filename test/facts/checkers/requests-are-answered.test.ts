import { expect, test } from 'vitest';
import { at } from '../../../src/base/assert.ts';
import { RequestsAreAnswered } from '../../../src/facts/checkers/requests-are-answered.ts';
import { asks, type FakeNode, History } from '../../support/history.ts';

const LIMIT_US = 1000;

interface Cluster {
  readonly history: History;
  readonly nodes: readonly FakeNode[];
  readonly leader: FakeNode;
}

/** A healthy cluster of three, whose leader has committed an entry of its term. */
function cluster(): Cluster {
  const history = new History([(context) => new RequestsAreAnswered(context, LIMIT_US)]);
  const nodes = [1, 2, 3].map((id) => history.node(id, [1]));
  const leader = at(nodes, 0);
  history.lead(leader, 1, [1, 2]);
  history.commit(leader, 1);
  return { history, nodes, leader };
}

test.each(['operation', 'change', 'transfer'] as const)('a leader that never answers is found (%s)', (kind) => {
  const { history, nodes, leader } = cluster();
  history.checks.facts.onAsked(leader, asks({ kind }), false, 1);
  history.nowUs = LIMIT_US + 1;
  expect(history.checks.mayProbe()).toBe(false);
  history.checks.facts.onEnd(nodes, true);
  expect(history.clauses).toEqual([`no-answer[${kind}]`]);
});

test('clients keep silent after the heal until the time of the last request is up', () => {
  const { history, leader } = cluster();
  const asked = asks();
  history.checks.facts.onAsked(leader, asked, false, 1);
  expect(history.checks.mayProbe()).toBe(false);
  history.checks.facts.onAnswered(leader, asked);
  expect(history.checks.mayProbe()).toBe(true);
});

test('a follower must answer reads that any node can serve', () => {
  const { history, nodes } = cluster();
  history.checks.facts.onAsked(at(nodes, 1), asks({ kind: 'read', way: 'follower' }), false, 1);
  history.nowUs = LIMIT_US + 1;
  history.checks.facts.onEnd(nodes, true);
  expect(history.clauses).toEqual(['no-answer[read]']);
});

/** Every 400 us. */
function often(history: History, happens: () => void): void {
  for (; history.nowUs < 4000; history.nowUs += 400) happens();
}

test.each<[string, (all: Cluster) => void]>([
  [
    'others come first: it waits behind entries that are still being committed',
    ({ history, leader }) => {
      for (let i = 0; i < 12; i++) history.append(leader, 1);
      history.checks.facts.onAsked(leader, asks(), false, 1);
      often(history, () => history.commit(leader, leader.commitIndex + 1));
    },
  ],
  [
    'links are closed',
    ({ history, leader }) => {
      history.checks.facts.onLink(1, 2, false);
      history.checks.facts.onAsked(leader, asks(), false, 1);
      history.nowUs = 4000;
    },
  ],
  [
    'faults occur again and again',
    ({ history, leader }) => {
      history.checks.facts.onAsked(leader, asks(), false, 1);
      often(history, () => history.checks.facts.onTrouble(0));
    },
  ],
  [
    'a fault lasts',
    ({ history, leader }) => {
      history.checks.facts.onAsked(leader, asks(), false, 1);
      history.checks.facts.onTrouble(3500);
      history.nowUs = 4000;
    },
  ],
  [
    'the leader is deposed',
    ({ history, leader }) => {
      history.checks.facts.onAsked(leader, asks(), false, 1);
      history.role(leader, 'follower', 2);
      history.nowUs = 4000;
    },
  ],
  [
    'a majority is down',
    ({ history, nodes, leader }) => {
      history.checks.facts.onAsked(leader, asks(), false, 1);
      for (const node of nodes.slice(1)) {
        node.up = false;
        history.checks.facts.onCrash(node, { unsynced: 0, kept: 0, torn: false });
      }
      history.nowUs = 4000;
    },
  ],
  [
    "it reached a follower, which can only say that it can't help",
    ({ history, nodes }) => {
      history.checks.facts.onAsked(at(nodes, 1), asks(), false, 1);
      history.nowUs = 4000;
    },
  ],
])('nobody is blamed for a request without an answer if %s', (_why, play) => {
  const all = cluster();
  play(all);
  all.history.checks.facts.onEnd(all.nodes, true);
  expect(all.history.violations).toEqual([]);
});

test('a read may wait until a client writes, if the leader has committed nothing in its term', () => {
  const { history, nodes, leader } = cluster();
  history.lead(leader, 2, [1, 2]);
  history.checks.facts.onAsked(leader, asks({ kind: 'read', way: 'readIndex' }), false, 1);
  history.nowUs = 4000;
  expect(history.checks.mayProbe()).toBe(true);
  history.checks.facts.onEnd(nodes, true);
  expect(history.violations).toEqual([]);
});
