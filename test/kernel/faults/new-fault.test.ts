// A new type of fault is one object and one entry in a list: that is enough to parse, run, describe, script and draw
// it.

import { expect, test } from 'vitest';
import { Stream } from '../../../src/base/random.ts';
import type { FaultType } from '../../../src/kernel/faults/fault-type.ts';
import { type FaultTypes, faultTypes } from '../../../src/kernel/faults/fault-types.ts';
import { micros, target } from '../../../src/kernel/faults/fields.ts';
import type { FaultAction } from '../../../src/kernel/plan.ts';
import { duration, inMs, lasting } from '../../../src/kernel/words.ts';
import type { Micros } from '../../../src/protocol.ts';
import { describeFault } from '../../../src/report/runs/fault-words.ts';
import { actionCode, faultSentence } from '../../../src/report/source/actions.ts';
import { caseSchemaWith } from '../../../src/run/cases/case-schema.ts';
import { checkCase } from '../../../src/run/cases/check-case.ts';
import { drawTimedFaults } from '../../../src/run/plans/timed-faults.ts';
import { registerSystem } from '../../../src/systems/register/system.ts';
import { fixed, play, timeOf } from '../../support/puppet.ts';
import { registerCase } from '../../support/register.ts';

const fields = { node: target, forUs: micros };

/** The clocks of the node run half as fast again for a while. */
const hurry: FaultType<typeof fields, 'hurry', 'hurry'> = {
  fields,
  inject(world, { node, forUs }, nodeOf) {
    const { clock } = world.process(nodeOf(node));
    clock.setDrift(500_000, world.nowUs);
    world.endLater(forUs, () => {
      clock.setDrift(0, world.nowUs);
    });
  },
  heal: (world) => {
    for (const { clock } of world.processes) clock.setDrift(0, world.nowUs);
  },
  describe: ({ node, forUs }, words) => `hurry the clock of ${words.node(node)}${lasting(forUs)}`,
  sentence: ({ node, forUs }, words) => `the clock of ${words.node(node)} hurries for ${duration(forUs)}`,
  script: ({ node, forUs }) => ['hurry', node, inMs(forUs)],
  draw: ['hurry', (random) => ({ type: 'hurry', node: random.node(), forUs: random.span() })],
};

// `FaultAction` is derived from the real list, so it lacks this type.
const types = { ...faultTypes, hurry } as unknown as FaultTypes;
const action = { type: 'hurry', node: 1, forUs: 20_000 } as unknown as FaultAction;
const fault = { ...action, at: 10_000 };

/** The clock of node 1 at each of these times. */
function clocks(...times: readonly Micros[]): readonly number[] {
  const ticking = times.map((at) => ({ at, type: 'request', node: 1, command: null }) as const);
  const { find } = play(
    {},
    { faults: [fault, ...ticking], disk: { sync: fixed(1), tornPpm: 0 } },
    { faultTypes: types },
  );
  return find('stepped 1 request')
    .filter((line) => times.includes(timeOf(line)))
    .map((line) => Number(/clock=(\d+)/.exec(line)?.[1]));
}

test('a case may contain it, and its fields are checked', () => {
  const parse = (one: object): ReturnType<typeof checkCase> =>
    checkCase(
      { ...registerCase(), plan: { ...registerCase().plan, faults: [one] } },
      [registerSystem],
      caseSchemaWith(types),
    );
  expect(parse(fault)).toMatchObject({ ok: true, testCase: { plan: { faults: [fault] } } });
  expect(parse({ ...fault, node: 9 })).toMatchObject({ ok: false, problems: [{ path: 'plan.faults[0].node' }] });
  expect(parse({ ...fault, forUs: -1 })).toMatchObject({ ok: false, problems: [{ path: 'plan.faults[0].forUs' }] });
});

test('it changes a run, and ends', () => {
  expect(clocks(10_000, 20_000, 30_000, 40_000)).toEqual([10_000, 25_000, 40_000, 50_000]);
});

test('reports and scripts describe it', () => {
  const context = { subject: null, nodes: [1, 2], command: String };
  expect(describeFault(action, context, types)).toBe('hurry the clock of node 1 for 20 ms');
  expect(faultSentence(action, context, types)).toBe('The clock of node 1 hurries for 20 ms.');
  const style = { indent: '', imports: new Set<string>(), clientName: String };
  expect(actionCode(action, {}, style, types)).toBe('cluster.hurry(1, 20);');
});

test('random plans draw it where it is on', () => {
  const scene = { nodes: [1, 2, 3], timers: ['bell'], reactionUs: 1000, chaosUs: 100_000 };
  const draw = (kind: string): readonly string[] =>
    drawTimedFaults((what) => new Stream(`test/${what}`), { ...scene, kinds: new Set([kind]) }, types).map(
      ({ type }) => type,
    );
  expect(new Set(draw('hurry'))).toEqual(new Set(['hurry']));
  expect(draw('crash')).not.toContain('hurry');
});
