// Cases as scripts: whatever a scenario records, and whatever is drawn for an otherwise fault-free run, is the same run
// as a script.

import { describe, expect, test } from 'vitest';
import { scenarioSource } from '../../../src/report/source/scenario-source.ts';
import type { Case } from '../../../src/run/cases/case-type.ts';
import { run } from '../../../src/run/run.ts';
import { findTarget } from '../../../src/run/target.ts';
import { raftSystem } from '../../../src/systems/raft/system.ts';
import { brokenRuns, describeScripts, faultsOf } from '../../support/broken-scenarios.ts';
import { calmCase } from '../../support/calm-case.ts';
import { playSource } from '../../support/played-source.ts';

const recorded = await brokenRuns();

test('there are recorded cases to write out', () => {
  expect(recorded.length).toBeGreaterThan(50);
});

describeScripts(recorded);

// Faults of all kinds at times of microseconds, triggers, timers that go by themselves, other worlds, the recovery
// after the heal.
const KEPT = /^(?:timer\/\d+\/election|disk\/\d+\/crash|net.*\/lost$)/;
const broken = [
  ['vote-not-persisted', 1, 12],
  ['ack-before-sync', 1, 5],
  ['match-from-next', 1, 5],
  ['backoff-wrong', 1, 3],
  ['single-no-term-commit', 1, 6],
  ['session-autocreate', 1, 4],
  ['entry-of-an-old-term', 1, 4],
] as const;
const calm = broken.flatMap(([mutant, first, last]) => {
  const named = raftSystem.mutants.find(({ id }) => id === mutant)?.profile;
  const profile = raftSystem.profiles.find(({ name }) => named === undefined || name === named);
  if (profile === undefined) throw new Error('a mutant names its profile');
  return Array.from({ length: last - first + 1 }, (_, i) => first + i).flatMap((seed) => {
    const found = findTarget(calmCase(seed, { profile, mutant, keep: KEPT }), raftSystem);
    if (found === null) return [];
    const { testCase, violation } = found;
    const source = scenarioSource(testCase, raftSystem, violation, { name: mutant });
    return source.ok ? [{ mutant, seed, testCase, violation, source }] : [];
  });
});

test('the cases to write out have faults in the chaos and after it, triggers, and crashes that lose data', () => {
  expect(calm.length).toBeGreaterThan(15);
  const texts = calm.map(({ source }) => source.text).join('');
  for (const what of [
    'cluster.recover(',
    'triggers: [',
    'decisions: {',
    'world: {',
    'keeps: ',
    'forMs: ',
    'client1.ask(',
  ]) {
    expect(texts).toContain(what);
  }
});

describe.each(calm)('$mutant, seed $seed, made calm', ({ mutant, testCase, violation, source }) => {
  test('is the same run as a script, to the digest', () => {
    const outcome = run(source.played, raftSystem);
    const { phases } = source.played.plan;
    // As far as the script goes, it is the Case as it came in.
    const whole = run({ ...testCase, stopAt: 'end', plan: { ...testCase.plan, phases } }, raftSystem);
    const played = playSource(source.text, mutant);
    expect([played.digest, played.violations]).toEqual([outcome.digest, outcome.violations]);
    expect(outcome.digest).toBe(whole.digest);
    expect(played.violations).toContainEqual(violation);
    expect(faultsOf(played.clusters[0]?.case)).toEqual(faultsOf(source.played));
    expect(played.clusters[0]?.case.plan.phases).toEqual(phases);
  });

  test('passes without its mutant', () => {
    const { checks, violations, passed } = playSource(source.text);
    expect([checks.filter((check) => !check.passed), violations, passed]).toEqual([[], [], true]);
  });
});

test('clients and an operator who do as they like are written out with their ways, and do the same', () => {
  const found = calm.find(({ testCase }) => testCase.plan.phases.chaosUs > 1_000_000 && !testCase.plan.network.held);
  if (found === undefined) throw new Error('there is one');
  const { testCase, mutant } = found;
  const { pace } = testCase.plan.workload;
  const { plan } = testCase;
  const busy: Case = {
    ...testCase,
    plan: {
      ...plan,
      faults: plan.faults.filter(({ type }) => type !== 'request'),
      workload: { ...plan.workload, clients: 2, operator: { pace } },
    },
  };
  const [violation] = run(busy, raftSystem).violations;
  const source = violation === undefined ? null : scenarioSource(busy, raftSystem, violation, { name: 'busy' });
  if (source?.ok !== true) throw new Error(source?.reason ?? 'nothing falls');
  expect(source.text).toContain('clients: 2,');
  expect(source.text).toContain('operator: { pace:');
  expect(playSource(source.text, mutant).digest).toBe(run(source.played, raftSystem).digest);
});
