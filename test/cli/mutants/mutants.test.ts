// `whitewater mutants`: its results, exit codes and refusals. mutants.long.test.ts runs all mutants, and resumes an
// interrupted search.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { folder, whitewater } from '../program.ts';

describe('mutants', () => {
  test('counts the seeds and the events until each mutant is found, and runs the controls', async () => {
    const out = folder();
    const result = await whitewater(
      'mutants',
      'no-uptodate',
      'commit-no-min',
      'follower-log-is-longer',
      '--trials',
      '2',
      '--seeds',
      '60',
      '--controls',
      '20',
      '--jobs',
      '1',
      '--json',
      '--out',
      out,
    );
    expect(result.code).toBe(0);
    const { mutants, controls, checkers } = result.mutants;
    expect(mutants.map(({ id }) => id).sort()).toEqual(['commit-no-min', 'no-uptodate']);
    for (const mutant of mutants) {
      expect(mutant).toMatchObject({ killed: true, by: mutant.outcome.by, unreachable: null, profile: 'default' });
      expect(mutant.outcome.seedsToKill).toMatchObject({ trials: 2, kills: 2, confidence: 0.5 });
      expect(mutant.outcome.seedsToKill.median).toBeGreaterThan(0);
      expect(mutant.tookEffect).toBeGreaterThan(0);
      expect(mutant.outcome.eventsToKill.median).toBeGreaterThan(mutant.outcome.seedsToKill.median ?? 0);
    }
    expect(controls).toMatchObject([
      { id: 'follower-log-is-longer', expect: 'silent', held: true, silent: true, seeds: 20, by: null },
    ]);
    const spoke = checkers
      .filter(({ firstOf }) => firstOf.some(({ id }) => id === 'no-uptodate'))
      .map(({ class: name }) => name);
    expect(spoke).toContain('outcome');
    expect(JSON.parse(readFileSync(join(out, 'mutants.json'), 'utf8'))).toEqual(result.mutants);
    const markdown = readFileSync(join(out, 'mutants.md'), 'utf8');
    expect(markdown).toContain('2 of 2 mutants found in every trial. 1 of 1 control behaves as expected.');
    expect(markdown).toMatch(/^\| `no-uptodate`: .* \| easy \| default \|/m);
  });

  test('a mutant that got away is a survivor: exit 1', async () => {
    const { code, stdout } = await whitewater(
      'mutants',
      'learner-wont-vote',
      '--trials',
      '2',
      '--seeds',
      '1',
      '--jobs',
      '1',
      '--out',
      folder(),
    );
    expect(code).toBe(1);
    expect(stdout).toMatch(/1 of 1 mutant survived: learner-wont-vote/);
    expect(stdout).toMatch(/learner-wont-vote was not found in every trial: its change (never )?took effect/);
  });

  test('a mutant whose needs the profile excludes is unreachable there, and not a survivor', async () => {
    const alone = await whitewater('mutants', 'lease-drift', '--profile', 'calm', '--out', folder(), '--json');
    expect(alone.code).toBe(5);
    expect(alone.mutants.mutants).toMatchObject([
      { id: 'lease-drift', killed: false, unreachable: 'it needs drift, which the profile calm does not include' },
    ]);
    expect(alone.mutants.seeds).toBe(0);
  });

  test('unknown ids, of mutants and of controls, are refused with the nearest names', async () => {
    const { code, stderr } = await whitewater('mutants', 'votes-for-stranger');
    expect(code).toBe(2);
    expect(stderr).toContain('votes-for-strangers');
  });

  test('a folder that can not be written is exit 4 before anything is run', async () => {
    const { code, stderr } = await whitewater('mutants', 'no-uptodate', '--out', '/proc/nothing');
    expect(code).toBe(4);
    expect(stderr).toContain('--out /proc/nothing');
  });
});
