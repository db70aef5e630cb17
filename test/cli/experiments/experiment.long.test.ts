// `experiment`: the result is the same for any number of workers, and there is none after an interruption.

import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, test } from 'vitest';
import { ended, root, timeless, whitewater } from '../program.ts';

const FEW = ['--seeds', '3'] as const;

describe('experiment', () => {
  test.each([
    ['election-timeouts', []],
    ['timing', ['--heartbeat', '100', '--election', '300-700', '--rtt', '5']],
    ['reads', []],
  ])('%s comes to the same with one worker and with two, but for the time it took', async (name, options) => {
    const [one, two] = await Promise.all(
      ['1', '2'].map(async (jobs) => whitewater('experiment', name, ...options, ...FEW, '--jobs', jobs, '--json')),
    );
    expect([one?.code, two?.code, one?.stderr]).toEqual([0, 0, '']);
    const [first, second] = [one, two].map((run) => timeless(JSON.parse(run?.stdout ?? '{}') as object));
    expect(first).toMatchObject({ experiment: name, interrupted: false });
    expect(second).toEqual(first);
  });

  test('ends in order when it is interrupted, and concludes nothing', async () => {
    const announce = pathToFileURL(join(root, 'test/cli/announce-listening.mjs')).href;
    const child = spawn(
      process.execPath,
      ['--import', announce, 'dist/cli/main.js', 'experiment', 'timing', '--seeds', '20000', '--json'],
      { cwd: root },
    );
    const whole = ended(child);
    child.stderr.once('data', () => child.kill('SIGINT'));
    const { code, stdout, stderr } = await whole;
    expect({ code, stderr }).toEqual({
      code: 130,
      stderr: expect.stringContaining('stopping after the current trials') as string,
    });
    expect(JSON.parse(stdout)).toMatchObject({ experiment: 'timing', interrupted: true, trialsPlanned: 420_000 });
  });
});
