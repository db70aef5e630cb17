// `bisect`: when a violation became inevitable, counted in many runs.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { failingSeed, failingSeeds } from '../../support/failing-cases.ts';
import { caseNames, ended, folder, printed, start, whitewater } from '../program.ts';

const FAILING = String(failingSeeds({ mutant: 'no-uptodate', checker: 'leader-completeness' }, 4)[1]);
const SEED = ['bisect', '--break', 'no-uptodate', '--seed', FAILING] as const;
const FEW = ['--points', '5', '--runs', '8'] as const;

let file = '';
/** The event of the violation. */
let end = 0;

beforeAll(async () => {
  const out = folder();
  await whitewater(
    'campaign',
    '--break',
    'no-uptodate',
    '--from',
    FAILING,
    '--seeds',
    '1',
    '--stop-at',
    'outcome',
    '--shrink-attempts',
    '0',
    '--json',
    '--out',
    out,
  );
  file = join(out, caseNames(out)[0] ?? '');
  end = (await whitewater('replay', file, '--json')).replay.violations[0]?.event ?? 0;
});

describe('bisect', () => {
  test('says when it became likely, plots it, and lists the points; what it advises works', async () => {
    const { code, stdout, stderr } = await whitewater('bisect', file, ...FEW);
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
    expect(stdout).toContain(
      `leader-completeness  raft, broken by no-uptodate: at event ${end.toLocaleString('en')}, `,
    );
    expect(stdout).toMatch(/\n(The violation became|The violation was inevitable|No single event)/);
    expect(stdout).toMatch(/100 % ┤[^]*0 % ┤[^]*└─/);
    expect(stdout).toMatch(/\n[\d,]+ .*100 % .*✗ node \d /);
    const advice = /The nodes after event [\d,]+: (.*)/.exec(stdout)?.[1] ?? '';
    expect((await printed(advice)).stdout).toMatch(/^node 1 after event/);
  });

  test('of a case and of its seed, with one worker and with two, is the same', async () => {
    const runs = [
      ['bisect', file, '--jobs', '1'],
      ['bisect', file, '--jobs', '2'],
      [...SEED, '--jobs', '2'],
    ];
    const [one, two, seed] = await Promise.all(runs.map(async (args) => whitewater(...args, ...FEW, '--json')));
    expect(one?.code).toBe(0);
    expect(two?.stdout).toBe(one?.stdout);
    expect(seed?.stdout).toBe(one?.stdout);
    const { violation, runs: each, points, interrupted } = one?.bisect ?? {};
    expect({ signature: violation?.signature, each, interrupted }).toEqual({
      signature: 'leader-completeness/committed-entry-missing[becomeLeader]',
      each: 8,
      interrupted: false,
    });
    expect(points?.at(0)).toMatchObject({ event: 0, virtualMs: 0, runs: 8 });
    expect(points?.at(-1)).toMatchObject({ event: end, probability: 1, shown: 8, runs: 8, high: 1 });
    expect(points?.map(({ event }) => event)).toEqual([0, 1, 2, 3, 4].map((i) => Math.round((i * end) / 4)));
    // Other luck avoids it, here and there: or nothing would have been tested.
    expect(points?.some(({ shown }) => shown < 8)).toBe(true);
  });

  test('--checker asks about that one; one that did not speak is nothing to bisect', async () => {
    const rule = await whitewater(
      'bisect',
      '--break',
      'ack-before-sync',
      '--seed',
      String(failingSeed({ mutant: 'ack-before-sync', checker: 'persist-before-send', stopAt: 'rule' })),
      '--checker',
      'persist-before-send',
      ...FEW,
      '--json',
    );
    expect(rule.bisect.violation?.checker).toBe('persist-before-send');
    const none = await whitewater(...SEED, '--checker', 'exactly-once', ...FEW);
    expect(none).toMatchObject({
      code: 0,
      stdout: 'NOTHING TO BISECT  raft, broken by no-uptodate: the run has no violation of exactly-once.\n',
    });
  });

  test('of a script that leaves nothing to luck is certain from the start', async () => {
    const out = folder();
    await whitewater(
      'scenario',
      'run',
      'figure-8',
      '--break',
      'commit-prior-term',
      '--case',
      join(out, 'figure-8.json'),
    );
    const { code, stdout } = await whitewater('bisect', join(out, caseNames(out)[0] ?? ''), ...FEW);
    expect(code).toBe(0);
    expect(stdout).toContain('The violation was inevitable from the start');
  });

  test('--svg where no file can be written still prints what was counted: exit 4', async () => {
    const { code, stdout, stderr } = await whitewater(
      ...SEED,
      '--points',
      '2',
      '--runs',
      '2',
      '--svg',
      '/proc/none/plot.svg',
      '--json',
    );
    expect(code).toBe(4);
    expect(JSON.parse(stdout)).toMatchObject({ points: [{ event: 0 }, { event: end }] });
    expect(stderr).toMatch(/\/proc\/none\/plot\.svg: the plot can't be written/);
    expect(existsSync('/proc/none')).toBe(false);
  });
});

test('an interrupted bisect tells the points that are known so far: exit 130', async () => {
  const child = start(
    ...SEED,
    '--system',
    'test/cli/systems/counted.js',
    '--runs',
    '10',
    '--points',
    '2000',
    '--json',
    '--jobs',
    '1',
  );
  const whole = ended(child);
  child.stderr?.once('data', () => child.kill('SIGINT'));
  const {
    code,
    stderr,
    bisect: { points, interrupted },
  } = await whole;
  expect({ code, interrupted }).toEqual({ code: 130, interrupted: true });
  expect(stderr).toMatch(/the 30th run[^]*stopping; press Ctrl-C again/);
  // Two points are known when the third is at its end; and the grid has hundreds.
  expect(points.length).toBeGreaterThanOrEqual(2);
  expect(points.length).toBeLessThan(800);
  expect(points.map(({ runs }) => runs)).toEqual(points.map(() => 10));
  expect([points.at(0)?.event, points.at(-1)?.event]).toEqual([0, end]);
});
