/**
 * Reports a table of mutants as tests. The test of a mutant fails if the mutant is not found. The test of a
 * control fails if the control does not behave as expected.
 */
import type { ControlResult, MutantResult, MutantsResult } from '../../campaign/results/mutants-result.ts';
import { cellOf, whatCameOf } from '../campaigns/mutants-text.ts';
import { counted } from '../terminal/table.ts';
import type { TestReport, TestResult } from './test-report.ts';

export function mutantsTests(result: MutantsResult): TestReport {
  const { system, mutants, controls, wallSeconds, programVersion, stopAt, seeds, events, interrupted } = result;
  const tests = [...mutants.map((mutant) => mutantTest(mutant, stopAt)), ...controls.map(controlTest)];
  const wrong = tests.filter(({ status }) => status === 'failed').length;
  return {
    name: `mutants of ${system}`,
    summary:
      `${counted(mutants.length, 'mutant')} and ${counted(controls.length, 'control')}, ${wrong} with an unexpected ` +
      `result; ${counted(seeds, 'seed')}, ${counted(events, 'event')}${interrupted ? '; interrupted' : ''}`,
    wallSeconds,
    properties: [
      ['system', system],
      ['version', programVersion],
      ['class', stopAt],
    ],
    tests,
  };
}

function mutantTest(mutant: MutantResult, stopAt: MutantsResult['stopAt']): TestResult {
  const { id, area, explanation, source, killed, unreachable, seedsPerTrial, replay } = mutant;
  const { kills, trials } = mutant[stopAt].seedsToKill;
  const plain = { group: `mutants.${area}`, name: id, file: null, command: replay };
  if (unreachable !== null) return { ...plain, status: 'skipped', message: `unreachable: ${unreachable}`, details: [] };
  if (!killed) {
    return {
      ...plain,
      status: 'failed',
      message: `not found: ${kills} of ${counted(trials, 'trial')} of ${counted(seedsPerTrial, 'seed')} found it`,
      details: [explanation, source],
    };
  }
  return {
    ...plain,
    status: 'passed',
    message: `found after ${cellOf(mutant[stopAt])} seeds by ${mutant.by ?? 'an unknown checker'}`,
    details: [],
  };
}

function controlTest(control: ControlResult): TestResult {
  const { id, held, expect, explanation, source } = control;
  return {
    group: 'controls',
    name: id,
    status: held ? 'passed' : 'failed',
    message: `expected ${expect}: ${whatCameOf(control)}`,
    details: held ? [] : [explanation, source],
    file: null,
    command: null,
  };
}
