// `shrink`: a smaller case with the same violation, and a script that plays it; and what it refuses.

import { copyFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { ShrinkResult } from '../../../src/debug/shrink/shrink-result.ts';
import { DOUBLE_VOTE, failingSeed } from '../../support/failing-cases.ts';
import { folder, whitewater } from '../program.ts';

const seeded = ['--seed', String(failingSeed(DOUBLE_VOTE)), '--break', 'vote-not-persisted'];
function shrunk(stdout: string): ShrinkResult {
  return JSON.parse(stdout) as ShrinkResult;
}

interface Shrunk {
  readonly file: string;
  readonly result: ShrinkResult;
}

let first: Promise<Shrunk> | undefined;

/** Shrinks the case once for all tests, and not as far as possible. */
async function shrunkCase(): Promise<Shrunk> {
  first ??= (async () => {
    const file = join(folder(), 'small.json');
    const { stdout, code } = await whitewater(
      'shrink',
      ...seeded,
      '--json',
      '--out',
      file,
      '--attempts',
      '200',
      '--jobs',
      '1',
    );
    expect(code).toBe(0);
    return { file, result: shrunk(stdout) };
  })();
  return first;
}

describe('shrink', () => {
  test('writes a smaller case with the same violation, which replays to the same digest', async () => {
    const { file, result } = await shrunkCase();
    expect(result).toMatchObject({
      violation: { checker: 'one-vote-per-term' },
      attempts: expect.any(Number) as number,
    });
    expect(result.after?.operations).toBeLessThan(result.before?.operations ?? 0);
    expect(JSON.parse(readFileSync(file, 'utf8'))).toEqual(result.case);
    const { code, replay } = await whitewater('replay', file, '--json');
    expect(code).toBe(1);
    expect(replay).toMatchObject({ expectation: { shown: true, sameDigest: true } });
  });

  test('a case without a violation is nothing to shrink', async () => {
    const out = join(folder(), 'none.json');
    const { code, stdout } = await whitewater('shrink', '--seed', '0', '--out', out);
    expect(code).toBe(0);
    expect(stdout).toMatch(/^Nothing to shrink: raft shows no violation\.\n$/);
    expect(existsSync(out)).toBe(false);
    const json = await whitewater('shrink', '--seed', '0', '--out', out, '--json');
    expect(shrunk(json.stdout)).toMatchObject({ violation: null, case: null });
  });
});

describe('what shrink refuses', () => {
  test('files that are there, unless it is told to write over them', async () => {
    const there = join(folder(), 'there.json');
    writeFileSync(there, 'mine');
    const refused = await whitewater('shrink', ...seeded, '--out', there);
    expect(refused.code).toBe(2);
    expect(refused.stderr).toContain('already exists; give another file, or --force to overwrite it');
    const failing = join(dirname(there), 'failing.json');
    copyFileSync((await shrunkCase()).file, failing);
    writeFileSync(join(dirname(there), 'failing.shrunk.json'), 'mine');
    expect((await whitewater('shrink', failing)).stderr).toContain(
      'this case has been shrunk. To shrink it again, add --force',
    );
    const script = join(folder(), 'there.ts');
    writeFileSync(script, 'mine');
    expect((await whitewater('shrink', ...seeded, '--out', join(folder(), 'z.json'), '--scenario', script)).code).toBe(
      2,
    );
    expect([readFileSync(there, 'utf8'), readFileSync(script, 'utf8')]).toEqual(['mine', 'mine']);
    expect((await whitewater('shrink', ...seeded, '--out', there, '--force', '--attempts', '10')).code).toBe(0);
    expect(readFileSync(there, 'utf8')).not.toBe('mine');
  });

  test('a case of another version, with the one that it reads', async () => {
    const { result } = await shrunkCase();
    const other = join(folder(), 'other.json');
    writeFileSync(other, JSON.stringify({ ...result.case, formatVersion: 2 }));
    const { code, stderr } = await whitewater('shrink', other);
    expect(code).toBe(2);
    expect(stderr).toContain('formatVersion must be 1, the only version that this program can read');
  });

  test.each([
    [['shrink'], 'shrink needs a case file, or --seed S'],
    [['shrink', '--seed', '1', '--checker', 'election-safty'], 'did you mean election-safety?'],
    [['shrink', '--seed', '1', '--scenario', 'x.js'], '--scenario x.js: must be a TypeScript file'],
    [['shrink', '--seed', '1', '--attempts', '0'], '--attempts must be a whole number'],
    [['shrink', '--seed', '1', '--out', 'a.ts', '--scenario', 'a.ts'], 'must not be the file of the case'],
    [['shrink', '--seed', '1', '--out', 'docs', '--force'], 'docs: is a folder; give a file'],
    [
      ['shrink', '--seed', '1', '--system', 'dist/systems/register/system.js', '--scenario', 'a.ts'],
      '--scenario works only for raft',
    ],
    [['shrink', 'scenarios'], 'shrink takes one case; scenarios is a folder'],
    [['shrink', 'no.json', '--seed', '1'], 'shrink takes a case or --seed, not both'],
  ])('%j', async (args, message) => {
    const { code, stderr } = await whitewater(...args);
    expect(code).toBe(2);
    expect(stderr).toContain(message);
  });
});
