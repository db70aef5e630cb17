import { expect, test } from 'vitest';
import { splitVoteChance } from '../../src/experiments/split-votes.ts';

test('the closed form of split votes gives what the dissertation has for five nodes of which one is down', () => {
  const percents = [0.01, 0.1, 0.2].map((latency) => 100 * splitVoteChance(5, 4, latency));
  expect(percents.map((percent) => percent.toFixed(2))).toEqual(['0.06', '5.23', '18.08']);
  expect(splitVoteChance(5, 4, 0)).toBe(0);
  expect(splitVoteChance(5, 4, 2)).toBe(1);
});
