// `campaign --queue` while workers, the campaign or Redis are killed: no result is lost, and none counts twice.

import type { ChildProcess } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, describe, expect, onTestFinished, test } from 'vitest';
import { packAnswer } from '../../../src/campaign/queue/wire.ts';
import { killed } from '../../support/killing.ts';
import { type RedisServer, startRedis, stopRedis, until } from '../../support/redis.ts';
import { has } from '../../support/tools.ts';
import { ended, folder, start, timeless, whitewater } from '../program.ts';

const ARGS = ['campaign', '--nodes', '3', '--set', 'preVote=true', '--seeds', '300', '--json'];

/** Of one thread; ends with the test. */
function worker({ url }: RedisServer): ChildProcess {
  const child = start('worker', '--queue', url, '--jobs', '1');
  onTestFinished(async () => killed(child));
  return child;
}

/** How many results a campaign on this Redis has had: its list is emptied as they come. */
async function seedsStored(out: string): Promise<number> {
  const { code, stdout } = await whitewater('list', '--json', '--out', out);
  return code === 0
    ? (JSON.parse(stdout) as readonly { readonly seeds: number }[]).reduce((sum, { seeds }) => sum + seeds, 0)
    : 0;
}

afterAll(stopRedis);

const hasRedis = has('redis-server');

