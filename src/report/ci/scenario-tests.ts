/** Reports scenarios as tests. A test fails if a check of the scenario fails, or if there is a violation. */
import type { ScenarioResult } from '../../debug/scenario/result.ts';
import { counted } from '../terminal/table.ts';
import type { TestReport, TestResult } from './test-report.ts';

export interface PlayedScenario {
  readonly result: ScenarioResult;
  /** The command that runs the scenario. */
  readonly command: string;
  /** The path of the scenario if it is the user's own file, otherwise null. */
  readonly file: string | null;
}

export function scenarioTests(played: readonly PlayedScenario[]): TestReport {
  const failed = played.filter(({ result }) => !result.passed).length;
  return {
    name: 'scenarios',
    summary: `${counted(played.length, 'scenario')}, ${failed} failed`,
    wallSeconds: null,
    properties: [],
    tests: played.map(scenarioTest),
  };
}

function scenarioTest({ result, command, file }: PlayedScenario): TestResult {
  const { name, title, source, mutant, passed, checks, violations } = result;
  const wrong = [
    ...checks.filter((check) => !check.passed).map(({ description, detail }) => `${description}: ${detail}`),
    ...violations.map(({ checker, message }) => `${checker}: ${message}`),
  ];
  return {
    group: `scenarios${mutant === null ? '' : `.${mutant}`}`,
    name,
    status: passed ? 'passed' : 'failed',
    message: passed ? '' : (wrong[0] ?? 'it failed'),
    details: passed ? [] : [...wrong.slice(1), title, source],
    file,
    command,
  };
}
