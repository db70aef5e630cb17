// Campaigns that are killed at many points, write to one store at once, or lose it. `npm test` has one short test of
// each kind in store.test.ts.

import { execFile, spawnSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { DatabaseSync } from '@photostructure/sqlite';
import { describe, expect, test, vi } from 'vitest';
import type { CampaignRecord } from '../../../src/campaign/results/record.ts';
import type { CampaignSummary } from '../../../src/campaign/results/summary-type.ts';
import type { ListedCampaign } from '../../../src/report/campaigns/campaigns-text.ts';
import { failingSeed, RARE_SIGNATURE } from '../../support/failing-cases.ts';
import { folder } from '../../support/folder.ts';
import { mortalSystem } from '../../support/mortal-system.ts';
import { caseNames, root, spawned, timeless, whitewater } from '../program.ts';

const register = ['--system', 'dist/systems/register/system.js', '--jobs', '1'];

function figuresIn(out: string): CampaignRecord['figures'] {
  return (JSON.parse(readFileSync(join(out, 'campaign.json'), 'utf8')) as CampaignRecord).figures;
}

async function listed(out: string): Promise<readonly ListedCampaign[]> {
  return JSON.parse((await whitewater('list', '--json', '--out', out)).stdout) as readonly ListedCampaign[];
}

describe('a campaign that was killed', () => {
  /** Kills it at this run, continues it, and compares everything that it leaves with a campaign that nobody killed. */
  async function continuesAsOne(system: string, ...args: readonly string[]): Promise<CampaignSummary> {
    const [whole, out] = [folder(), folder()];
    const command = ['campaign', '--system', system, '--jobs', '1', '--json', ...args];
    expect((await spawned(...command, '--out', out)).code).toBe(null);
    const before = (await listed(out))[0];
    const continued = await whitewater('campaign', '--resume', 'last', '--json', '--out', out);
    const one = await whitewater(...command, '--out', whole);
    expect(continued.code).toBe(one.code);
    expect(JSON.stringify(timeless(continued.campaign)).replaceAll(out, whole)).toBe(
      JSON.stringify(timeless(one.campaign)),
    );
    expect(figuresIn(out)).toEqual(figuresIn(whole));
    expect(caseNames(out)).toEqual(caseNames(whole));
    expect(before).toMatchObject({ id: 1, status: 'running' });
    return one.campaign;
  }

  test.each([
    ['register', 1],
    ['register', 60],
    ['raft', 25],
  ] as const)('%s at run %i continues to the same result', async (base, run) => {
    expect(await continuesAsOne(mortalSystem(base, run), '--nodes', '3', '--seeds', '60')).toMatchObject({
      seeds: 60,
      passed: 60,
    });
  });

  test('while it shrank a case shrinks the rest', async () => {
    const args = [
      '--break',
      'commit-prior-term',
      '--from',
      String(failingSeed(RARE_SIGNATURE) - 2),
      '--seeds',
      '3',
      '--shrink-attempts',
      '30',
    ];
    // The threads that shrink count their own runs.
    const campaign = await continuesAsOne(mortalSystem('raft', 20), ...args);
    expect(campaign.signatures.filter(({ shrunk }) => shrunk !== null)).toHaveLength(2);
  });

  test('continues a guided search as it would have gone', async () => {
    const args = ['--guided', '--break', 'ack-before-sync', '--seeds', '600', '--shrink-attempts', '0'];
    expect(await continuesAsOne(mortalSystem('register', 400), ...args)).toMatchObject({ seeds: 600 });
  });
});

describe('--continue', () => {
  test('continues the campaign with the same options, or starts a new one', async () => {
    const out = folder();
    const args = ['campaign', ...register, '--continue', '--json', '--out', out, '--seeds'];
    const first = await whitewater(...args, '15');
    expect((await whitewater(...args, '15')).campaign).toEqual(first.campaign);
    expect((await whitewater(...args, '20')).campaign).toMatchObject({ seeds: 20, passed: 20 });
    expect(await listed(out)).toMatchObject([
      { id: 1, status: 'ended', seeds: 15 },
      { id: 2, status: 'ended', seeds: 20 },
    ]);
  });

  test('starts a new campaign if the program failed on all seeds of the old one', async () => {
    const [out, system] = [folder(), join(folder(), 'mine.mjs')];
    const broken =
      `import { registerSystem } from '${join(root, 'dist/systems/register/system.js')}';\n` +
      `export const system = { ...registerSystem, name: 'mine', swarm: {\n` +
      '  ...registerSystem.swarm, settings: () => { throw new Error("not yet"); } } };';
    const args = ['campaign', '--system', system, '--seeds', '80', '--continue', '--json', '--out', out];
    writeFileSync(system, broken);
    const first = await spawned(...args);
    expect(first.code).toBe(4);
    expect(first.campaign.error).toMatch(/the program failed on 50 seeds, so the campaign stopped/);
    writeFileSync(system, broken.replace(/swarm: [^]*/, '};'));
    const again = await spawned(...args);
    expect(again.stderr).toMatch(/campaign 1: .*; a new campaign starts/);
    expect(again.campaign).toMatchObject({ seeds: 80, passed: 80 });
  });
});

test('--resume of a campaign that --stop-on-first ended runs nothing more', async () => {
  const out = folder();
  const first = await whitewater(
    'campaign',
    '--break',
    'no-uptodate',
    '--stop-on-first',
    '--shrink-attempts',
    '0',
    '--json',
    '--out',
    out,
    '--seeds',
    '100',
  );
  expect((await whitewater('campaign', '--resume', '1', '--json', '--out', out)).campaign).toEqual(first.campaign);
});

describe('several campaigns in one folder', () => {
  test('write at once and lose nothing, also if there was no store yet', async () => {
    const out = folder();
    const all = await Promise.all(
      Array.from({ length: 3 }, async () => spawned('campaign', ...register, '--seeds', '100', '--json', '--out', out)),
    );
    expect(all.map(({ code, stderr }) => ({ code, stderr }))).toEqual(all.map(() => ({ code: 0, stderr: '' })));
    const rows = await listed(out);
    expect(rows.map(({ id, status, seeds }) => ({ id, status, seeds }))).toEqual(
      all.map((_, i) => ({ id: i + 1, status: 'ended', seeds: 100 })),
    );
    expect(new Set([...rows, ...all.map((each) => each.campaign)].map(({ digest }) => digest)).size).toBe(1);
  });

  test('may create the store at the same moment', async () => {
    const script = `const { Store } = await import(process.argv[1]); new Store(process.argv[2], 'create').rows();`;
    for (let round = 0; round < 5; round++) {
      const out = join(folder(), 'a', 'b');
      const args = ['--input-type=module', '-e', script, join(root, 'dist/campaign/store/store.js'), out];
      const ends = await Promise.all(
        Array.from({ length: 4 }, async () => promisify(execFile)(process.execPath, args)),
      );
      expect(ends.map(({ stderr }) => stderr)).toEqual(['', '', '', '']);
    }
  });

  test('are independent: a process that has lost its campaign to another one writes no more', async () => {
    const out = folder();
    const whole = whitewater('campaign', ...register, '--seeds', '100000', '--json', '--out', out);
    const store = await vi.waitUntil(() => open(out), { timeout: 900_000 });
    const progress = store.prepare('SELECT seeds, (SELECT count(*) FROM outcomes) AS outcomes FROM campaigns');
    const seeds = (): number => (progress.get() as { readonly seeds: number } | undefined)?.seeds ?? 0;
    await vi.waitUntil(() => seeds() > 0, { timeout: 900_000 });
    store.exec('UPDATE campaigns SET writer = writer + 1');
    const lost = seeds();
    const { code, stderr } = await whole;
    expect(code).toBe(4);
    expect(stderr).toMatch(/another process has continued or deleted campaign 1, so this one stops/);
    expect(caseNames(out)).toEqual([]);
    expect(progress.get()).toEqual({ seeds: lost, outcomes: lost });
    store.close();
  });
});

/** Null until there is a store. */
function open(out: string): InstanceType<typeof DatabaseSync> | null {
  const file = join(out, 'whitewater.db');
  return existsSync(file) ? new DatabaseSync(file, { timeout: 900_000 }) : null;
}

test('a store that another program has locked is waited for, and then refused: exit 4', async () => {
  const out = folder();
  await whitewater('campaign', ...register, '--seeds', '1', '--out', out);
  const store = new DatabaseSync(join(out, 'whitewater.db'));
  store.exec('BEGIN IMMEDIATE');
  const { code, stdout, stderr } = await whitewater('campaign', '--seeds', '3', '--json', '--out', out);
  store.close();
  expect({ code, stdout }).toEqual({ code: 4, stdout: '' });
  expect(stderr).toMatch(/whitewater\.db: another program has kept it locked for 20 s; end that program, or/);
  expect(await listed(out)).toHaveLength(1);
});

test.runIf(process.platform === 'linux')(
  'a full disk keeps what was stored before, and the campaign continues once there is space',
  async () => {
    const out = folder();
    const args = ['campaign', '--nodes', '3', '--seeds', '50', '--json', '--out', out];
    const full = spawnSync(
      'bash',
      ['-c', 'ulimit -f 150; exec "$0" dist/cli/main.js "$@"', process.execPath, ...args],
      { encoding: 'utf8' },
    );
    expect(full.status).toBe(4);
    expect(full.stderr).toMatch(/whitewater\.db: .*the results stored so far are intact/);
    const { seeds, error } = JSON.parse(full.stdout) as CampaignSummary;
    expect(error).toMatch(/the results stored so far are intact/);
    const [row] = await listed(out);
    expect(row?.seeds).toBeLessThanOrEqual(seeds);
    const resumed = await whitewater('campaign', '--resume', '1', '--json', '--out', out);
    const whole = await whitewater(...args.slice(0, -1), folder());
    expect(timeless(resumed.campaign)).toEqual(timeless(whole.campaign));
  },
);
