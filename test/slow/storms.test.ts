// The correct Raft under hundreds of random schedules. node.test.ts and full-storm.long.test.ts run the first
// of them.

import { expect, test } from 'vitest';
import { rules } from '../../src/systems/raft/node/rules.ts';
import { fullStorm } from '../support/full-storm.ts';
import { storm } from '../support/storm.ts';

const seeds = Array.from({ length: 400 }, (_, i) => i + 101);

test.each([
  ['storm', storm],
  ['fullStorm', fullStorm],
])('%s: no seed shows a violation', (_, play) => {
  for (const seed of seeds) expect(play(rules, seed).violation, `seed ${seed}`).toBeNull();
});
