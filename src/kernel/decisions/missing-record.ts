/**
 * Which of the unsynced records that survive a crash is lost all the same, although later ones are not. 0: none.
 */
import type { Ppm } from '../plan-parts.ts';
import { nth } from '../words.ts';
import type { Decision } from './decision.ts';
import { wholeNumber } from './ranges.ts';

export interface Gap {
  readonly survivors: number;
  readonly gapPpm: Ppm;
}

export const missingRecord: Decision<Gap, number> = {
  draw(streams, { survivors, gapPpm }) {
    const stream = streams.apart('gap');
    const isMissing = stream.chance(gapPpm);
    const position = 1 + stream.below(Math.max(1, survivors - 1));
    return isMissing && survivors > 1 ? position : 0;
  },
  idle: () => 0,
  subject: 'disk',
  name: (n) => `crash/${n}/missing`,
  range: wholeNumber,
  isNoExample: true,
  describe: (value, parts) =>
    value === 0
      ? `the ${parts.nth} crash of node ${parts.node} leaves no gap in its journal`
      : `the ${parts.nth} crash of node ${parts.node} loses the ${nth(Number(value))} unsynced record, ` +
        'but keeps the next one',
};
