import { expect, test } from 'vitest';
import { hasRisen } from '../../../src/debug/bisect/tally.ts';

test('what has risen for certain has intervals that lie apart', () => {
  const tally = (shown: number): { event: number; shown: number; runs: number } => ({ event: 1, shown, runs: 100 });
  expect(hasRisen(tally(10), tally(60))).toBe(true);
  expect(hasRisen(tally(50), tally(60))).toBe(false);
  expect(hasRisen(tally(60), tally(10))).toBe(false);
});
