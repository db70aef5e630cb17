// `--set`: values that are the same in every run. What is drawn adapts to them, every way to run or repeat a campaign
// keeps them, and what cannot work is refused before the first run.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { CampaignRecord } from '../../../src/campaign/results/record.ts';
import type { Case } from '../../../src/run/cases/case-type.ts';
import { caseNames, firstFound, folder, printed, whitewater } from '../program.ts';

const SET = [
  '--set',
  'heartbeatUs=20ms',
  '--set',
  'electionTimeoutMinUs=100_000',
  '--set',
  'preVote=true',
  '--set',
  'network.lossPpm=1%',
];
const TEXTS = ['electionTimeoutMinUs=100000', 'heartbeatUs=20000', 'preVote=true', 'network.lossPpm=10000'];
const BROKEN = ['campaign', '--break', 'no-uptodate', '--profile', 'elections', '--shrink-attempts', '0', '--json'];

/** One campaign that finds something, and what it left. */
const found = (async () => {
  const out = folder();
  const ended = await whitewater(...BROKEN, ...SET, '--seeds', '30', '--stop-on-first', '--out', out);
  const violation = firstFound(ended);
  return {
    out,
    ended,
    violation,
    record: JSON.parse(readFileSync(join(out, 'campaign.json'), 'utf8')) as CampaignRecord,
  };
})();

describe('a campaign with fixed settings', () => {
  test('saves cases that have them, under a name of their own', async () => {
    const { out, violation } = await found;
    const { plan } = JSON.parse(readFileSync(violation.case ?? '', 'utf8')) as Case;
    expect(plan.settings).toMatchObject({ heartbeatUs: 20_000, electionTimeoutMinUs: 100_000, preVote: true });
    expect(plan.network.lossPpm).toBe(10_000);
    expect(caseNames(out)).toEqual([
      expect.stringMatching(/^raft-no-uptodate-elections-set-[0-9a-f]{8}-seed-\d+\.json$/),
    ]);
    expect((await printed(violation.replay, '--json')).replay).toMatchObject({ expectation: { sameDigest: true } });
  });

  test('names them in its summary, in campaign.json and in the commands that it prints', async () => {
    const { ended, record } = await found;
    expect(ended.campaign.set).toEqual(TEXTS);
    expect(record.summary.set).toEqual(TEXTS);
    for (const text of TEXTS) expect(record.repeat).toContain(` --set ${text}`);
    const again = await printed(record.repeat.replace(/ --out \S+/, ''), '--json', '--out', folder());
    expect(again.campaign.digest).toBe(ended.campaign.digest);
  });

  test('gives the same runs for the same values from a file, in another order and form', async () => {
    const { ended } = await found;
    const file = join(folder(), 'settings.json');
    writeFileSync(
      file,
      '{"network":{"lossPpm":10000},"preVote":false,"settings":{"electionTimeoutMinUs":100000,"heartbeatUs":20000}}',
    );
    const again = await whitewater(
      ...BROKEN,
      '--set',
      file,
      '--set',
      'preVote=true',
      '--seeds',
      '30',
      '--stop-on-first',
      '--out',
      folder(),
    );
    expect(again.campaign.digest).toBe(ended.campaign.digest);
  });

  test('is continued with them, and is another campaign without them', async () => {
    const { out, ended } = await found;
    const options = [...BROKEN, '--seeds', '30', '--stop-on-first', '--out', out, '--continue'];
    expect((await whitewater(...options, ...SET)).campaign.digest).toBe(ended.campaign.digest);
    expect((await whitewater('campaign', '--resume', '1', '--out', out, '--json')).campaign.set).toEqual(TEXTS);
    await whitewater(...options);
    const { stdout } = await whitewater('compare', '1', '2', '--out', out, '--json');
    const { differentSettings } = JSON.parse(stdout) as { readonly differentSettings: readonly string[] };
    expect(differentSettings).toEqual([`--set: ${TEXTS.join(' ')}, none`]);
  });
});

