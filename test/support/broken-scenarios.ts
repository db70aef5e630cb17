// The scenarios with one rule broken: each violation is recorded as a case, which can be written out as a script again.

import { readdirSync } from 'node:fs';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { describe, expect, test } from 'vitest';
import type { ScenarioResult } from '../../src/debug/scenario/result.ts';
import { playScenario, type Scenario } from '../../src/debug/scenario/scenario.ts';
import { scenarioSource } from '../../src/report/source/scenario-source.ts';
import type { Case } from '../../src/run/cases/case-type.ts';
import { raftSystem } from '../../src/systems/raft/system.ts';
import { playSource } from './played-source.ts';

const folder = new URL('../../scenarios/', import.meta.url);

export interface BrokenRun {
  readonly name: string;
  readonly mutant: string;
  readonly cluster: ScenarioResult['clusters'][number];
}

/**
 * The runs in which a scenario violates a rule under one of these mutants; without an argument, under any mutant that
 * it names.
 */
export async function brokenRuns(mutants?: readonly string[]): Promise<readonly BrokenRun[]> {
  const files = readdirSync(fileURLToPath(folder))
    .filter((file) => file.endsWith('.ts'))
    .sort();
  const scenarios = await Promise.all(files.map(load));
  return scenarios.flatMap(({ name, scenario }) =>
    Object.keys(scenario.brokenBy ?? {})
      .filter((mutant) => mutants?.includes(mutant) !== false)
      .flatMap((mutant) =>
        playScenario(scenario, { mutant })
          .clusters.filter(({ violations }) => violations.length > 0)
          .map((cluster) => ({
            name: [name, mutant, cluster.name].filter((word) => word !== '').join(' '),
            mutant,
            cluster,
          })),
      ),
  );
}

/** Tests that the script of each run is the same run, and passes without the mutant. */
export function describeScripts(runs: readonly BrokenRun[]): void {
  describe.each(runs)('$name', ({ mutant, cluster: { case: testCase, digest, violations } }) => {
    const [target] = violations;
    if (target === undefined) throw new Error('only a violation can be written out');
    const source = scenarioSource(testCase, raftSystem, target, { name: 'from-a-case' });

    test('is written out, and is the same run under its mutant', () => {
      expect(source).toMatchObject({ ok: true });
      if (!source.ok) return;
      const played = playSource(source.text, mutant);
      expect(played.violations).toEqual(violations);
      expect(played.digest).toBe(digest);
      expect(faultsOf(played.clusters[0]?.case)).toEqual(faultsOf(testCase));
      expect(played.passed).toBe(false);
    });

    test('passes once the rule is back', () => {
      if (!source.ok) return;
      const { checks, violations: others, passed } = playSource(source.text);
      expect(checks.filter((check) => !check.passed)).toEqual([]);
      expect([others, passed]).toEqual([[], true]);
    });
  });
}

export function faultsOf(testCase: Case | undefined): readonly unknown[] {
  return testCase?.plan.faults ?? [];
}

async function load(file: string): Promise<{ readonly name: string; readonly scenario: Scenario }> {
  const { href } = pathToFileURL(fileURLToPath(new URL(file, folder)));
  const module: { readonly default: Scenario } = (await import(href)) as never;
  return { name: file.replace('.ts', ''), scenario: module.default };
}
