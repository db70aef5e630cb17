// `explain`: how a violation came about, for a person and as JSON; and what it refuses.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { ExplainResult } from '../../../src/debug/explain/explain-result.ts';
import { DOUBLE_VOTE, failingSeed } from '../../support/failing-cases.ts';
import { savedText } from '../../support/saved-case.ts';
import { folder, printed, whitewater } from '../program.ts';

const seeded = ['--seed', String(failingSeed(DOUBLE_VOTE)), '--break', 'vote-not-persisted'];
const LONG = { mutant: 'stale-ae-accepted', checker: 'committed-is-for-ever' };

function saved(): string {
  const file = join(folder(), 'case.json');
  writeFileSync(file, savedText);
  return file;
}

describe('explain', () => {
  test('tells a seed as a numbered story that ends with the violation and its source', async () => {
    const { code, stdout, stderr } = await whitewater('explain', ...seeded);
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
    expect(stdout).toMatch(
      /^How raft, broken by vote-not-persisted, violates one-vote-per-term \(\d+ steps of [\d,]+ events\):\n\n {2}1\. /,
    );
    expect(stdout).toMatch(/\d+\. +[\d.]+ ms {2}node \d crashes/);
    expect(stdout.replaceAll(/\s+/g, ' ')).toMatch(
      /has lost its vote for .* in term (\d+).*votes for node \d in term \1/,
    );
    expect(stdout).toMatch(/This violates one-vote-per-term \(outcome\) at event \d+[^]*see Raft §5\.2\n/);
  });

  test('tells a case file, and prints commands that work', async () => {
    const { stdout } = await whitewater('explain', saved());
    const command = /The complete timeline: (.*)/.exec(stdout)?.[1] ?? '';
    const replayed = await printed(command);
    expect(replayed.code).toBe(1);
    expect(replayed.stdout).toContain('VIOLATION of leader-completeness');
  });

  test('--json prints the steps with their reasons, and nothing else', async () => {
    const { code, stdout } = await whitewater('explain', ...seeded, '--json');
    expect(code).toBe(0);
    const result = JSON.parse(stdout) as ExplainResult;
    expect(Object.keys(result)).toEqual(['violation', 'events', 'steps', 'omitted']);
    expect(result).toMatchObject({ violation: { checker: 'one-vote-per-term' }, omitted: 0 });
    expect(result.events).toBeGreaterThanOrEqual(result.violation?.event ?? Infinity);
    expect(result.steps.map(({ number }) => number)).toEqual(result.steps.map((_, i) => i + 1));
    const last = result.steps.at(-1);
    expect(last?.subject).toMatch(/^node \d$/);
    expect(last?.because.length).toBeGreaterThan(0);
  });

  test('--quiet tells the story without advice', async () => {
    const { stdout } = await whitewater('explain', ...seeded, '--quiet');
    expect(stdout).toContain('see Raft §5.2');
    expect(stdout).not.toContain('replay');
  });

  test('--steps tells fewer, the nearest to the harm, and says how many are left out', async () => {
    const { stdout } = await whitewater('explain', ...seeded, '--steps', '2', '--json');
    const { steps, omitted } = JSON.parse(stdout) as ExplainResult;
    const whole = JSON.parse((await whitewater('explain', ...seeded, '--json')).stdout) as ExplainResult;
    expect([steps.length, omitted]).toEqual([2, whole.steps.length - 2]);
    expect(steps.at(-1)?.event).toBe(whole.steps.at(-1)?.event);
  });

  test('a long story is told in ten steps, and in full with --steps', async () => {
    const long = ['--seed', String(failingSeed(LONG)), '--break', LONG.mutant, '--checker', LONG.checker];
    const result = JSON.parse((await whitewater('explain', ...long, '--json')).stdout) as ExplainResult;
    expect(result.steps.length).toBeGreaterThan(10);
    expect(result.summary?.length).toBeLessThanOrEqual(10);
    const { stdout } = await whitewater('explain', ...long);
    expect(stdout).toContain(`(${result.summary?.length ?? 0} steps of `);
    const whole = await printed(/More steps: (.*)/.exec(stdout)?.[1] ?? '');
    expect(whole.stdout).toContain(`(${result.steps.length + result.omitted} steps of `);
  });

  test('--checker explains the violation of that one', async () => {
    const { stdout } = await whitewater('explain', ...seeded, '--checker', 'persist-before-send');
    expect(stdout).toMatch(/violates persist-before-send \(/);
  });

  test('says that there is nothing to explain where nothing fell, which is no failure', async () => {
    const { code, stdout } = await whitewater('explain', '--seed', '4');
    expect(code).toBe(0);
    expect(stdout).toMatch(/^Nothing to explain: raft shows no violation in [\d,]+ events\.\n$/);
    const json = JSON.parse(
      (await whitewater('explain', saved(), '--break', 'none', '--json')).stdout,
    ) as ExplainResult;
    expect(json).toEqual({ violation: null, events: expect.any(Number) as number, steps: [], omitted: 0 });
  });

  test.each([
    ['no case', [], /explain needs a case file, or --seed S/],
    ['both', ['case.json', '--seed', '1'], /explain takes a case or --seed, not both/],
    [
      'an unknown checker',
      [...seeded, '--checker', 'electon-safety'],
      /no such checker of raft; did you mean election-safety\?/,
    ],
    ['an option of replay', [...seeded, '--trace'], /explain has no option --trace/],
    ['a folder', ['test'], /explain takes one case; test is a folder/],
  ])('refuses %s', async (_what, args, message) => {
    const { code, stderr, stdout } = await whitewater('explain', ...args);
    expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
    expect(stderr).toMatch(message);
  });
});
