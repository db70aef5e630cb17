// The text of a replay: which moments it offers to look at, and that no text of a user's system starts a line of its
// own.

import { describe, expect, test } from 'vitest';
import type { Violation } from '../../../src/facts/checker.ts';
import { replayText } from '../../../src/report/runs/replay-text.ts';
import { PLAIN } from '../../../src/report/terminal/paint.ts';
import type { ReplayResult } from '../../../src/run/replay-result.ts';

const FIRST: Violation = {
  checker: 'election-safety',
  class: 'outcome',
  clause: 'two-leaders',
  signature: 'election-safety/two-leaders[becomeLeader]',
  message: 'Two nodes lead term 1.',
  source: 'Raft Fig. 3',
  node: 3,
  event: 70,
  timeUs: 7000,
};
const SECOND: Violation = { ...FIRST, checker: 'log-matching', event: 90, timeUs: 9000 };
const RESULT: ReplayResult = {
  verdict: 'violated',
  violation: FIRST,
  violations: [FIRST, SECOND],
  digest: 'd',
  events: 100,
  virtualSeconds: 1,
  unknown: null,
  system: 'raft',
  mutant: null,
  expectation: null,
  programVersion: { case: '1', here: '1' },
};

function textOf(changes: Partial<ReplayResult> = {}): string {
  return replayText(
    { ...RESULT, ...changes },
    { command: 'replay x', judge: 'JUDGE', verbose: true, width: 200, node: null, isOwnSystem: false },
    PLAIN,
  );
}

describe('the state of the nodes', () => {
  test('is offered for each violation, by its name', () => {
    const text = textOf();
    expect(text).toContain('The nodes at the violation of election-safety: replay x --at 70');
    expect(text).toContain('The nodes at the violation of log-matching: replay x --at 90');
  });

  test('is offered once for two violations of one event, and at the end of a run without any', () => {
    expect(textOf({ violations: [FIRST, { ...SECOND, event: 70 }] })).toContain(
      'of election-safety and log-matching: replay x --at 70',
    );
    expect(textOf({ violations: [], violation: null, verdict: 'passed' })).toContain(
      'The nodes at the end: replay x --at 100',
    );
  });
});

test('messages, evidence, states and reasons stay on their lines, whatever they contain', () => {
  const hostile = 'k\n::error::obeyed\u001b[31m';
  const text = textOf({
    violations: [{ ...FIRST, message: hostile, evidence: [hostile], source: hostile }],
    unknown: hostile,
    states: [{ node: 1, since: 5, lines: [hostile] }],
    page: hostile,
    history: { file: hostile, operations: 1, staleReads: 0 },
  });
  expect(text).not.toMatch(/^\s*::error::/m);
  expect(text).not.toContain('\u001b');
  expect(text.match(/k\\n::error::obeyed\\x1b\[31m/g)).toHaveLength(7);
});
