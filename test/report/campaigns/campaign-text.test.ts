import { expect, test } from 'vitest';
import { headLines } from '../../../src/report/campaigns/campaign-text.ts';
import { PLAIN } from '../../../src/report/terminal/paint.ts';
import { record } from '../../support/campaign-record.ts';

test.each([
  [0.02, '2,000 seeds/s'],
  [100, '0.40 seeds/s'],
])('40 seeds in %d seconds are %s', (wallSeconds, rate) => {
  expect(headLines({ ...record().summary, wallSeconds }, 100, PLAIN).join('\n')).toContain(rate);
});
