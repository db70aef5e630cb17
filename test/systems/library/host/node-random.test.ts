import { expect, test } from 'vitest';
import { nodeRandom } from '../../../../src/systems/library/host/node-random.ts';

test('without randomness, nodes time out in their order first, and no node is always the first', () => {
  const nodes = [0, 1, 2].map((seed) => nodeRandom(seed, 3));
  const rounds = Array.from({ length: 20 }, () => nodes.map((next) => next()));
  const [start = []] = rounds;
  expect(start).toEqual([...start].sort((one, other) => one - other));
  const firsts = new Set(rounds.map((numbers) => numbers.indexOf(Math.min(...numbers))));
  expect(firsts).toEqual(new Set([0, 1, 2]));
  for (const number of rounds.flat()) expect(number >= 0 && number < 1).toBe(true);
});
