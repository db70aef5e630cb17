// `campaign --queue` and `worker` with one worker, and with a Redis that can't be used. queue.long.test.ts kills and
// restarts them.

import { spawn } from 'node:child_process';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { type RedisServer, startRedis, stopRedis, until } from '../../support/redis.ts';
import { has } from '../../support/tools.ts';
import { type Ended, ended, folder, root, whitewater } from '../program.ts';

afterAll(stopRedis);

const hasRedis = has('redis-server');

const CAMPAIGN = ['campaign', '--nodes', '3', '--seeds', '12', '--json'];

/** The address of a Redis for a user with this name. */
function as(user: string, { url }: RedisServer): string {
  return url.replace('//', `//${user}:secret@`);
}

describe.runIf(hasRedis)('with a Redis', () => {
  let redis: RedisServer;
  beforeAll(async () => {
    redis = await startRedis();
  });

  /** The permissions of docs/guides/distributed.md, with changes. */
  async function allow(user: string, ...changes: readonly string[]): Promise<string> {
    await redis.client.acl(
      'SETUSER',
      user,
      'on',
      '>secret',
      '~whitewater:*',
      '+@all',
      '-@dangerous',
      '-@admin',
      '+info',
      ...changes,
    );
    return as(user, redis);
  }

  test('a worker runs the seeds of a campaign, and ends on SIGTERM', async () => {
    const url = await allow('documented');
    // The entry point of a container, as docs/guides/distributed.md has it.
    const child = spawn(process.execPath, ['bin/whitewater.js', 'worker', '--queue', url, '--jobs', '1'], {
      cwd: root,
    });
    const worker = ended(child);
    const { code: campaignCode, campaign } = await whitewater(...CAMPAIGN, '--queue', url, '--out', folder());
    expect(campaignCode).toBe(0);
    expect(campaign).toMatchObject({ seeds: 12, passed: 12 });
    child.kill('SIGTERM');
    const { code, stdout, stderr } = await worker;
    expect({ code, stdout }).toEqual({ code: 0, stdout: '12 seeds run\n' });
    expect(stderr).not.toContain('secret');
  });

  test('a system from a file is refused: exit 2', async () => {
    const { code, stderr } = await whitewater(
      'campaign',
      '--system',
      'dist/systems/register/system.js',
      '--queue',
      redis.url,
      '--out',
      folder(),
    );
    expect(code).toBe(2);
    expect(stderr).toMatch(/--queue.*system\.js/);
  });

  test('a worker of another program than the waiting campaign is refused: exit 2', async () => {
    const [seconds] = await redis.client.time();
    const member = 'somebody seeds-9.9.9-\n::error::';
    await redis.client.zadd('whitewater:campaigns', Number(seconds) + 60, member);
    const { code, stderr } = await whitewater('worker', '--queue', redis.url, '--jobs', '1');
    await redis.client.zrem('whitewater:campaigns', member);
    expect(code).toBe(2);
    expect(stderr).toMatch(
      /different versions, systems or mutants \(seeds-\d+\.\d+\.\d+-\w+ here, seeds-9\.9\.9-\\n::error:: there\)/,
    );
  });

  describe('a command that is refused ends the campaign and the worker with the reason: exit 4', () => {
    function expectRefused({ code, stderr }: Ended, command: string): void {
      expect(code).toBe(4);
      expect(stderr).toMatch(
        new RegExp(
          `--queue redis://[\\w-]+:\\*\\*\\*@[\\d.:]+: this user may not run a command that is needed; .*${command}`,
        ),
      );
      expect(stderr).not.toMatch(/secret|bug/);
    }

    test('at the start', async () => {
      const url = await allow('no-time', '-time');
      expectRefused(await whitewater(...CAMPAIGN, '--queue', url, '--out', folder()), 'time');
      expectRefused(await whitewater('worker', '--queue', url), 'time');
    });

    test.each(['zadd', 'blpop', 'evalsha'])('in a campaign that has begun: %s', async (command) => {
      const url = await allow(`no-${command}`, `-${command}`);
      expectRefused(await whitewater(...CAMPAIGN, '--queue', url, '--out', folder()), command);
    });

    test.each(['zadd', 'bzpopmin'])('in a worker that has begun: %s', async (command) => {
      const url = await allow(`no-${command}`, `-${command}`);
      expectRefused(await whitewater('worker', '--jobs', '1', '--queue', url), command);
    });

    test('and so does a Redis whose memory is full', async () => {
      const campaign = whitewater(...CAMPAIGN, '--queue', redis.url, '--out', folder());
      await until(async () => (await redis.client.keys('whitewater:seeds-*:wait')).length > 0);
      await redis.client.config('SET', 'maxmemory', '1');
      const { code, stderr } = await campaign;
      await redis.client.config('SET', 'maxmemory', '0');
      expect(code).toBe(4);
      expect(stderr).toMatch(/its memory is full; raise maxmemory, or free some \(OOM .*continue with --resume/);
    });
  });
});

describe.runIf(hasRedis)("a Redis that can't be used is refused", () => {
  async function expectRefused(url: string, code: number, message: RegExp): Promise<void> {
    for (const args of [['campaign', '--seeds', '3', '--out', folder()], ['worker']]) {
      const result = await whitewater(...args, '--queue', url, '--json');
      expect({ code: result.code, stdout: result.stdout }).toEqual({ code, stdout: '' });
      expect(result.stderr).toMatch(message);
      expect(result.stderr).not.toContain('secret');
    }
  }

  test.each([
    ['127.0.0.1:6379', /--queue must be the address of a Redis server, such as redis:/],
    ['http://127.0.0.1', /--queue must be the address of a Redis server/],
    ['redis://user:a/secret@127.0.0.1:1', /found an address that can't be read .* \(in a password, write \/ as %2F/],
  ])('because of its address: %s', async (url, message) => expectRefused(url, 2, message));

  test('because nothing listens there, without telling the password', async () => {
    const stopped = await startRedis();
    await stopped.stop();
    const { host } = new URL(stopped.url);
    await expectRefused(
      `redis://user:secret@${host}`,
      4,
      /--queue redis:\/\/user:\*\*\*@[\d.:]+: no Redis server answers/,
    );
    await expectRefused(`redis://secret@${host}`, 4, /--queue redis:\/\/\*\*\*@[\d.:]+: no Redis server answers/);
    await expectRefused(`redis://${host}?password=secret`, 4, /--queue redis:\/\/[\d.:]+: no Redis server answers/);
  });

  test('because the password is missing or wrong', async () => {
    const { url } = await startRedis('--requirepass', 'right');
    await expectRefused(url, 4, /it requires a valid user name and password/);
    await expectRefused(url.replace('//', '//:secret@'), 4, /it requires a valid user name and password/);
  });

  test('because it is a replica', async () => {
    const primary = await startRedis();
    const { url } = await startRedis('--replicaof', '127.0.0.1', new URL(primary.url).port);
    await expectRefused(url, 4, /it is a read-only replica; use the address of the primary/);
  });

  test('because it runs in cluster mode', async () => {
    const cluster = await startRedis('--cluster-enabled', 'yes');
    await expectRefused(cluster.url, 4, /it runs in cluster mode, which is not supported/);
    await cluster.client.cluster('ADDSLOTSRANGE', 0, 16_383);
    await until(async () => (await cluster.client.cluster('INFO')).includes('cluster_state:ok'));
    await expectRefused(cluster.url, 4, /cluster mode, which is not supported; .*CROSSSLOT/);
  });
});
