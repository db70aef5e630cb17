// A failure that several checkers see is known if one of its signatures is known.

import { describe, expect, test } from 'vitest';
import { reportedViolation } from '../../../src/campaign/results/reported.ts';
import type { CheckerClass, Violation } from '../../../src/facts/checker.ts';
import type { StopAt } from '../../../src/run/cases/case-type.ts';

function violation(signature: string, name: CheckerClass, event: number, involves: readonly number[] = []): Violation {
  return {
    checker: signature,
    class: name,
    clause: 'c',
    signature,
    message: 'm',
    source: 's',
    node: null,
    event,
    timeUs: 9,
    involves,
  };
}

const broken = violation('rule', 'rule', 4);
const stale = violation('stale', 'outcome', 10, [3, 8]);
/** At the end of the run, clients see the read that returned at event 10. */
const seen = violation('seen', 'client', 12, [3, 8, 10]);
const other = violation('other', 'outcome', 11);

describe('the violation that a run is reported by', () => {
  test.each<
    [what: string, violations: readonly Violation[], known: readonly string[], stopAt: StopAt, reported: string]
  >([
    ['is the first of the class that ends a run', [broken, stale, seen], [], 'outcome', 'stale'],
    ['is the known one, though clients see the same failure', [stale, seen], ['stale'], 'rule', 'stale'],
    ['is the known one, though another checker sees the same failure', [stale, seen], ['seen'], 'rule', 'seen'],
    ['is the known one, though the run continued', [stale, seen], ['stale'], 'end', 'stale'],
    ['is the known one, though a rule was broken before', [broken, stale], ['stale'], 'outcome', 'stale'],
    ['is a new one after a known one, if the run continued', [broken, stale, seen], ['rule'], 'outcome', 'stale'],
    ['is another failure than the known one, if the run continued', [stale, other, seen], ['stale'], 'end', 'other'],
  ])('%s', (_what, violations, known, stopAt, reported) => {
    expect(reportedViolation(violations, new Set(known), stopAt)?.signature).toBe(reported);
  });

  test('does not exist in a run without violations', () => {
    expect(reportedViolation([], new Set(['stale']), 'rule')).toBeUndefined();
  });
});
