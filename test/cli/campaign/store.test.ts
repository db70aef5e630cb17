// The store: a campaign that is killed continues to the same result, and a store that cannot be used is refused with
// the reason.

import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { DatabaseSync } from '@photostructure/sqlite';
import { describe, expect, test } from 'vitest';
import type { ListedCampaign } from '../../../src/report/campaigns/campaigns-text.ts';
import { folder } from '../../support/folder.ts';
import { mortalSystem } from '../../support/mortal-system.ts';
import { type Ended, spawned, timeless, whitewater } from '../program.ts';

const register = ['--system', 'dist/systems/register/system.js', '--jobs', '1'];

let campaign: Promise<{ readonly out: string; readonly ended: Ended }> | undefined;

/** The store of one small campaign that has found something. Each test gets a copy. */
async function stored(): Promise<{ readonly out: string; readonly ended: Ended }> {
  campaign ??= (async () => {
    const out = folder();
    return {
      out,
      ended: await whitewater(
        'campaign',
        ...register,
        '--break',
        'ack-before-sync',
        '--seeds',
        '30',
        '--shrink-attempts',
        '5',
        '--json',
        '--out',
        out,
      ),
    };
  })();
  const { out, ended } = await campaign;
  const copy = folder();
  cpSync(out, copy, { recursive: true });
  inSql(copy, 'PRAGMA wal_checkpoint(TRUNCATE)');
  return { out: copy, ended: { ...ended, stdout: ended.stdout.replaceAll(out, copy) } };
}

/** Changes a store behind the program's back. */
function inSql(out: string, sql: string): void {
  const store = new DatabaseSync(join(out, 'whitewater.db'));
  store.exec(sql);
  store.close();
}

async function listed(out: string): Promise<readonly ListedCampaign[]> {
  return JSON.parse((await whitewater('list', '--json', '--out', out)).stdout) as readonly ListedCampaign[];
}

test('a killed campaign is listed as unfinished, and continues to the result of an undisturbed one', async () => {
  const out = folder();
  const args = [
    'campaign',
    '--system',
    mortalSystem('register', 40),
    '--seeds',
    '80',
    '--jobs',
    '1',
    '--json',
    '--continue',
  ];
  expect(await spawned(...args, '--out', out)).toMatchObject({ code: null, stdout: '' });
  const [row] = await listed(out);
  expect(row).toMatchObject({ id: 1, status: 'running', system: 'mortal', profile: 'default' });
  expect(row?.seeds).toBeGreaterThan(0);
  expect(row?.seeds).toBeLessThan(80);
  expect((await whitewater('list', '--out', out)).stdout).toMatch(
    / 1 .* unfinished .*\n[^]*campaign --resume 1 --out /,
  );
  expect((await whitewater('show', '--json', '--out', out)).campaign).toMatchObject({
    seeds: row?.seeds,
    digest: row?.digest,
    interrupted: true,
  });
  const continued = await whitewater(...args, '--out', out);
  const whole = await whitewater(...args, '--out', folder());
  expect(whole.campaign).toMatchObject({ seeds: 80, passed: 80 });
  expect(timeless(continued.campaign)).toEqual(timeless(whole.campaign));
  expect(await listed(out)).toMatchObject([{ id: 1, status: 'ended', seeds: 80 }]);
});

