// `shrink` with any number of workers, limits and scripts.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { ShrinkResult } from '../../../src/debug/shrink/shrink-result.ts';
import { savedPath } from '../../debug/shrink/saved-cases.ts';
import { failingSeed } from '../../support/failing-cases.ts';
import { folder, printed, whitewater } from '../program.ts';

const doubleVote = savedPath('vote-not-persisted');

function shrunk(stdout: string): ShrinkResult {
  return JSON.parse(stdout) as ShrinkResult;
}

interface Shrunk {
  readonly file: string;
  readonly result: ShrinkResult;
}

let first: Promise<Shrunk> | undefined;

/** Shrinks the case once for all tests. */
async function shrunkCase(): Promise<Shrunk> {
  first ??= (async () => {
    const file = join(folder(), 'small.json');
    const { stdout, code } = await whitewater('shrink', doubleVote, '--json', '--out', file);
    expect(code).toBe(0);
    return { file, result: shrunk(stdout) };
  })();
  return first;
}

describe('shrink', () => {
  test('says what it was and what is left, and writes the case', async () => {
    const { file, result } = await shrunkCase();
    expect(result).toMatchObject({ violation: { checker: 'one-vote-per-term' }, complete: true });
    expect(result.before?.operations).toBeGreaterThan(result.after?.operations ?? Infinity);
    expect((result.after?.faults ?? Infinity) + (result.after?.decisions ?? Infinity)).toBeLessThanOrEqual(10);
    expect(JSON.parse(readFileSync(file, 'utf8'))).toEqual(result.case);
    const { code, replay } = await whitewater('replay', file, '--json');
    expect(code).toBe(1);
    expect(replay).toMatchObject({ expectation: { shown: true, sameDigest: true } });
    expect((await whitewater('replay', file, '--break', 'none', '--json')).code).toBe(0);
  });

  test('comes to the same with any number of workers', async () => {
    const { result } = await shrunkCase();
    for (const jobs of ['1', '3']) {
      const { stdout } = await whitewater(
        'shrink',
        doubleVote,
        '--json',
        '--out',
        join(folder(), 'x.json'),
        '--jobs',
        jobs,
      );
      const { case: small, attempts, after } = shrunk(stdout);
      expect({ small, attempts, after }).toEqual({
        small: result.case,
        attempts: result.attempts,
        after: result.after,
      });
    }
  });

  test('tells a person what is left, and commands that work', async () => {
    const out = join(folder(), 'told.json');
    const { stdout, stderr, code } = await whitewater('shrink', doubleVote, '--out', out);
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
    expect(stdout).toMatch(
      /^raft, broken by vote-not-persisted, violates one-vote-per-term \(outcome\) on \d nodes with/,
    );
    expect(stdout).toMatch(/\n +before +after\nnodes /);
    expect(stdout).toMatch(/The case is fault-free except for the following/);
    const explain = /\n +(.* explain .*)/.exec(stdout)?.[1] ?? '';
    expect((await printed(explain)).stdout).toContain('violates one-vote-per-term (');
  });

  test('writes a script that fails with the mutant and passes without', async () => {
    const script = join(folder(), 'two-votes.ts');
    const { code } = await whitewater(
      'shrink',
      doubleVote,
      '--out',
      join(folder(), 'y.json'),
      '--scenario',
      script,
      '--quiet',
    );
    expect(code).toBe(0);
    const broken = await whitewater('scenario', 'run', script, '--break', 'vote-not-persisted');
    expect(broken.code).toBe(1);
    expect(broken.stdout).toContain('one-vote-per-term');
    expect((await whitewater('scenario', 'run', script)).code).toBe(0);
  });

  test('a shrunk case can be shrunk again, to itself', async () => {
    const { file, result } = await shrunkCase();
    const { stdout } = await whitewater('shrink', file, '--json', '--out', join(folder(), 'again.json'));
    const { after } = shrunk(stdout);
    expect(after?.faults).toBeLessThanOrEqual(result.after?.faults ?? 0);
    expect(after?.operations).toBe(result.after?.operations);
  });

  test('ends with the smallest so far when the attempts are spent, and says how to go on', async () => {
    const out = join(folder(), 'part.json');
    const { stdout } = await whitewater('shrink', doubleVote, '--out', out, '--attempts', '20');
    expect(stdout).toContain('more may be removable');
    expect(stdout).toContain('--attempts 200');
    expect((await whitewater('replay', out, '--json')).replay).toMatchObject({
      expectation: { shown: true, sameDigest: true },
    });
  });

  test('ends so wherever it is ended', async () => {
    const seed = String(failingSeed({ mutant: 'snap-chunk-stuck', profile: 'snapshots' }));
    for (const attempts of ['1', '3', '60']) {
      const out = join(folder(), `early-${attempts}.json`);
      await whitewater(
        'shrink',
        '--seed',
        seed,
        '--profile',
        'snapshots',
        '--break',
        'snap-chunk-stuck',
        '--out',
        out,
        '--attempts',
        attempts,
      );
      expect((await whitewater('replay', out, '--json')).replay).toMatchObject({
        expectation: { shown: true, sameDigest: true },
      });
    }
  });
});
