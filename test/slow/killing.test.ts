// Fifty campaigns, killed at random moments and resumed, some of them several times: each comes to the result of one
// that was not.

import { expect, test } from 'vitest';
import { folder, timeless, whitewater } from '../cli/program.ts';
import { resumedToTheEnd } from '../support/killing.ts';

const ROUNDS = 50;
const ARGS = ['campaign', '--seeds', '500', '--nodes', '3'];

test('a campaign that is killed at any moment, and goes on, comes to the same result', async () => {
  const { campaign } = await whitewater(...ARGS, '--json', '--out', folder());
  const longestMs = 1000 * campaign.wallSeconds;
  for (let round = 0; round < ROUNDS; round++) {
    const out = folder();
    const moments = Array.from({ length: 1 + (round % 3) }, () => 300 + Math.floor(Math.random() * longestMs));
    const resumed = await resumedToTheEnd([...ARGS, '--out', out], out, moments);
    expect(timeless(resumed.campaign), `killed after ${moments.join(', ')} ms`).toEqual(timeless(campaign));
  }
});