describe('values that cannot be used are refused before the first run:', () => {
  const file = (text: string): string => {
    const path = join(folder(), 'etcd.json');
    writeFileSync(path, text);
    return path;
  };

  test.each<[words: readonly string[] | (() => readonly string[]), message: RegExp]>([
    [
      ['heartbeatUs=2s', 'electionTimeoutMinUs=1s'],
      /--set heartbeatUs must be below electionTimeoutMinUs \(1000000\), otherwise .*; found 2000000\n/,
    ],
    [['electionTimeoutMinUs=1'], /--set: no run .* is possible with electionTimeoutMinUs: heartbeatUs must be below/],
    [['leaseReads=true', 'checkQuorum=false'], /--set checkQuorum must be true if leaseReads is true/],
    [['heartbeat=5'], /--set heartbeat: raft has no such setting; did you mean heartbeatUs\?/],
    [['lossPpm=0'], /did you mean network\.lossPpm/],
    [['network.losPpm=0'], /--set network\.losPpm is not part of a plan; did you mean network\.lossPpm/],
    [['network=5'], /--set network has several values: network\.latency\.minUs, /],
    [['network.lossPpm=200%'], /--set network\.lossPpm must be a whole number from 0 to 1000000; found 2000000/],
    [['preVote=yes'], /--set preVote must be true or false; found "yes"/],
    [['heartbeatUs=0'], /--set heartbeatUs must be a whole number from 1 to 3600000000; found 0/],
    [['workload.mix.readsPpm=3'], /--set workload\.mix\.readsPpm is not known here; found 3/],
    [['preVote'], /--set preVote: "=" is missing; use NAME=VALUE, such as preVote=true, or a FILE\.json/],
    [['=5'], /--set =5: a name is missing/],
    [['__proto__.x=5'], /--set __proto__\.x=5: __proto__ cannot be a name/],
    [
      () => [file('{"network":{"lossPpm":-1}}')],
      /etcd\.json: network\.lossPpm must be a whole number from 0 to 1000000; found -1/,
    ],
    [() => [file('{"heartbeatUs":"\\u001b[31m"}')], /etcd\.json: heartbeatUs must be .*; found "\\u001b\[31m"/],
    [() => [file('[1]')], /etcd\.json must hold an object, such as/],
    [() => [file('{')], /--set \S+etcd\.json: is not valid JSON/],
    [() => [file('{"formatVersion":1}')], /--set \S+etcd\.json: this file is a case/],
    [['workload.mix.keys=many'], /--set workload\.mix\.keys must be a number; found "many"/],
    [['faults=[{"type":"crash","at":5}]'], /with faults: faults\[0\]\.node must be the number of a node/],
    [
      ['network.latency.medianUs=5s', 'electionTimeoutMaxUs=100ms'],
      /--set network\.latency\.medianUs is too long for these settings: .*100000 µs/,
    ],
  ])('%j', async (words, message) => {
    const given = (typeof words === 'function' ? words() : words).flatMap((word) => ['--set', word]);
    const { code, stdout, stderr } = await whitewater('campaign', '--seeds', '1', ...given, '--out', folder());
    expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
    expect(stderr).toMatch(message);
  });

  test('a setting that a system of the user does not know', async () => {
    const { code, stderr } = await whitewater(
      'campaign',
      '--system',
      'examples/counter.ts',
      '--seeds',
      '1',
      '--set',
      'gosipUs=5',
      '--out',
      folder(),
    );
    expect(code).toBe(2);
    expect(stderr).toContain('--set gosipUs: counter has no such setting; did you mean gossipUs?');
  });

  test('two numbers of nodes, and settings for a case, which has its own', async () => {
    expect((await whitewater('campaign', '--nodes', '3', '--set', 'nodes=4')).stderr).toMatch(
      /--nodes 3 and --set nodes=4 contradict each other/,
    );
    const { violation } = await found;
    expect((await whitewater('replay', violation.case ?? '', '--set', 'preVote=true')).code).toBe(2);
  });
});