describe('--resume', () => {
  test('of a finished campaign runs nothing more, and prints the same result', async () => {
    const { out, ended } = await stored();
    const again = await whitewater('campaign', '--resume', '1', '--json', '--out', out);
    expect(again.code).toBe(1);
    expect(again.campaign).toEqual(JSON.parse(ended.stdout));
  });

  test('is refused if the program or its system has changed', async () => {
    const { out } = await stored();
    inSql(out, "UPDATE outcomes SET digest = 'ffffffffffffffff'");
    const changed = await whitewater('campaign', '--resume', '1', '--out', out);
    expect(changed).toMatchObject({ code: 2, stdout: '' });
    expect(changed.stderr).toMatch(
      /--resume 1: the program or its system has changed since.*start a new campaign with the same options/,
    );
    inSql(out, "UPDATE campaigns SET program_version = '0.0.1'");
    const older = await whitewater('campaign', '--resume', '1', '--out', out);
    expect(older).toMatchObject({ code: 2, stdout: '' });
    expect(older.stderr).toMatch(/--resume 1: .*version 0\.0\.1/);
  });

  test('is refused while another process runs the campaign', async () => {
    const { out } = await stored();
    const store = new DatabaseSync(join(out, 'whitewater.db'));
    const sign = store.prepare("UPDATE campaigns SET status = 'running', owner = ?, updated = ?");
    const signNow = (): void => {
      sign.run(`${hostname()} ${process.ppid}`, new Date().toISOString());
    };
    signNow();
    const timer = setInterval(signNow, 20);
    const { code, stderr } = await whitewater('campaign', '--resume', '1', '--out', out);
    clearInterval(timer);
    store.close();
    expect(code).toBe(2);
    expect(stderr).toMatch(/another process is running campaign 1 of \S+; wait until it has finished, or stop it/);
  });

  test('accepts only options that do not change the result', async () => {
    const { code, stderr } = await whitewater('campaign', '--resume', '1', '--seeds', '5', '--out', folder());
    expect(code).toBe(2);
    expect(stderr).toMatch(/--resume .*--seeds/);
  });
});

describe('a store that cannot be used', () => {
  async function refused(out: string, code: number, message: RegExp): Promise<void> {
    for (const args of [['campaign', '--seeds', '3'], ['list']]) {
      const result = await whitewater(...args, '--json', '--out', out);
      expect({ code: result.code, stdout: result.stdout }).toEqual({ code, stdout: '' });
      expect(result.stderr).toMatch(message);
      expect(result.stderr.trim().split('\n')).toHaveLength(1);
    }
  }

  test('because it is not a database: exit 4', async () => {
    const out = folder();
    writeFileSync(join(out, 'whitewater.db'), 'nothing that anybody could read '.repeat(99));
    await refused(out, 4, /whitewater\.db: is not a database, or is damaged; move it away/);
  });

  test('because it is damaged: exit 4', async () => {
    const { out } = await stored();
    const file = join(out, 'whitewater.db');
    const bytes = readFileSync(file);
    bytes.fill(0xa5, 4096, bytes.length - 4096);
    writeFileSync(file, bytes);
    await refused(out, 4, /whitewater\.db: is damaged; move it away/);
  });

  test('because a later version has written it: exit 2', async () => {
    const { out } = await stored();
    inSql(out, 'PRAGMA user_version = 99');
    await refused(
      out,
      2,
      /was written by a later version of this program \(format 99; this version supports up to 1\); use that version/,
    );
  });

  test('because it belongs to another program, and leaves it unchanged: exit 2', async () => {
    const out = folder();
    inSql(out, 'CREATE TABLE theirs (x)');
    const before = readFileSync(join(out, 'whitewater.db'));
    await refused(out, 2, /is a database of another program/);
    expect(readFileSync(join(out, 'whitewater.db')).equals(before)).toBe(true);
  });

  test('because there is none, and says how to create one: exit 2', async () => {
    const out = join(folder(), 'none');
    for (const args of [['list'], ['show'], ['campaign', '--resume', '1']]) {
      const { code, stderr } = await whitewater(...args, '--out', out);
      expect(code).toBe(2);
      expect(stderr).toMatch(
        /none: contains no campaigns \(whitewater\.db does not exist\); to run one: \S+ \S+ campaign --out /,
      );
    }
    expect(existsSync(out)).toBe(false);
  });

  test('because somebody has changed a campaign in it: exit 4', async () => {
    const { out } = await stored();
    inSql(out, "UPDATE campaigns SET figures = '{}'");
    const { code, stderr } = await whitewater('show', '--out', out);
    expect(code).toBe(4);
    expect(stderr).toMatch(
      /campaign 1 cannot be read: figures\.runs is missing: it must be a number; another program has changed it/,
    );
  });
});
