// `bisect`: the plot and its file, with few runs.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { MUTANT, SEED } from '../../support/saved-case.ts';
import { folder, whitewater } from '../program.ts';

const SHORT = [
  'bisect',
  '--break',
  MUTANT,
  '--seed',
  String(SEED),
  '--points',
  '2',
  '--runs',
  '2',
  '--jobs',
  '1',
] as const;

describe('bisect', () => {
  test('of a run without a violation is nothing, and that is no failure', async () => {
    const { code, stdout } = await whitewater('bisect', '--seed', '1');
    expect({ code, stdout }).toEqual({ code: 0, stdout: 'NOTHING TO BISECT  raft: the run has no violation.\n' });
    expect((await whitewater('bisect', '--seed', '1', '--json')).bisect).toMatchObject({
      violation: null,
      points: [],
      jump: null,
    });
  });

  test('--svg writes the plot as a picture, over nothing that is there unless --force says so', async () => {
    const svg = join(folder(), 'new', 'plot.svg');
    const two = [...SHORT, '--svg', svg];
    expect((await whitewater(...two)).stdout).toContain('The plot is in ');
    const picture = readFileSync(svg, 'utf8');
    expect(picture).toMatch(/^<svg xmlns="http:\/\/www\.w3\.org\/2000\/svg" [^]*<\/svg>\n$/);
    writeFileSync(svg, 'mine');
    const refused = await whitewater(...two);
    expect(refused).toMatchObject({ code: 2, stdout: '' });
    expect(refused.stderr).toMatch(/plot\.svg: already exists; give another file, or --force/);
    expect(readFileSync(svg, 'utf8')).toBe('mine');
    expect((await whitewater(...two, '--force')).code).toBe(0);
    expect(readFileSync(svg, 'utf8')).toBe(picture);
  });

  test('--quiet leaves the advice away', async () => {
    const { stdout } = await whitewater(...SHORT, '--quiet');
    expect(stdout).toContain('95 % interval');
    expect(stdout).not.toContain('The nodes after event');
  });
});
