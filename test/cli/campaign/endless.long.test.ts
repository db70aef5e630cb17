// `campaign --forever`: its rounds, and how it continues after it was stopped or killed.

import { existsSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { consensusProfiles } from '../../../src/consensus/plans/profiles.ts';
import type { ListedCampaign } from '../../../src/report/campaigns/campaigns-text.ts';
import { folder } from '../../support/folder.ts';
import { joinedPattern } from '../../support/joined-pattern.ts';
import { killed } from '../../support/killing.ts';
import { recorder } from '../../support/on-violation.ts';
import { type Ended, ended, start, whitewater } from '../program.ts';

const endless = ['campaign', '--forever', '--break', 'commit-prior-term', '--shrink-attempts', '20'];

async function rounds(out: string): Promise<readonly ListedCampaign[]> {
  const { code, stdout } = await whitewater('list', '--json', '--out', out);
  return code === 0 ? (JSON.parse(stdout) as readonly ListedCampaign[]) : [];
}

/** Starts it, and interrupts it once so many rounds are over. */
async function runRounds(count: number, out: string, ...args: readonly string[]): Promise<Ended> {
  const child = start(...args, '--out', out);
  const whole = ended(child);
  while ((await rounds(out)).filter(({ status }) => status === 'ended').length < count && child.exitCode === null) {
    await sleep(100);
  }
  child.kill('SIGINT');
  return whole;
}

test('the profiles take turns, a new violation is reported once, and a restart continues the campaign', async () => {
  const out = folder();
  const { command, told } = recorder();
  const args = [...endless, '--seeds', '4', '--on-violation', command];
  const first = await runRounds(3, out, ...args);
  expect(first.code).toBe(130);
  expect(first.stdout).toMatch(
    joinedPattern(
      /^campaign 1, default: 1 seed \(0 to 0\): NEW VIOLATION; ran [^]*\ncampaign 2, /,
      /attacks: \d seeds? \(0 to \d\): [^]*\ncampaign 3, calm: 4 seeds \(0 to 3\): /m,
    ),
  );
  const names = consensusProfiles.filter(({ beyondModel }) => beyondModel !== true).map(({ name }) => name);
  await runRounds(names.length + 1, out, ...args);
  const all = await rounds(out);
  expect(new Set(all.map(({ profile }) => profile))).toEqual(new Set(names));
  const [one, again] = all.filter(({ profile }) => profile === 'default');
  expect(one).toMatchObject({ firstSeed: 0, seeds: 1, failed: 1, knownFailures: 0 });
  expect(again?.firstSeed).toBe(1);
  expect(all.slice(0, -1).every(({ status }) => status === 'ended')).toBe(true);
  const signatures = told().map((each) => each['WHITEWATER_SIGNATURE']);
  expect(new Set(signatures).size).toBe(signatures.length);
  const [found] = told();
  expect(found).toMatchObject({
    WHITEWATER_SYSTEM: 'raft',
    WHITEWATER_MUTANT: 'commit-prior-term',
    WHITEWATER_SEED: '0',
    WHITEWATER_CAMPAIGN: '1',
  });
  for (const name of ['CASE', 'SHRUNK']) expect(existsSync(found?.[`WHITEWATER_${name}`] ?? '')).toBe(true);
});

test('a killed campaign continues with the round that was interrupted', async () => {
  const out = folder();
  const args = ['campaign', '--forever', '--profile', 'calm', '--nodes', '3', '--seeds', '200'];
  const child = start(...args, '--out', out);
  while ((await rounds(out)).every(({ seeds }) => seeds === 0)) await sleep(20);
  await killed(child);
  expect(await rounds(out)).toMatchObject([{ id: 1, status: 'running' }]);
  await runRounds(1, out, ...args);
  const [first] = await rounds(out);
  const alone = await whitewater('campaign', ...args.slice(2), '--json', '--out', folder());
  expect(first).toMatchObject({ status: 'ended', seeds: 200, digest: alone.campaign.digest });
});

test('a campaign that was killed while it reported a violation reports it again', async () => {
  const out = folder();
  const { command, told } = recorder();
  const args = [...endless, '--profile', 'default', '--seeds', '3', '--on-violation'];
  const child = start(...args, `${command}; sleep 60`, '--out', out);
  while (told().length === 0) await sleep(50);
  await killed(child);
  await runRounds(1, out, ...args, command);
  expect(told().length).toBeGreaterThanOrEqual(2);
  expect(told()[1]).toEqual(told()[0]);
});

test('a campaign whose budget for the day is used up waits, also if it is started again', async () => {
  const out = folder();
  for (const finished of [1, 0]) {
    const child = start(
      'campaign',
      '--forever',
      '--profile',
      'calm',
      '--nodes',
      '3',
      '--daily-budget',
      '1s',
      '--heartbeat',
      '200ms',
      '--json',
      '--out',
      out,
    );
    const whole = ended(child);
    let said = '';
    child.stderr?.on('data', (data: Buffer) => {
      said += data.toString();
    });
    while (!/Z ran \d+ s of 1 s today; the next round starts at midnight\n/.test(said)) await sleep(50);
    child.kill('SIGTERM');
    const { code, stdout } = await whole;
    expect(code).toBe(130);
    expect(JSON.parse(stdout)).toHaveLength(finished);
  }
});
