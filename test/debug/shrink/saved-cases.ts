// Failing cases that have not been shrunk. Tests start from these files and not from seeds, because a change to the
// drawing of plans gives a seed another case. If a result becomes larger here, the shrinker has become worse.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseCase } from '../../../src/run/cases/case.ts';
import { findTarget, type ViolatingRun } from '../../../src/run/target.ts';
import { raftSystem } from '../../../src/systems/raft/system.ts';

/** The membership bug of 2015. About one seed in 700 shows it. */
export const MEMBERSHIP_BUG_CASES = [1, 2, 3].map((number) => `single-no-term-commit-${number}`);

export function savedPath(name: string): string {
  return join(import.meta.dirname, 'cases', `${name}.json`);
}

/** Runs the saved case, and throws if it does not show the violation that it expects. */
export function savedRun(name: string): ViolatingRun {
  const parsed = parseCase(JSON.parse(readFileSync(savedPath(name), 'utf8')), [raftSystem]);
  if (!parsed.ok) throw new Error(`${savedPath(name)} is not a case: ${JSON.stringify(parsed.problems)}`);
  const { expect: expected, ...testCase } = parsed.testCase;
  const found = findTarget(testCase, raftSystem);
  if (found === null || found.violation.signature !== expected?.signature) {
    throw new Error(`${savedPath(name)} does not show its violation. Replace it with a case that a campaign saves.`);
  }
  return found;
}
