import { expect, test } from 'vitest';
import { playScenario } from '../../../src/debug/scenario/scenario.ts';

test('a script that runs for too long stops at its limit of events', () => {
  const { checks } = playScenario({
    title: 'circles',
    source: 'Raft',
    play(world) {
      const cluster = world.cluster({ nodes: 5, settings: { heartbeatUs: 1000 } });
      cluster.run(600_000);
    },
  });
  expect(checks).toEqual([
    expect.objectContaining({ passed: false, detail: 'the script exceeded its limit of 1000000 events' }),
  ]);
});
