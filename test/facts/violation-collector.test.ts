import { expect, test } from 'vitest';
import { type CheckerInfo, ViolationCollector } from '../../src/facts/violation-collector.ts';

const safety: CheckerInfo = { name: 'safety', class: 'outcome', source: 'section 1' };
const order: CheckerInfo = { name: 'order', class: 'rule', source: 'section 2' };

test('a violation gets its signature, and the event and the time at which it is reported', () => {
  const moment = { nowUs: 0, event: 0, cause: 0 };
  const collector = new ViolationCollector(moment);
  const { violations } = collector;
  Object.assign(moment, { nowUs: 500, event: 7 });
  collector.report(safety, { clause: 'lost', message: 'A write is lost.', involves: [3] });
  expect(violations).toStrictEqual([
    {
      checker: 'safety',
      class: 'outcome',
      clause: 'lost',
      signature: 'safety/lost',
      message: 'A write is lost.',
      involves: [3],
      source: 'section 1',
      node: null,
      event: 7,
      timeUs: 500,
    },
  ]);
});

test.each([
  [[], 'safety/lost[]'],
  [['crash', 'write'], 'safety/lost[crash,write]'],
])('the kinds %j are part of the signature %s', (kinds, signature) => {
  const collector = new ViolationCollector({ nowUs: 0, event: 0, cause: 0 });
  collector.report(safety, { clause: 'lost', kinds, message: '', node: 0 });
  expect(collector.violations).toMatchObject([{ signature, node: 0 }]);
});

test('only the first violation of each checker is kept', () => {
  const collector = new ViolationCollector({ nowUs: 0, event: 0, cause: 0 });
  collector.report(safety, { clause: 'first', message: '' });
  collector.report(order, { clause: 'second', message: '' });
  collector.report({ ...safety }, { clause: 'third', message: '' });
  expect(collector.violations.map(({ signature }) => signature)).toEqual(['safety/first', 'order/second']);
});

test('a checker that gives up is unknown, and is not a violation', () => {
  const collector = new ViolationCollector({ nowUs: 9, event: 2, cause: 0 });
  const { violations, unknowns } = collector;
  collector.giveUp(order, 'too many operations');
  expect(unknowns).toEqual([{ checker: 'order', reason: 'too many operations', event: 2, timeUs: 9 }]);
  expect(violations).toEqual([]);
});
