// A fold that takes the state of the seeds after its own is the fold of them all: what resuming and merging stand on.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { CampaignFold, type SeedResult } from '../../../src/campaign/results/fold.ts';
import { type FoldState, parseFoldState } from '../../../src/campaign/results/fold-schema.ts';
import type { CheckerClass, Violation } from '../../../src/facts/checker.ts';

const KNOWN = new Set(['c/known[]']);

const violation = fc
  .record({
    signature: fc.constantFrom('a/x[]', 'b/y[]', 'c/known[]'),
    class: fc.constantFrom<CheckerClass>('rule', 'outcome', 'client'),
    isSeen: fc.boolean(),
    event: fc.nat(9),
  })
  .map(({ signature, class: checkerClass, isSeen, event }): Violation => ({
    checker: signature.slice(0, 1),
    class: checkerClass,
    clause: 'c',
    signature,
    message: 'm',
    source: 's',
    node: null,
    event,
    timeUs: 9,
    ...(isSeen ? { evidence: ['a read'] } : {}),
  }));

const result = fc.oneof(
  {
    weight: 9,
    arbitrary: fc.record({
      violations: fc.array(violation, { maxLength: 2 }),
      events: fc.nat(2000),
      goals: fc.record({ one: fc.nat(2), other: fc.nat(1) }),
      states: fc.uniqueArray(fc.nat(6), { maxLength: 4 }),
      crashes: fc.nat(3),
      isUnknown: fc.boolean(),
    }),
  },
  { weight: 1, arbitrary: fc.constant(null) },
);

const results = fc.array(result, { maxLength: 30 }).map((drawn) =>
  drawn.map((each, seed): SeedResult => {
    if (each === null) return { type: 'broken', seed, reason: 'a worker died' };
    const { violations, events, goals, states, crashes, isUnknown } = each;
    const verdict = violations.length > 0 ? 'violated' : isUnknown ? 'unknown' : 'passed';
    return {
      type: 'ran',
      seed,
      states,
      measured: { struck: crashes === 0 ? [] : [['crash', crashes]], answered: events >> 1 },
      outcome: {
        verdict,
        violations,
        unknown: verdict === 'unknown' ? 'a bound' : null,
        digest: `${events}`,
        events,
        virtualUs: 7 * events,
        goals,
      },
    };
  }),
);

function folded(from: number, some: readonly SeedResult[]): CampaignFold {
  const fold = new CampaignFold(from, KNOWN);
  for (const each of some) fold.add(each);
  return fold;
}

/** As it comes back from a file. */
function kept(fold: CampaignFold): FoldState {
  const parsed = parseFoldState(JSON.parse(JSON.stringify(fold.state())));
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  return parsed.value;
}

test('seeds that were folded in parts come to the same as seeds that were folded at once', () => {
  fc.assert(
    fc.property(results, fc.nat(30), fc.nat(30), (all, one, other) => {
      const [first, second] = [one, other].map((cut) => Math.min(cut, all.length)).sort((a, b) => a - b) as [
        number,
        number,
      ];
      const joined = new CampaignFold(0, KNOWN);
      for (const [from, to] of [
        [0, first],
        [first, second],
        [second, all.length],
      ] as const) {
        joined.append(kept(folded(from, all.slice(from, to))));
      }
      expect(joined.state()).toEqual(folded(0, all).state());
      expect(joined.signatures()).toEqual(folded(0, all).signatures());
    }),
    { numRuns: 500 },
  );
});

test('situations that only three runs of each part have told of are told as if all had', () => {
  fc.assert(
    fc.property(results, fc.nat(30), (all, cut) => {
      const whole = folded(0, all).coverage;
      const joined = new CampaignFold(0).coverage;
      for (const part of [all.slice(0, cut), all.slice(cut)]) {
        const fold = new CampaignFold(part[0]?.seed ?? 0);
        for (const each of part) {
          fold.add(each);
          if (each.type === 'ran') joined.add(fold.coverage.rareStates(each.states ?? []));
        }
      }
      expect(joined.figures(true)).toEqual(whole.figures(true));
      expect(joined.curve()).toEqual(whole.curve());
    }),
    { numRuns: 500 },
  );
});

test('seeds that do not follow are refused', () => {
  expect(() => {
    new CampaignFold(5).append(new CampaignFold(4).state());
  }).toThrow(/in order/);
});
