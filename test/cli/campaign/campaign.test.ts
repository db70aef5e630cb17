// `whitewater campaign`: what it prints and saves. campaign.long.test.ts has the tests with many seeds, on several
// workers, and with Ctrl-C.

import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { caseNames, firstFound, folder, printed, whitewater } from '../program.ts';

describe('campaign', () => {
  test('passes on the correct Raft, with one JSON document and nothing else', async () => {
    const { code, stderr, campaign } = await whitewater('campaign', '--seeds', '24', '--json');
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
    expect(campaign).toMatchObject({
      system: 'raft',
      profile: 'default',
      mutant: null,
      firstSeed: 0,
      seeds: 24,
      passed: 24,
      failed: 0,
      unknown: 0,
      violations: [],
      interrupted: false,
    });
    expect(campaign.digest).toMatch(/^[0-9a-f]{32}$/);
    expect(Object.keys(campaign.sometimes).length).toBeGreaterThanOrEqual(12);
  });

  test('--stop-on-first ends at the lowest failing seed, and saves a case that replays its run', async () => {
    const out = folder();
    const args = ['campaign', '--break', 'commit-prior-term', '--json', '--shrink-attempts', '0', '--out', out];
    const first = await whitewater(...args, '--seeds', '1000', '--stop-on-first');
    expect(first.code).toBe(1);
    const found = firstFound(first);
    const { seeds, passed } = first.campaign;
    expect({ seeds, passed }).toEqual({ seeds: found.seed + 1, passed: found.seed });
    expect(caseNames(out)).toEqual([`raft-commit-prior-term-default-seed-${found.seed}.json`]);
    const all = await whitewater(...args, '--seeds', String(found.seed + 1), '--jobs', '1');
    expect(all.campaign.digest).toBe(first.campaign.digest);
    const replayed = await printed(found.replay, '--json', '--verify');
    expect(replayed.code).toBe(1);
    expect(replayed.replay).toMatchObject({
      verdict: 'violated',
      deterministic: true,
      firstDifference: null,
      violation: { signature: found.signature },
      expectation: { shown: true, sameDigest: true },
    });
  });
});

test('without findings no case is saved', async () => {
  const out = join(folder(), 'cases');
  await whitewater('campaign', '--seeds', '3', '--json', '--out', out);
  expect(caseNames(out)).toEqual([]);
});
