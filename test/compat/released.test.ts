// What people wrote and stored with a released version works unchanged. The files under `released` are theirs: they are
// never edited. A new release adds a folder of its own.

import { execFileSync } from 'node:child_process';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import * as api from 'whitewater';
import { plan } from 'whitewater/fast-check';
import 'whitewater/vitest';
import { programVersion } from '../../src/run/version.ts';
import { folder, root, whitewater } from '../cli/program.ts';
import { failingSeed } from '../support/failing-cases.ts';
import { system as counter } from './released/counter.ts';
import { digestByHand, judged, replay, survives } from './released/program.ts';

interface Interface {
  readonly programVersion: string;
  readonly exports: readonly string[];
  readonly flags: { readonly [command: string]: readonly string[] };
  readonly json: { readonly [command: string]: readonly string[] };
}

const here = join('test', 'compat', 'released');
const released = JSON.parse(readFileSync(join(root, here, 'interface.json'), 'utf8')) as Interface;
/** In another version, other seeds fail. */
const failing = failingSeed({ mutant: 'no-uptodate', nodes: 3 });
const shrunk = join(here, 'store', 'raft-no-uptodate-default-nodes-3-seed-0.shrunk.json');
const lateLeader = 'leader-completeness/committed-entry-missing[becomeLeader]';

/** A seed means the same run, and a case has the same digest, only in the version that recorded them. */
const sameRuns = programVersion === released.programVersion;

function copyOfStore(): string {
  const copy = folder();
  cpSync(join(root, here, 'store'), copy, { recursive: true });
  return copy;
}

/** The path of every field in a JSON value, those of lists without their numbers. */
function fieldsOf(value: unknown, path = ''): readonly string[] {
  if (Array.isArray(value)) return value.flatMap((item) => fieldsOf(item, `${path}[]`));
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, item]) => {
    const own = path === '' ? key : `${path}.${key}`;
    return [own, ...fieldsOf(item, own)];
  });
}

/** What a case says but for the outcome that it had. */
function withoutExpectation(text: string): object {
  const {
    expect: _outcome,
    programVersion: _version,
    ...rest
  } = JSON.parse(text) as { readonly [key: string]: unknown };
  return rest;
}

describe('a program', () => {
  test('finds every function that was exported', () => {
    expect(Object.keys(api)).toEqual(expect.arrayContaining([...released.exports]));
  });

  test('replays a case, drives it by hand, and runs its plan as a test', () => {
    const text = readFileSync(join(root, shrunk), 'utf8');
    const { outcome, story, text: written } = replay(text);
    expect(outcome.violations.map(({ signature }) => signature)).toEqual([lateLeader]);
    expect(story.join('\n')).toContain('leader-completeness');
    expect(JSON.parse(written)).toMatchObject(withoutExpectation(text));
    expect(digestByHand(text)).toBe(outcome.digest);
    expect(survives(text)).toBe(true);
  });

  test('judges a history', () => {
    const lines = [
      '{"process":1,"type":"invoke","operation":"write","key":"x","value":1}',
      '{"process":1,"type":"ok","operation":"write"}',
      '{"process":2,"type":"invoke","operation":"read","key":"x"}',
      '{"process":2,"type":"ok","operation":"read","value":null}',
    ];
    expect(judged('history.jsonl', lines.join('\n'))).toEqual([2, 'violation', 2]);
  });
});

describe('a system', () => {
  test('of its own survives, and fails without its rule', () => {
    fc.assert(
      fc.property(plan({ system: counter }), (drawn) => {
        expect(drawn).toSurvive({ system: counter });
      }),
      { numRuns: 10, seed: 1 },
    );
    const broken = fc.check(
      fc.property(
        plan({ system: counter, mutant: 'ack-before-sync' }),
        (drawn) => api.runPlan(drawn, { system: counter }).ok,
      ),
      { numRuns: 60, seed: 1, endOnFailure: true },
    );
    expect(broken.failed).toBe(true);
  });

  test('that is Raft with another protocol is run by a campaign', async () => {
    const { code, campaign } = await whitewater(
      'campaign',
      '--system',
      join(here, 'own-raft.js'),
      '--seeds',
      '2',
      '--nodes',
      '3',
      '--jobs',
      '1',
      '--shrink-attempts',
      '0',
      '--out',
      folder(),
      '--json',
      '--quiet',
    );
    expect(code).toBe(1);
    expect(campaign).toMatchObject({ system: 'raft', seeds: 2, failed: 2 });
    if (sameRuns) {
      expect(campaign.signatures.map(({ signature }) => signature)).toEqual([
        'one-vote-per-term/two-votes-in-one-term[ownVote]',
      ]);
    }
  });
});

