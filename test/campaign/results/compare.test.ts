// What is new, what is gone, what has become rarer; and how far that may be chance.

import { describe, expect, test } from 'vitest';
import { compareCampaigns } from '../../../src/campaign/results/compare.ts';
import type { CampaignSummary } from '../../../src/campaign/results/summary-type.ts';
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
