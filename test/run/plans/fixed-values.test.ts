// Plans with fixed values: what is drawn adapts, so that every seed gives a valid Plan with these values in it, and
// nothing else decides which.

import { describe, expect, test } from 'vitest';
import { at } from '../../../src/base/assert.ts';
import type { ConsensusSettings } from '../../../src/consensus/log/settings.ts';
import type { Plan } from '../../../src/kernel/plan.ts';
import { drawCase, drawFixedPlan, drawPlan } from '../../../src/run/plans/swarm.ts';
import { run } from '../../../src/run/run.ts';
import type { FixedValues } from '../../../src/system-interface/system.ts';
import { raftSystem } from '../../../src/systems/raft/system.ts';
import { registerSystem } from '../../../src/systems/register/system.ts';

const SEEDS = Array.from({ length: 4 }, (_, seed) => seed);

/** Of every profile. */
function plansWith(fixed: FixedValues): readonly Plan[] {
  return raftSystem.profiles.flatMap((profile) => SEEDS.map((seed) => drawPlan(raftSystem, profile, seed, { fixed })));
}

test('clients that wait for a minute get enough time for their last requests', () => {
  const fixed = { workload: { timeoutUs: 60_000_000 } };
  const profile = at(raftSystem.profiles, 0);
  const verdicts = Array.from(
    { length: 8 },
    (_, seed) => run(drawCase(raftSystem, profile, seed, 'rule', { fixed }), raftSystem).verdict,
  );
  expect(verdicts).not.toContain('violated');
});

function settingsOf({ settings }: Plan): ConsensusSettings {
  const parsed = raftSystem.parseSettings(settings);
  if (!parsed.ok) throw new Error('the settings are wrong');
  return parsed.value as ConsensusSettings;
}

describe('drawn values adapt to', () => {
  test.each<[name: string, settings: Partial<ConsensusSettings>]>([
    ['a long election timeout', { electionTimeoutMinUs: 1_000_000 }],
    ['a short one', { electionTimeoutMinUs: 2_000 }],
    ['the longest one', { electionTimeoutMinUs: 3_600_000_000 }],
    ['an upper bound', { electionTimeoutMaxUs: 5_000 }],
    ['a heartbeat and an upper bound just above it', { heartbeatUs: 100_000, electionTimeoutMaxUs: 100_001 }],
    ['a long heartbeat', { heartbeatUs: 100_000 }],
    ['lease reads', { leaseReads: true }],
    ['no CheckQuorum', { checkQuorum: false }],
    ['voters and a learner that small clusters lack', { voters: [1, 2, 3, 4, 5, 6, 7, 8], learners: [9] }],
  ])('%s', (_name, settings) => {
    for (const plan of plansWith({ settings: { ...settings } })) {
      expect(plan.settings).toMatchObject(settings);
      const { electionTimeoutMinUs, electionTimeoutMaxUs } = settingsOf(plan);
      expect(plan.phases.calmUs).toBeGreaterThanOrEqual(110 * electionTimeoutMaxUs);
      expect(4 * (2 * plan.workload.latency.medianUs + plan.disk.sync.medianUs)).toBeLessThanOrEqual(
        Math.max(electionTimeoutMinUs, 12),
      );
    }
  });

  test('a slow network: timeouts are longer', () => {
    for (const plan of plansWith({ network: { latency: { medianUs: 200_000 } } })) {
      expect(plan.network.latency).toMatchObject({ minUs: 100_000, medianUs: 200_000 });
      expect(settingsOf(plan).electionTimeoutMinUs).toBeGreaterThanOrEqual(1_600_000);
    }
  });

  test('a bound of clock drift: no clock is further off', () => {
    for (const { clocks, faults } of plansWith({ settings: { leaseReads: true, maxClockDriftPpm: 500 } })) {
      const drifts = [
        ...Object.values(clocks.driftPpm),
        ...faults.flatMap((fault) => (fault.type === 'drift' ? [fault.ppm] : [])),
      ];
      for (const ppm of drifts) expect(Math.abs(ppm)).toBeLessThanOrEqual(500);
    }
  });

  test('a fault on a node that small clusters lack, and a workload without an operator', () => {
    const faults = [{ at: 5, type: 'crash', node: 9, downUs: 5 }];
    for (const plan of plansWith({ faults, workload: { operator: null, clients: 12 } })) {
      expect(plan.nodes).toContain(9);
      expect(plan.faults).toEqual(faults);
      expect(plan.workload).toMatchObject({ clients: 12 });
      expect(plan.workload).not.toHaveProperty('operator');
    }
  });
});

test('a system that adapts nothing draws settings until they go with the fixed ones', () => {
  const { swarm } = registerSystem;
  const picky = {
    ...registerSystem,
    parseSettings: (value: unknown) =>
      JSON.stringify(value).includes('"forward":false')
        ? registerSystem.parseSettings(value)
        : registerSystem.parseSettings(null),
    swarm: { ...swarm },
  };
  for (const seed of SEEDS) {
    expect(
      drawPlan(picky, at(picky.profiles, 0), seed, { fixed: { settings: { resendUs: 70_000 } } }).settings,
    ).toEqual({ forward: false, resendUs: 70_000 });
  }
});

test('a contradiction is a problem with a path, not a wasted seed', () => {
  const fixed = { settings: { heartbeatUs: 20, electionTimeoutMinUs: 10 } };
  expect(drawFixedPlan(raftSystem, at(raftSystem.profiles, 0), 1, { fixed })).toMatchObject({
    ok: false,
    problems: [{ path: 'plan.settings.heartbeatUs', value: 20 }],
  });
});

test('runs with short and with long timeouts pass, with deadlines that fit', () => {
  const profile = at(raftSystem.profiles, 0);
  for (const electionTimeoutMinUs of [5_000, 10_000_000]) {
    for (const seed of SEEDS) {
      const outcome = run(
        drawCase(raftSystem, profile, seed, 'end', { fixed: { settings: { electionTimeoutMinUs } } }),
        raftSystem,
      );
      expect([electionTimeoutMinUs, seed, outcome.verdict, outcome.violations]).toEqual([
        electionTimeoutMinUs,
        seed,
        'passed',
        [],
      ]);
    }
  }
});