test('a scenario plays, and every check holds', async () => {
  const { code, stdout } = await whitewater('scenario', 'run', join(here, 'scenario.ts'), '--json');
  expect(code).toBe(0);
  const result = JSON.parse(stdout) as { readonly digest: string; readonly checks: readonly unknown[] };
  expect(result.checks).toHaveLength(8);
  if (sameRuns) expect(result.digest).toBe('863e1004e922affd');
});

describe('a case', () => {
  test.each([
    ['of a campaign', shrunk, lateLeader, ''],
    [
      'of a scenario',
      join(here, 'cases', 'scenario.json'),
      'persist-before-send/vote-not-written[grant]',
      'bfb400f2faa77f3a',
    ],
  ])('%s shows its violation again', async (_name, file, signature, digest) => {
    const { code, replay: result } = await whitewater('replay', file, '--json');
    expect(code).toBe(1);
    expect(result.violation?.signature).toBe(signature);
    if (sameRuns && digest !== '') expect(result.digest).toBe(digest);
  });
});

describe('a store', () => {
  test('lists its campaigns', async () => {
    const { stdout } = await whitewater('list', '--out', copyOfStore(), '--json');
    expect(JSON.parse(stdout)).toMatchObject([
      { id: 1, status: 'ended', seeds: 4, failed: 2, digest: '9771384e3aea3e13d8f4ed987e69a151' },
      { id: 2, seeds: 8, failed: 0 },
    ]);
  });

  test('lets a campaign that was killed be completed', async () => {
    const resumed = await whitewater('campaign', '--resume', '2', '--out', copyOfStore(), '--json', '--quiet');
    if (!sameRuns) {
      expect([resumed.code, resumed.stderr]).toEqual([2, expect.stringContaining(released.programVersion)]);
      return;
    }
    expect(resumed.campaign).toMatchObject({ seeds: 48, passed: 48, digest: '3ec07cb8840aafa2a437f402afbbdd2a' });
  });
});

test('a script finds its flags, fields and exit codes', () => {
  const results = folder();
  const script = join(results, 'nightly.mjs');
  const text = readFileSync(join(here, 'nightly.mjs'), 'utf8');
  expect(text).toContain("'--from', '0'");
  writeFileSync(script, sameRuns ? text : text.replace("'--from', '0'", `'--from', '${failing}'`));
  execFileSync(process.execPath, [script, results], { cwd: root });
  const found: unknown = JSON.parse(readFileSync(join(results, 'nightly.json'), 'utf8'));
  expect(found).toMatchObject({ seeds: 2, verdicts: ['violated', 'passed'] });
  if (sameRuns) expect(found).toMatchObject({ digest: 'dfcbb4f10681da57', signature: lateLeader, seed: 0 });
});

describe('the command line', () => {
  test.each(Object.entries(released.flags))('%s has its options', async (command, flags) => {
    const { code, stdout } = await whitewater(...command.split(' '), '--help');
    expect(code).toBe(0);
    const words = new Set(stdout.split(/[\s,]+/));
    expect(flags.filter((flag) => !words.has(flag))).toEqual([]);
  });

  test.each<[name: string, expected: number, args: () => readonly string[]]>([
    [
      'campaign',
      1,
      () => [
        'campaign',
        '--seeds',
        '1',
        '--from',
        String(failing),
        '--nodes',
        '3',
        '--break',
        'no-uptodate',
        '--jobs',
        '1',
        '--shrink-attempts',
        '100',
        '--quiet',
        '--out',
        folder(),
      ],
    ],
    ['replay', 1, () => ['replay', shrunk]],
    // Cases whose decisions are drawn from a seed are other runs in another version.
    ['corpus', sameRuns ? 0 : 1, () => ['replay', join(here, 'store')]],
    ['shrink', 0, () => ['shrink', shrunk, '--attempts', '20', '--out', join(folder(), 'small.json')]],
    ['explain', 0, () => ['explain', shrunk]],
    ['bisect', 0, () => ['bisect', shrunk, '--runs', '2', '--points', '2']],
    ['scenario', 0, () => ['scenario', 'run', 'figure-8']],
    ['list', 0, () => ['list', '--out', copyOfStore()]],
    ['show', 0, () => ['show', '1', '--out', copyOfStore()]],
    ['compare', 0, () => ['compare', '1', '2', '--out', copyOfStore()]],
  ])('the JSON of %s has its fields', async (name, expected, args) => {
    const { code, stdout } = await whitewater(...args(), '--json');
    expect(code).toBe(expected);
    const fields = new Set(fieldsOf(JSON.parse(stdout)));
    expect(released.json[name]?.filter((field) => !fields.has(field))).toEqual([]);
  });
});
