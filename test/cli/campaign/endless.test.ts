// `campaign --forever` and `--on-violation`. Tests that stop or kill an endless campaign are in endless.long.test.ts.

import { existsSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { folder } from '../../support/folder.ts';
import { recorder } from '../../support/on-violation.ts';
import { whitewater } from '../program.ts';

test('--forever with --stop-on-first ends at the first new violation: exit 1', async () => {
  const { code, stdout } = await whitewater(
    'campaign',
    '--system',
    'dist/systems/register/system.js',
    '--break',
    'ack-before-sync',
    '--forever',
    '--stop-on-first',
    '--seeds',
    '10',
    '--shrink-attempts',
    '0',
    '--jobs',
    '1',
    '--out',
    folder(),
  );
  expect(code).toBe(1);
  expect(stdout).toMatch(/^campaign 1, default: 4 seeds \(0 to 3\): NEW VIOLATION; ran [^;]+ today\nVIOLATED /);
});

test.each([
  [['--forever', '--shard', '1/2', '--seeds', '4'], /--forever .*--shard/],
  [['--forever', '--html'], /--html/],
  [['--forever', '--resume', '1'], /--resume .*--forever/],
  [['--daily-budget', '1h'], /--daily-budget .*--forever/],
  [['--forever', '--daily-budget', '25h'], /--daily-budget must be a time such as/],
])('options that make no sense for an endless campaign are refused: %j', async (words, message) => {
  const { code, stderr } = await whitewater('campaign', ...words, '--out', folder());
  expect(code).toBe(2);
  expect(stderr).toMatch(message);
});

describe('--on-violation', () => {
  const hostile = [
    'campaign',
    '--system',
    'test/cli/systems/hostile.js',
    '--seeds',
    '2',
    '--shrink-attempts',
    '0',
    '--jobs',
    '1',
    '--json',
  ];

  test('describes a violation in the environment of the command, once, and no text of a run is executed', async () => {
    const { command, told } = recorder();
    const out = folder();
    const { code, stderr } = await whitewater(...hostile, '--on-violation', command, '--out', out);
    expect({ code, stderr }).toEqual({ code: 1, stderr: '' });
    expect(told()).toHaveLength(1);
    expect(told()[0]?.['WHITEWATER_SIGNATURE']).toBe('no-exception/node-threw[$(touch hacked);`touch hacked`;]');
    expect(existsSync('hacked')).toBe(false);
    await whitewater('campaign', '--resume', 'last', '--on-violation', command, '--out', out);
    expect(told()).toHaveLength(1);
  });

  test('reports a command that fails, which changes no result', async () => {
    const { code, stderr, campaign } = await whitewater(...hostile, '--on-violation', 'exit 7', '--out', folder());
    expect(code).toBe(1);
    expect(campaign.failed).toBe(2);
    expect(stderr).toMatch(/^whitewater: --on-violation: the command failed for no-exception[^\n]* 7\n$/);
  });
});
