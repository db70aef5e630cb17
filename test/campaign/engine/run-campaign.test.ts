// `runCampaign`: its results, events, signal and errors. process.long.test.ts tests what it does to a process.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { type CampaignEvent, type CampaignOptions, runCampaign, WhitewaterError } from 'whitewater/campaign';
import { folder, timeless, whitewater } from '../../cli/program.ts';

const FAILING = { mutant: 'no-uptodate', nodes: 3, seeds: 8, shrinkAttempts: 0, jobs: 1 } as const;

test('the summary is the one that the command prints, apart from the name of the program', async () => {
  const out = folder();
  const summary = await runCampaign({ ...FAILING, from: 5, shrinkAttempts: 20, set: { 'network.lossPpm': '1%' }, out });
  const options = '--break no-uptodate --nodes 3 --seeds 8 --from 5 --shrink-attempts 20 --jobs 1';
  const { stdout } = await whitewater(
    'campaign',
    ...options.split(' '),
    '--set',
    'network.lossPpm=1%',
    '--out',
    out,
    '--json',
  );
  expect(summary.signatures[0]?.shrunk).toMatchObject({ file: expect.stringMatching(/\.shrunk\.json$/) as string });
  expect(timeless(summary)).toEqual(
    timeless(JSON.parse(stdout.replaceAll('node dist/cli/main.js', 'npx whitewater')) as object),
  );
});

test('the events follow the course of the campaign', async () => {
  const events: CampaignEvent[] = [];
  const summary = await runCampaign({ ...FAILING, out: folder(), onEvent: (event) => events.push(event) });
  expect(events.map(({ type }) => type).join(' ')).toMatch(
    /^started progress (progress )*violation (violation |progress )*progress stopped result ended$/,
  );
  expect(events.flatMap((event) => (event.type === 'violation' ? event.seed : []))).toEqual(
    summary.violations.map(({ seed }) => seed),
  );
  expect(events.slice(-4)).toMatchObject([
    { phase: 'seeds', part: 1, seeds: 8, failed: summary.failed },
    {},
    { summary },
    { exitCode: 1 },
  ]);
});

test('inherited options and methods count, and methods are called on their object', async () => {
  const called = new Set<string>();
  const callers = new Set<unknown>();
  const noting = (name: string) =>
    function (this: unknown) {
      called.add(name);
      callers.add(this);
    };
  const inherited = { ...FAILING, out: folder(), onEvent: noting('onEvent'), onViolation: noting('onViolation') };
  const options = Object.create(inherited) as CampaignOptions;
  expect(await runCampaign(options)).toMatchObject({ mutant: 'no-uptodate', seeds: 8 });
  expect([...called]).toEqual(['onEvent', 'onViolation']);
  expect([...callers].map((caller) => caller === options)).toEqual([true]);
});

describe('a campaign that is stopped', () => {
  test.each(['started', 'ended'])('by an asynchronous error of onEvent at %s rejects with it', async (failing) => {
    const onEvent = async ({ type }: CampaignEvent): Promise<void> => {
      await new Promise(setImmediate);
      if (type === failing) throw new Error('mine');
    };
    await expect(runCampaign({ ...FAILING, out: folder(), onEvent })).rejects.toThrow('mine');
  });

  test('during onViolation counts as interrupted', async () => {
    const stop = new AbortController();
    const options = { ...FAILING, out: folder(), signal: stop.signal, onViolation: () => stop.abort() };
    expect(await runCampaign(options)).toMatchObject({ seeds: 8, interrupted: true });
  });

  test('returns its results so far, and is resumed to the digest of one that was not stopped', async () => {
    const options = { ...FAILING, out: folder() };
    const stop = new AbortController();
    const onEvent = ({ type }: CampaignEvent): void => {
      if (type === 'violation') stop.abort();
    };
    const cut = await runCampaign({ ...options, seeds: 10 ** 9, signal: stop.signal, onEvent });
    expect(cut.interrupted).toBe(true);
    const same = await runCampaign({ ...options, seeds: cut.seeds });
    expect(same).toMatchObject({ interrupted: false, digest: cut.digest });
    const unstarted = await runCampaign({ ...options, seeds: cut.seeds, signal: AbortSignal.abort() });
    expect(unstarted).toMatchObject({ interrupted: true, seeds: 0 });
    expect(await runCampaign({ resume: 'last', out: options.out, jobs: 1 })).toMatchObject({
      interrupted: false,
      digest: cut.digest,
    });
  });

  test('by an error of onEvent rejects with this error, and is stored as interrupted', async () => {
    const out = folder();
    const onEvent = (): never => {
      throw new Error('mine');
    };
    await expect(runCampaign({ ...FAILING, out, onEvent })).rejects.toThrow('mine');
    expect(JSON.parse((await whitewater('list', '--out', out, '--json')).stdout)).toMatchObject([
      { status: 'interrupted' },
    ]);
  });

  test('by an error of onViolation repeats this call when it is resumed, but no completed one', async () => {
    const out = folder();
    const onViolation = (): never => {
      throw new Error('mine');
    };
    await expect(runCampaign({ ...FAILING, out, onViolation })).rejects.toThrow('mine');
    const reported: string[] = [];
    const resume = async () =>
      runCampaign({ resume: 1, out, onViolation: ({ signature }) => reported.push(signature) });
    const { signatures } = await resume();
    expect(signatures).not.toEqual([]);
    await resume();
    expect(reported.toSorted()).toEqual(signatures.map(({ signature }) => signature).toSorted());
  });
});

test.each<[object, string]>([
  [{ seeds: 0 }, 'runCampaign: seeds must be a whole number from 1; found 0'],
  [{ seeds: '10' }, "runCampaign: seeds must be a whole number from 1; found '10'"],
  [{ seconds: Number.NaN }, 'runCampaign: seconds must be a number above 0'],
  [{ seed: 1 }, 'runCampaign has no option seed; did you mean seeds'],
  [{ break: 'x' }, 'runCampaign has no option break; did you mean mutant'],
  [{ stopAt: 'never' }, "stopAt must be one of rule, outcome, client, end; found 'never'"],
  [{ signal: new AbortController() }, 'signal must be an AbortSignal'],
  [{ shard: { index: 3, of: 2 } }, 'shard must be the number of a shard and the number of shards'],
  [{ shard: { index: 1, of: 2 } }, 'shard 1/2 needs --seeds'],
  [{ resume: 1, from: 0 }, 'resume uses the options that the campaign was started with; remove from'],
  [{ mutant: 'no-uptodat' }, 'no such mutant of raft; did you mean no-uptodate'],
  [{ set: { prevote: true } }, 'raft has no such setting; did you mean preVote'],
  [{ system: './missing.js' }, 'missing.js: there is no such file'],
])('the options %j are refused before anything is written', async (options, message) => {
  const out = join(folder(), 'reports');
  const error = await runCampaign({ ...(options as CampaignOptions), out }).catch((thrown: unknown) => thrown);
  expect(error).toBeInstanceOf(WhitewaterError);
  expect(error).toMatchObject({ exitCode: 2, message: expect.stringContaining(message) as string });
  expect(existsSync(out)).toBe(false);
});