describe.runIf(hasRedis)('a campaign over a queue', async () => {
  const plain = await whitewater(...ARGS, '--out', folder());

  test('comes to the result of one without, though a worker was killed', async () => {
    const redis = await startRedis();
    const out = folder();
    const [dying] = [worker(redis), worker(redis)];
    const campaign = ended(start(...ARGS, '--queue', redis.url, '--out', out));
    await until(async () => (await seedsStored(out)) > 0);
    await killed(dying);
    const { code, campaign: result } = await campaign;
    expect(code).toBe(0);
    expect(timeless(result)).toEqual(timeless(plain.campaign));
  });

  test('that was killed goes on by --resume, with what its workers are at', async () => {
    const redis = await startRedis();
    const out = folder();
    worker(redis);
    const child = start(...ARGS, '--queue', redis.url, '--out', out);
    await until(async () => (await seedsStored(out)) > 0);
    await killed(child);
    const { campaign } = await whitewater('campaign', '--resume', 'last', '--queue', redis.url, '--json', '--out', out);
    expect(timeless(campaign)).toEqual(timeless(plain.campaign));
  });

  test('waits for a Redis that is restarted with its data', async () => {
    const redis = await startRedis();
    const out = folder();
    worker(redis);
    const campaign = ended(start(...ARGS, '--queue', redis.url, '--out', out));
    await until(async () => (await seedsStored(out)) > 0);
    await redis.restart(1500);
    const { code, stderr, campaign: result } = await campaign;
    expect(code).toBe(0);
    expect(stderr).toMatch(/Redis has stopped answering; waiting for it\n[^]*Redis is back/);
    expect(timeless(result)).toEqual(timeless(plain.campaign));
  });

  test('loses and doubles nothing if Redis loses all it had', async () => {
    const redis = await startRedis();
    const out = folder();
    worker(redis);
    const campaign = ended(start(...ARGS, '--queue', redis.url, '--out', out));
    await until(async () => (await seedsStored(out)) > 0);
    await redis.client.flushall();
    expect(timeless((await campaign).campaign)).toEqual(timeless(plain.campaign));
  });

  test('lets in nothing that is none of its own', async () => {
    const redis = await startRedis();
    const busy = worker(redis);
    const told = ended(busy);
    const campaign = ended(start(...ARGS, '--queue', redis.url, '--out', folder()));
    let answers: string | undefined;
    let meta: string | undefined;
    await until(async () => {
      answers = (await redis.client.keys('whitewater:campaign:*'))[0]?.replace(':campaign:', ':answers:');
      meta = (await redis.client.keys('whitewater:seeds-*:meta'))[0];
      return answers !== undefined && meta !== undefined;
    });
    const { Queue } = await import('bullmq');
    const queue = new Queue((meta ?? '').split(':')[1] ?? '', { connection: redis.client, prefix: 'whitewater' });
    for (const job of [
      'nothing',
      { campaign: '../../etc/passwd', from: 0, count: 1 },
      { campaign: (answers ?? '').split(':')[2], from: 0, count: 1e9 },
    ]) {
      await queue.add('seeds', job);
    }
    await redis.client.rpush(answers ?? '', 'nothing', Buffer.from([31, 139, 8, 0]));
    // A result that lacks seeds, and workers that no machine could be.
    await redis.client.rpush(
      answers ?? '',
      packAnswer({ from: 0, results: [{ type: 'broken', seed: 0, reason: 'a lie' }], wallMs: 1 }),
    );
    const [seconds] = await redis.client.time();
    for (const member of ['bogus', 'x Infinity', 'x 1e9']) {
      await redis.client.zadd(`whitewater:workers:${(meta ?? '').split(':')[1] ?? ''}`, Number(seconds) + 5, member);
    }
    const { code, stderr, campaign: result } = await campaign;
    expect(code).toBe(0);
    expect(stderr).toMatch(/a result in the queue is not valid; its seeds are run again/);
    expect(timeless(result)).toEqual(timeless(plain.campaign));
    busy.kill('SIGINT');
    const { code: workerCode, stdout, stderr: workerTold } = await told;
    expect(workerCode).toBe(0);
    expect(workerTold).toMatch(/refused: a job in the queue is not valid/);
    expect(stdout).toMatch(/^\d+ seeds run, 3 jobs refused\n$/);
  });

  test('may be guided, and finds what it finds without one', async () => {
    const redis = await startRedis();
    worker(redis);
    worker(redis);
    const args = [
      'campaign',
      '--guided',
      '--nodes',
      '3',
      '--break',
      'commit-prior-term',
      '--seeds',
      '160',
      '--shrink-attempts',
      '0',
      '--json',
    ];
    const [out, alone] = [folder(), folder()];
    const one = await whitewater(...args, '--queue', redis.url, '--out', out);
    const other = await whitewater(...args, '--out', alone);
    expect(one.code).toBe(1);
    expect(JSON.stringify(timeless(one.campaign)).replaceAll(out, alone)).toBe(
      JSON.stringify(timeless(other.campaign)),
    );
  });

  test('never puts more into the queue than its workers have to do', async () => {
    const redis = await startRedis();
    const campaign = start('campaign', '--seeds', '1_000_000', '--queue', redis.url, '--out', folder());
    const whole = ended(campaign);
    await until(async () => (await redis.client.keys('whitewater:seeds-*:wait')).length > 0);
    await sleep(1000);
    const [wait = ''] = await redis.client.keys('whitewater:seeds-*:wait');
    expect(await redis.client.llen(wait)).toBeLessThanOrEqual(2);
    campaign.kill('SIGINT');
    const { code, stderr } = await whole;
    expect(code).toBe(130);
    expect(stderr).toMatch(/no workers are connected; start one or more, on any machine: /);
    expect([
      ...(await redis.client.keys('whitewater:campaign:*')),
      ...(await redis.client.keys('whitewater:answers:*')),
    ]).toEqual([]);
    expect(await redis.client.llen(wait)).toBe(0);
  });
});

describe.runIf(hasRedis)('a worker', () => {
  test('a campaign ends when its time is up, though no worker is there', async () => {
    const { url } = await startRedis();
    const { code, campaign, stderr } = await whitewater(
      'campaign',
      '--time',
      '1s',
      '--queue',
      url,
      '--json',
      '--out',
      folder(),
    );
    expect(code).toBe(5);
    expect(campaign).toMatchObject({ seeds: 0, interrupted: false });
    expect(stderr).toMatch(
      /no workers are connected; start one or more, on any machine: \S+ \S+ worker --queue redis:/,
    );
  });

  test.each(['is gone', 'has stopped answering'])('ends when it is told to, though Redis %s', async (what) => {
    const redis = await startRedis();
    const child = worker(redis);
    const whole = ended(child);
    await until(async () => (await redis.client.keys('whitewater:workers:*')).length > 0);
    if (what === 'is gone') {
      redis.client.disconnect();
      await redis.stop();
    } else {
      redis.freeze();
    }
    child.kill('SIGINT');
    expect((await whole).code).toBe(0);
  });
});
