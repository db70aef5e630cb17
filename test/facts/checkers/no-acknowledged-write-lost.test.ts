import { expect, test } from 'vitest';
import { NoAcknowledgedWriteLost } from '../../../src/facts/checkers/no-acknowledged-write-lost.ts';
import { asks, configuration, History } from '../../support/history.ts';

test('answers about committed positions are fine, and at the end a majority suffices', () => {
  const history = new History([NoAcknowledgedWriteLost]);
  const [a, b, c] = [history.node(1, [1, 1]), history.node(2, [1, 1]), history.node(3)];
  history.commit(a, 2);
  history.checks.facts.onAcknowledged(a, 2, true, asks(), null);
  history.checks.facts.onAcknowledged(a, 1, true, asks(), null);
  history.checks.facts.onEnd([a, b, c], true);
  expect(history.violations).toEqual([]);
});

test('a node that is down may hold it, and a run that was cut short is not judged', () => {
  const history = new History([NoAcknowledgedWriteLost]);
  const [a, b, c] = [history.node(1, [1]), history.node(2), history.node(3)];
  history.commit(a, 1);
  history.checks.facts.onAcknowledged(a, 1, true, asks(), null);
  history.checks.facts.onEnd([a, b, c], false);
  b.up = false;
  history.checks.facts.onEnd([a, b, c], true);
  expect(history.violations).toEqual([]);
});

test('an answer about a position that was never committed is found', () => {
  const history = new History([NoAcknowledgedWriteLost]);
  const a = history.node(1, [1, 1]);
  history.commit(a, 1);
  history.checks.facts.onAcknowledged(a, 2, true, asks(), null);
  expect(history.clauses).toEqual(['answered-uncommitted[reply]']);
});

test('an answer from a log that is not the committed one is found', () => {
  const history = new History([NoAcknowledgedWriteLost]);
  const [a, b] = [history.node(1, [1, 2]), history.node(2, [1, 3])];
  history.commit(a, 2);
  history.commit(b, 2);
  history.checks.facts.onAcknowledged(b, 2, true, asks(), null);
  expect(history.clauses).toEqual(['answered-other-log[reply]']);
});

test('an acknowledged operation that no majority can hold at the end is found', () => {
  const history = new History([NoAcknowledgedWriteLost]);
  const [a, b, c] = [history.node(1, [1, 1]), history.node(2, [1]), history.node(3, [1, [1, 'else']])];
  history.commit(a, 2);
  history.checks.facts.onAcknowledged(a, 2, true, asks(), null);
  history.checks.facts.onEnd([a, b, c], true);
  expect(history.clauses).toEqual(['lost-at-the-end[end]']);
});

test('half of the voters may hold it only if the previous voters may have committed it', () => {
  for (const [committedByNewVoters, clauses] of [
    [true, ['lost-at-the-end[end]']],
    [false, []],
  ] as const) {
    const history = new History([(context) => new NoAcknowledgedWriteLost(context, committedByNewVoters)]);
    const [a, b] = [history.node(1, [1]), history.node(2)];
    history.commit(a, 1);
    history.checks.facts.onAcknowledged(a, 1, true, asks(), null);
    history.configure(a, configuration([1, 2]));
    history.commit(a, 2);
    history.checks.facts.onEnd([a, b], true);
    expect(history.clauses).toEqual(clauses);
  }
});

test('an answer that names the place of another operation is found', () => {
  const history = new History([NoAcknowledgedWriteLost]);
  const a = history.node(1, [1, 1]);
  history.commit(a, 2);
  history.checks.facts.onAcknowledged(a, 2, false, asks(), null);
  expect(history.clauses).toEqual(['answered-another-operation[reply]']);
});

test('what a snapshot stands for is not lost, and members of the newest configuration are who counts', () => {
  const history = new History([NoAcknowledgedWriteLost]);
  const [a, b, c] = [history.node(1, [1, 1]), history.node(2), history.node(3)];
  history.commit(a, 2);
  history.apply(a);
  history.snapshot(a);
  history.checks.facts.onAcknowledged(a, 1, true, asks(), null);
  history.install(b, a);
  history.checks.facts.onEnd([a, b, c], true);
  expect(history.violations).toEqual([]);
  history.configure(a, configuration([1, 3, 4]));
  history.commit(a, 3);
  history.checks.facts.onEnd([a, b, c, history.node(4)], true);
  expect(history.clauses).toEqual(['lost-at-the-end[end]']);
});
