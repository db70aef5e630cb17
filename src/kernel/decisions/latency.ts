/**
 * Draws times from the distribution that `Latency` describes.
 */
import { mix32, scale, threshold } from '../../base/random.ts';
import type { Micros } from '../../protocol.ts';
import type { Latency } from '../plan-parts.ts';
import type { Decision } from './decision.ts';

export type LatencyDecision = Decision<Latency, Micros>;

/** How decisions on a single latency are made. */
export const drawnLatency: Pick<LatencyDecision, 'draw' | 'idle'> = {
  draw({ stream }, latency) {
    return delayFrom(stream.word(), latency);
  },
  idle: ({ medianUs }) => medianUs,
};

/** Derives a time around the median from a random word, and how often it is doubled. */
export function delayFrom(word: number, { minUs, medianUs, maxUs, tailPpm }: Latency): Micros {
  let value = scale(word, minUs, 2 * medianUs - minUs);
  if (tailPpm === 0) return value < maxUs ? value : maxUs;
  const tail = mix32(word ^ 0x297a2d39) >>> 0;
  let level = threshold(tailPpm);
  while (tail < level && value < maxUs) {
    value *= 2;
    level = Math.floor(level / 2);
  }
  return value < maxUs ? value : maxUs;
}
