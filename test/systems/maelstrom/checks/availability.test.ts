import { expect, test } from 'vitest';
import { Availability } from '../../../../src/systems/maelstrom/checks/availability.ts';

const judged = (wanted: number, ...successes: readonly boolean[]) => {
  const availability = new Availability(wanted);
  for (const [event, isSuccess] of successes.entries()) availability.ended(isSuccess, event);
  return availability.finding();
};

test('enough requests must succeed', () => {
  expect(judged(0, false, false)).toBeNull();
  expect(judged(0.5, true, false)).toBeNull();
  expect(judged(1, true, true)).toBeNull();
  expect(judged(1)).toBeNull();
});

test('a finding names the first request without success', () => {
  expect(judged(1, true, false, false)).toMatchObject({
    clause: 'unavailable',
    involves: [1],
    message: 'Only 1 of 3 requests succeeded (33.3 %), but 100 % must.',
  });
});
