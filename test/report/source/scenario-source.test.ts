// A case as a script: it is the same run, and what a script cannot express is refused. The long tests write out many
// more cases.

import { describe, expect, test } from 'vitest';
import { put } from '../../../src/debug/scenario/commands.ts';
import type { Violation } from '../../../src/facts/checker.ts';
import { scenarioSource, type ScenarioSource } from '../../../src/report/source/scenario-source.ts';
import type { Case } from '../../../src/run/cases/case-type.ts';
import { run } from '../../../src/run/run.ts';
import { findTarget } from '../../../src/run/target.ts';
import { raftSystem } from '../../../src/systems/raft/system.ts';
import { brokenRuns, describeScripts } from '../../support/broken-scenarios.ts';
import { playSource } from '../../support/played-source.ts';

const recorded = await brokenRuns(['vote-not-persisted', 'torn-tail', 'two-pending']);

describeScripts(recorded);

describe("what can't be written", () => {
  const first = recorded.find(({ mutant }) => mutant === 'vote-not-persisted');
  if (first === undefined) throw new Error('it is recorded');
  const {
    case: whole,
    violations: [target],
  } = first.cluster;
  if (target === undefined) throw new Error('something fell');
  const { plan, choices } = whole;

  test.each<readonly [string, Case, string]>([
    ['a seeded case', { ...whole, choices: { ...choices, fallback: 'seeded' } }, 'choices.fallback is seeded'],
    ['other luck', { ...whole, choices: { ...choices, reseed: [{ atEvent: 1, seed: 'x' }] } }, 'choices.reseed'],
    ['another system', { ...whole, plan: { ...plan, system: 'register' } }, 'plan.system is register'],
    ['gaps among the nodes', { ...whole, plan: { ...plan, nodes: [1, 2, 4] } }, 'plan.nodes are 1, 2, 4'],
    [
      'more than a story',
      { ...whole, plan: { ...plan, faults: Array.from({ length: 1001 }, () => ({ at: 0, type: 'heal' as const })) } },
      'it has 1001 faults',
    ],
    ['a run without the violation', { ...whole, plan: { ...plan, faults: [] } }, 'its run does not show the violation'],
  ])('%s is refused, with a reason', (_what, testCase, reason) => {
    const source = scenarioSource(testCase, raftSystem, target, { name: 'x' });
    expect(source).toMatchObject({ ok: false });
    expect(reasonOf(source)).toContain(reason);
  });

  test('journals that a script cannot describe are refused', () => {
    const initial = { ...plan.initial, 3: [{ type: 'hardState', term: 0, votedFor: null }] };
    const source = scenarioSource({ ...whole, plan: { ...plan, initial } }, raftSystem, target, { name: 'x' });
    expect(reasonOf(source)).toContain('journals that a script cannot describe');
  });

  test('a run that also violates an invariant on the correct Raft is refused', () => {
    const unhealed = { ...plan, mutant: 'vote-not-persisted', phases: { chaosUs: 1000, calmUs: 1000 } };
    const found = findTarget({ ...whole, plan: unhealed }, raftSystem, 'liveness-after-heal');
    if (found === null) throw new Error('a millisecond is too short to recover');
    const source = scenarioSource(found.testCase, raftSystem, found.violation, { name: 'x' });
    expect(reasonOf(source)).toContain(
      'its run also shows a violation without vote-not-persisted (liveness-after-heal',
    );
  });
});

describe('what a case says is data', () => {
  const hostile = "*/ '); throw new Error('out'); // \u2028\n`${1}` \" \\ \u202e";
  const source = hostileSource();

  test('texts with quotes, ends of comments and line breaks stay texts, and the digest is the same', () => {
    expect(source).toMatchObject({ ok: true });
    if (!source.ok) return;
    expect(source.text).not.toMatch(/[\u2028\u202e]/);
    const played = playSource(source.text, 'vote-not-persisted');
    expect(played.digest).toBe(run(source.played, raftSystem).digest);
    expect(played.clusters[0]?.case.plan.faults).toContainEqual(
      expect.objectContaining({ command: put(hostile, hostile) }),
    );
    expect(playSource(source.text).passed).toBe(true);
  });

  test('a name is made fit', () => {
    const named = hostileSource('My Case: */ 7!');
    expect(named.ok && named.text).toContain("name: 'my-case-7',");
  });

  function hostileSource(name = 'x'): ScenarioSource {
    const found = recorded.find(({ mutant }) => mutant === 'vote-not-persisted')?.cluster;
    const [target]: readonly (Violation | undefined)[] = found?.violations ?? [];
    if (found === undefined || target === undefined) throw new Error('it is recorded');
    const { case: testCase } = found;
    const fault = { at: 0, type: 'request' as const, node: 3, command: { ...put(hostile, hostile) } };
    const plan = { ...testCase.plan, faults: [fault, ...testCase.plan.faults] };
    const aimed = findTarget({ ...testCase, plan }, raftSystem, target.checker);
    if (aimed === null) throw new Error('a request that is turned away changes nothing');
    return scenarioSource(aimed.testCase, raftSystem, aimed.violation, { name });
  }
});

function reasonOf(source: ScenarioSource): string {
  return source.ok ? '' : source.reason;
}
