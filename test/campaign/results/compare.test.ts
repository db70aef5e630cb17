// What is new, what is gone, what has become rarer; and how far that may be chance.

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { chanceOfFewer, compareCampaigns, type Frequency } from '../../../src/campaign/results/compare.ts';
import type { CampaignSummary } from '../../../src/campaign/results/summary.ts';
import { record } from '../../support/campaign-record.ts';

function campaign(
  seeds: number,
  counts: { readonly [signature: string]: number },
  change: Partial<CampaignSummary> = {},
): CampaignSummary {
  const signatures = Object.entries(counts).map(([signature, count], i) => ({
    signature,
    checker: 'c',
    class: 'outcome' as const,
    count,
    firstSeed: i,
    known: null,
    shrunk: null,
  }));
  return { ...record().summary, seeds, signatures, violations: [], ...change };
}

describe('two campaigns', () => {
  test('are told apart by what is new, what is gone and what is rarer beyond chance', () => {
    const result = compareCampaigns(
      campaign(1000, { gone: 40, rarer: 100, same: 50, moreFrequent: 3 }),
      campaign(2000, { fresh: 1, rarer: 60, same: 95, moreFrequent: 300 }),
    );
    for (const [kind, signature] of [
      ['new', 'fresh'],
      ['gone', 'gone'],
      ['rarer', 'rarer'],
      ['moreFrequent', 'moreFrequent'],
      ['same', 'same'],
    ] as const) {
      expect(result[kind].map((each) => each.signature)).toEqual([signature]);
    }
  });

  test('find nothing new in what is known from elsewhere', () => {
    const after = campaign(10, { fresh: 3 });
    const known = { ...after, signatures: after.signatures.map((group) => ({ ...group, known: 'regression/a.json' })) };
    expect(compareCampaigns(campaign(10, {}), after).new).toHaveLength(1);
    expect(compareCampaigns(campaign(10, {}), known).new).toHaveLength(0);
  });

  test('that are too small say that what is gone may be chance', () => {
    const {
      gone: [clear, doubtful],
    } = compareCampaigns(campaign(1000, { rare: 1, frequent: 500 }), campaign(100, {}));
    expect([clear?.signature, doubtful?.signature]).toEqual(['frequent', 'rare']);
    expect(clear?.chance).toBeLessThan(1e-20);
    expect(doubtful?.chance).toBeCloseTo(1000 / 1100, 10);
  });

  test('that passed are told apart by the goals that they reached', () => {
    const [before, after] = [
      { lost: 4, kept: 1, gained: 0 },
      { lost: 0, kept: 9, gained: 1 },
    ].map((sometimes) => campaign(9, {}, { sometimes, failed: 0 }));
    if (before === undefined || after === undefined) throw new Error('there are two');
    expect(compareCampaigns(before, after)).toMatchObject({ goalsLost: ['lost'], goalsGained: ['gained'] });
    expect(compareCampaigns(before, { ...after, failed: 1 })).toMatchObject({ goalsLost: [], goalsGained: [] });
  });
});

describe('the chance of fewer', () => {
  /** All ways to choose the seeds that show it, one by one. */
  function counted(before: Frequency, after: Frequency): number {
    const all = before.seeds + after.seeds;
    let [fewer, total] = [0, 0];
    for (let chosen = 0; chosen < 2 ** all; chosen++) {
      const bits = chosen.toString(2).padStart(all, '0').split('').map(Number);
      if (bits.reduce((sum, bit) => sum + bit, 0) !== before.count + after.count) continue;
      total++;
      if (bits.slice(before.seeds).reduce((sum, bit) => sum + bit, 0) <= after.count) fewer++;
    }
    return fewer / total;
  }

  const frequency = fc
    .tuple(fc.integer({ min: 1, max: 6 }), fc.nat(6))
    .map(([seeds, count]) => ({ seeds, count: Math.min(seeds, count) }));

  test('is that of counting every way in which it may have come', () => {
    fc.assert(
      fc.property(frequency, frequency, (before, after) => {
        expect(chanceOfFewer(before, after)).toBeCloseTo(counted(before, after), 10);
      }),
    );
  });

  test('is a number between 0 and 1 for large campaigns too', () => {
    for (const [was, is] of [
      [1_000_000, 999_000],
      [500_000, 400_000],
      [3, 0],
      [0, 0],
    ] as const) {
      const chance = chanceOfFewer({ count: was, seeds: 1_000_000 }, { count: is, seeds: 1_000_000 });
      expect(chance >= 0 && chance <= 1).toBe(true);
    }
  });
});
