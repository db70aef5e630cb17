// Other programs change the order of members in a JSON file. The order is restored when the Case is read, because the
// digest depends on it.

import { expect, test } from 'vitest';
import { formatCase, parseCase } from '../../../src/run/cases/case.ts';
import { drawCase } from '../../../src/run/plans/swarm.ts';
import { run } from '../../../src/run/run.ts';
import type { System } from '../../../src/system-interface/system.ts';
import { raftSystem } from '../../../src/systems/raft/system.ts';
import { registerSystem } from '../../../src/systems/register/system.ts';

const SYSTEMS = [raftSystem, registerSystem];
const sortedNames = (names: readonly string[]): readonly string[] => [...names].sort();

/** The same JSON with the members of each object in another order. */
function reordered(value: unknown, order: (names: readonly string[]) => readonly string[]): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map((element) => reordered(element, order));
  const members = new Map(Object.entries(value));
  return Object.fromEntries(order([...members.keys()]).map((name) => [name, reordered(members.get(name), order)]));
}

function planText(json: unknown, systems: readonly System[] = SYSTEMS): string {
  const parsed = parseCase(json, systems);
  if (!parsed.ok) throw new Error(parsed.problems.map(({ path, problem }) => `${path} ${problem}`).join('\n'));
  return JSON.stringify(parsed.testCase.plan.faults) + JSON.stringify(parsed.testCase.plan.settings);
}

test.each(SYSTEMS)('faults of $name get their order back, whatever the order in the file', (system) => {
  for (const profile of system.profiles) {
    for (let seed = 0; seed < 3; seed++) {
      const json: unknown = JSON.parse(formatCase(drawCase(system, profile, seed, 'rule', {})));
      const original = planText(json);
      expect(planText(reordered(json, sortedNames)), `${profile.name} ${seed}`).toBe(original);
      if (seed === 0) expect(planText(reordered(json, (names) => [...names].reverse()))).toBe(original);
    }
  }
});

test('a sorted case runs to the same digest', () => {
  for (const system of SYSTEMS) {
    const [profile] = system.profiles;
    if (profile === undefined) throw new Error('a system has a profile');
    const testCase = drawCase(system, profile, 3, 'rule', {});
    const parsed = parseCase(reordered(testCase, sortedNames), SYSTEMS);
    expect(parsed.ok && run(parsed.testCase, system).digest).toBe(run(testCase, system).digest);
  }
});

test('requests and operations that no system draws into a plan are restored too', () => {
  const [profile] = raftSystem.profiles;
  if (profile === undefined) throw new Error('a system has a profile');
  const command = { type: 'compareAndSet', key: 'k', expected: null, value: 'v' };
  const base = drawCase(raftSystem, profile, 3, 'rule', {});
  const faults = [
    { at: 1, type: 'request', node: 1, command, client: 90, operation: 2 },
    { at: 2, type: 'deliver', message: '1>2/appendEntries/1' },
    {
      when: { point: 'leader-commits', node: 1, nth: 1, side: 'after' },
      type: 'cut',
      from: 1,
      to: 'subject',
      afterUs: 3,
      forUs: 5,
    },
  ];
  const json = {
    ...base,
    plan: { ...base.plan, faults },
    choices: { fallback: 'seeded', overrides: { 'client/1/operation/1': command } },
  };
  const parsed = parseCase(reordered(json, sortedNames), SYSTEMS);
  expect(parsed.ok && JSON.stringify([parsed.testCase.plan.faults, parsed.testCase.choices.overrides])).toBe(
    JSON.stringify([faults, json.choices.overrides]),
  );
});

test('a system that reads its settings in their order gets them as it draws them', () => {
  const anySettings: System = {
    ...registerSystem,
    name: 'ordered',
    parseSettings: (value) => (typeof value === 'object' ? { ok: true, value } : { ok: false, problems: [] }),
    swarm: {
      ...registerSystem.swarm,
      settings: () => ({ resendUs: 2000, forward: true, zone: 1, area: { size: 2, height: 1 } }),
    },
  };
  const [profile] = anySettings.profiles;
  if (profile === undefined) throw new Error('a system has a profile');
  const json = drawCase(anySettings, profile, 3, 'rule', {});
  expect(planText(reordered(json, sortedNames), [anySettings])).toBe(planText(json, [anySettings]));
});

test('the order of a case that this program has written is not changed', () => {
  const [profile] = raftSystem.profiles;
  if (profile === undefined) throw new Error('a system has a profile');
  const base = drawCase(raftSystem, profile, 3, 'rule', {});
  const faults = [{ type: 'crash', downUs: 5, node: 1, at: 7 }] as const;
  const json: unknown = JSON.parse(formatCase({ ...base, plan: { ...base.plan, faults } }));
  expect(planText(json)).toContain(JSON.stringify(faults));
});
