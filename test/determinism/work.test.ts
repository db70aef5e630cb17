// The work that the simulator does for each event. It does not depend on the machine, so it shows at once when events
// become more expensive.

import { expect, test } from 'vitest';
import { at } from '../../src/base/assert.ts';
import { drawCase } from '../../src/run/plans/swarm.ts';
import { raftSystem } from '../../src/systems/raft/system.ts';
import { workPerEvent } from '../support/work.ts';

/**
 * Averages over the first seeds of the default profile. A change of these numbers needs a reason in the commit message.
 */
const COMMITTED = {
  'queue entries': 1.133,
  'steps of nodes': 0.651,
  'effects': 1.31,
  'messages': 0.486,
  'random draws': 1.272,
  'digest words': 5.619,
  'facts': 2.207,
  'listener calls': 5.272,
};
/** A small change of the runs changes the averages by less than this. */
const TOLERANCE = 0.03;

const SEEDS = 60;

test('an event takes as much work as before', () => {
  const cases = Array.from({ length: SEEDS }, (_, seed) =>
    drawCase(raftSystem, at(raftSystem.profiles, 0), seed, 'outcome', {}),
  );
  const work = workPerEvent(cases);
  const changed = Object.entries(work).flatMap(([name, count]) => {
    const before = COMMITTED[name as keyof typeof work];
    const change = count / before - 1;
    return Math.abs(change) <= TOLERANCE
      ? []
      : [
          `${name} per event: ` +
            `${count.toFixed(3)} instead of ${before} (${change > 0 ? '+' : ''}${(100 * change).toFixed(0)} %)`,
        ];
  });
  expect(
    changed,
    'the work per event has changed; if this is intended, change COMMITTED and give the reason in the commit message',
  ).toEqual([]);
});
