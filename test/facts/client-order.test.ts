/** What clients see, in the order in which they see it: linearizability online, and session order. */
import { expect, test } from 'vitest';
import { LinearizabilityOnline } from '../../src/facts/checkers/linearizability-online.ts';
import { SessionOrder } from '../../src/facts/checkers/session-order.ts';
import { asks, History } from '../support/history.ts';

const read = { kind: 'read', way: 'readIndex' } as const;

test('operations that overlap may complete in any order', () => {
  const history = new History([LinearizabilityOnline, SessionOrder]);
  const [one, other] = [asks(), asks({ number: 2 })];
  history.checks.facts.onInvoked(one);
  history.checks.facts.onInvoked(other);
  history.checks.facts.onReturned(other, 7, null);
  history.checks.facts.onReturned(one, 5, null);
  expect(history.violations).toEqual([]);
});

test('an operation invoked after another one has completed has a higher index; a read may have the same', () => {
  const history = new History([LinearizabilityOnline]);
  const [write, later] = [asks(), asks({ client: 2, ...read })];
  history.checks.facts.onInvoked(write);
  history.checks.facts.onReturned(write, 7, null);
  history.checks.facts.onInvoked(later);
  history.checks.facts.onReturned(later, 7, null);
  expect(history.violations).toEqual([]);
});

test.each([
  ['readIndex', 'read', 'read-went-back'],
  ['lease', 'read', 'read-went-back'],
  ['log', 'operation', 'effect-before-invocation'],
] as const)('by way of %s an operation below one that had completed before is found', (way, kind, clause) => {
  const history = new History([LinearizabilityOnline]);
  const [write, later] = [asks(), asks({ client: 2, kind, way })];
  history.checks.facts.onInvoked(write);
  history.checks.facts.onReturned(write, 7, null);
  history.checks.facts.onInvoked(later);
  history.checks.facts.onReturned(later, 6, null);
  expect(history.clauses).toEqual([`${clause}[${way}]`]);
});

test('stale reads, and what operators ask for, are not linearizable', () => {
  const history = new History([LinearizabilityOnline]);
  const write = asks();
  history.checks.facts.onInvoked(write);
  history.checks.facts.onReturned(write, 7, null);
  for (const asked of [asks({ client: 2, kind: 'read', way: 'stale' }), asks({ client: 9, kind: 'change' })]) {
    history.checks.facts.onInvoked(asked);
    history.checks.facts.onReturned(asked, 2, null);
  }
  expect(history.violations).toEqual([]);
});

test("a client that is served below what it knows is found; another client's knowledge does not count", () => {
  const history = new History([SessionOrder]);
  const [write, others, own] = [asks(), asks({ client: 2, ...read }), asks({ number: 2, ...read })];
  history.checks.facts.onInvoked(write);
  history.checks.facts.onReturned(write, 7, null);
  history.checks.facts.onInvoked(others);
  history.checks.facts.onReturned(others, 6, null);
  expect(history.violations).toEqual([]);
  history.checks.facts.onInvoked(own);
  history.checks.facts.onReturned(own, 6, null);
  expect(history.clauses).toEqual(['went-back-in-time[readIndex]']);
});

test('a stale read keeps to what its client has said it had seen', () => {
  for (const [atLeast, clauses] of [
    [0, []],
    [6, []],
    [7, ['went-back-in-time[stale]']],
  ] as const) {
    const history = new History([SessionOrder]);
    const [write, stale] = [asks(), asks({ number: 2, kind: 'read', way: 'stale', atLeast })];
    history.checks.facts.onInvoked(write);
    history.checks.facts.onReturned(write, 7, null);
    history.checks.facts.onInvoked(stale);
    history.checks.facts.onReturned(stale, 6, null);
    expect(history.clauses).toEqual(clauses);
  }
});
