import { expect, test } from 'vitest';
import { Facts } from '../../../src/facts/facts.ts';
import { FollowersMirror } from '../../../src/facts/observe/followers-mirror.ts';
import { History } from '../../support/history.ts';

test('a leader may sort its list of followers in place', () => {
  const told: (readonly number[])[] = [];
  const facts = new Facts();
  facts.onProgress = (_node, ...values) => {
    told.push(values);
  };
  const mirror = new FollowersMirror(new History([]).node(1), facts);
  const second = { id: 2, matchIndex: 0, nextIndex: 1, mode: 'replicate' as const };
  const third = { ...second, id: 3 };
  const progress = [second, third];
  const hear = (from: number) => {
    const event = { type: 'message', nowUs: 0, wallUs: 0, from, message: { type: 'reply' } } as const;
    mirror.follow(progress, event, { type: 'acknowledgement', term: 0, matchIndex: null });
  };
  hear(2);
  Object.assign(third, { matchIndex: 5, nextIndex: 6 });
  progress.reverse();
  hear(2);
  hear(3);
  expect(told).toEqual([[3, 0, 5, 6]]);
});
