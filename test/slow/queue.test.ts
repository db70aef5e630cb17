// Fifty campaigns over a queue whose workers and coordinator are killed at random moments: each comes to the
// undisturbed result. And many workers.

import type { ChildProcess } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, describe, expect, onTestFinished, test } from 'vitest';
import { ended, folder, start, timeless, whitewater } from '../cli/program.ts';
import { killed } from '../support/killing.ts';
import { startRedis, stopRedis } from '../support/redis.ts';
import { has } from '../support/tools.ts';

const ROUNDS = 50;
const ARGS = ['campaign', '--nodes', '3', '--seeds', '400'];

afterAll(stopRedis);

const hasRedis = has('redis-server');

describe.runIf(hasRedis)('a campaign over a queue', async () => {
  const { campaign } = await whitewater(...ARGS, '--json', '--out', folder());
  const longestMs = 1000 * campaign.wallSeconds;

  test('comes to the same result, whoever is killed and whenever', async () => {
    const { url } = await startRedis();
    const begin = (): ChildProcess => start('worker', '--queue', url, '--jobs', '1');
    const workers = [begin(), begin()];
    onTestFinished(async () => {
      await Promise.all(workers.map(killed));
    });
    for (let round = 0; round < ROUNDS; round++) {
      const out = folder();
      const moments = [0, 1, 2].map(() => 500 + Math.floor(Math.random() * longestMs));
      const [workerDiesMs = 0, otherDiesMs = 0, campaignDiesMs = 0] = moments;
      const kill = async (place: number, ms: number): Promise<void> => {
        await sleep(ms);
        await Promise.all(workers.slice(place, place + 1).map(killed));
        workers[place] = begin();
      };
      const first = start(...ARGS, '--queue', url, '--json', '--out', out);
      void ended(first);
      const killings = [kill(0, workerDiesMs), kill(1, otherDiesMs)];
      await sleep(campaignDiesMs);
      await killed(first);
      const resumed = await whitewater(...ARGS, '--continue', '--queue', url, '--json', '--out', out);
      await Promise.all(killings);
      expect(timeless(resumed.campaign), `killed after ${moments.join(', ')} ms`).toEqual(timeless(campaign));
    }
  });

  test.each([4, 8, 16])('loses and doubles nothing with %i workers', async (count) => {
    const { url } = await startRedis();
    const workers = Array.from({ length: count }, () => start('worker', '--queue', url, '--jobs', '1', '--json'));
    const done = Promise.all(workers.map(ended));
    const result = await whitewater(...ARGS, '--queue', url, '--json', '--out', folder());
    expect(timeless(result.campaign)).toEqual(timeless(campaign));
    for (const worker of workers) worker.kill('SIGINT');
    const seeds = (await done).map(({ stdout }) => (JSON.parse(stdout) as { readonly seeds: number }).seeds);
    expect(seeds.reduce((sum, each) => sum + each, 0)).toBe(400);
  });
});
