import { expect, test } from 'vitest';
import type { CheckContext } from '../../../src/facts/checker.ts';
import { TransfersSucceed } from '../../../src/facts/checkers/transfers-succeed.ts';
import { asks, configuration, type FakeNode, History } from '../../support/history.ts';

const ELECTION_US = 1000;
const create = (context: CheckContext) => new TransfersSucceed(context, ELECTION_US);

interface Cluster {
  readonly history: History;
  readonly leader: FakeNode;
  readonly target: FakeNode;
}

/** Node 1 leads term 1, and all faults are over. Node 2 has its whole log. */
function cluster(): Cluster {
  const history = new History([create]);
  const leader = history.node(1, [1, 1]);
  const target = history.node(2, [1, 1]);
  history.lead(leader, 1, [1, 2]);
  history.checks.facts.onHeal();
  return { history, leader, target };
}

/** The leader starts a transfer, and gives it up. */
function giveUp({ history, leader }: Cluster, meanwhile = (): void => {}): void {
  history.checks.facts.onTransfer(leader, 2, null);
  meanwhile();
  history.checks.facts.onTransfer(leader, null, 2);
}

test('a leader that gives up a transfer to a node with its whole log is found', () => {
  const all = cluster();
  giveUp(all);
  expect(all.history.clauses).toEqual(['transfer-given-up[transfer]']);
  expect(all.history.violations[0]?.message).toContain("node 2 was running and had the leader's whole log");
});

test.each<[string, (all: Cluster) => void]>([
  [
    'it no longer leads, because the transfer succeeded',
    (all) => {
      giveUp(all, () => all.history.role(all.leader, 'follower', 2));
    },
  ],
  [
    'the target lacks an entry',
    (all) => {
      all.history.append(all.leader, 1);
      giveUp(all);
    },
  ],
  [
    'the target has another log',
    (all) => {
      all.history.append(all.leader, 1);
      all.history.append(all.target, [1, 'other']);
      giveUp(all);
    },
  ],
  [
    'the target is down',
    (all) => {
      all.target.up = false;
      giveUp(all);
    },
  ],
  [
    'the leader crashes',
    (all) => {
      giveUp(all, () => {
        all.history.restart(all.leader, 2);
        all.history.lead(all.leader, 1, [1, 2]);
      });
    },
  ],
])('nobody is blamed if %s', (_why, play) => {
  const all = cluster();
  play(all);
  expect(all.history.violations).toEqual([]);
});

test('faults can prevent a transfer, so nothing is demanded before they are over', () => {
  const history = new History([create]);
  const leader = history.node(1, [1]);
  history.node(2, [1]);
  history.lead(leader, 1, [1, 2]);
  giveUp({ history, leader, target: leader });
  expect(history.violations).toEqual([]);
});

function refuse({ history, leader }: Cluster, to = 2): void {
  const asked = asks({ kind: 'transfer', wanted: { type: 'leader', node: to } });
  history.checks.facts.onAsked(leader, asked, true, 1);
  history.checks.facts.onRefused(leader, 'no', asked);
}

test('a leader that refuses a transfer to a node with its whole log is found', () => {
  const all = cluster();
  refuse(all);
  expect(all.history.clauses).toEqual(['transfer-refused[transfer]']);
});

test.each<[string, (all: Cluster) => void]>([
  ['it is the target itself', (all) => refuse(all, 1)],
  [
    'the target is no voter',
    (all) => {
      all.leader.configuration = configuration([1, 3]);
      refuse(all);
    },
  ],
  [
    'the target lacks an entry',
    (all) => {
      all.history.append(all.leader, 1);
      refuse(all);
    },
  ],
  [
    'a change of the members is not committed',
    (all) => {
      all.leader.configuration = configuration([1, 2, 3], { index: 2 });
      refuse(all);
    },
  ],
  [
    'another transfer is in progress',
    (all) => {
      all.history.checks.facts.onTransfer(all.leader, 3, null);
      refuse(all);
    },
  ],
])('a leader may refuse a transfer if %s', (_why, play) => {
  const all = cluster();
  play(all);
  expect(all.history.violations).toEqual([]);
});

/** The leader hands over, and the target is still a candidate after `forUs`, when it starts another election. */
function standInVain({ history, leader, target }: Cluster, forUs: number, meanwhile = (): void => {}): void {
  history.checks.facts.onTransfer(leader, 2, null);
  history.role(target, 'candidate', 2);
  history.role(leader, 'follower', 2);
  meanwhile();
  history.nowUs += forUs;
  history.role(target, 'candidate', 3);
}

test('a target that does not win its election is found', () => {
  const all = cluster();
  standInVain(all, ELECTION_US);
  expect(all.history.clauses).toEqual(['target-not-elected[transfer]']);
});

test.each<[string, (all: Cluster) => void]>([
  ['it had too little time', (all) => standInVain(all, ELECTION_US - 1)],
  [
    'a majority has voted for it, and the votes are late',
    (all) =>
      standInVain(all, ELECTION_US, () => {
        all.leader.votedFor = 2;
        all.history.checks.facts.onVote(all.leader, null, 1);
      }),
  ],
  [
    'another node stands too',
    (all) => {
      const rival = all.history.node(3, [1, 1]);
      standInVain(all, ELECTION_US, () => all.history.role(rival, 'candidate', 2));
    },
  ],
  [
    'another node has reached its term before',
    (all) => {
      all.history.term(all.history.node(3, [1, 1]), 2);
      standInVain(all, ELECTION_US);
    },
  ],
  [
    'no majority is running',
    (all) => {
      all.target.configuration = configuration([1, 2, 3, 4]);
      standInVain(all, ELECTION_US);
    },
  ],
  ['a node is shut down', (all) => standInVain(all, ELECTION_US, () => all.history.restart(all.leader, 2))],
])('a target need not win if %s', (_why, play) => {
  const all = cluster();
  play(all);
  expect(all.history.violations).toEqual([]);
});
