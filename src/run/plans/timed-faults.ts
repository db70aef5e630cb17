/**
 * Draws the faults of a random plan that happen at a time. Each type of fault says how it is drawn. Attacks,
 * which aim at moments of a protocol, are drawn by the system.
 */
import type { Stream } from '../../base/random.ts';
import { faultTypes, type FaultTypes } from '../../kernel/faults/fault-types.ts';
import { type FaultDrawSettings, randomParts } from '../../kernel/faults/random-parts.ts';
import type { TimedFault } from '../../kernel/plan.ts';
import type { Micros } from '../../protocol.ts';
import type { Profile } from '../../system-interface/system.ts';

/**
 * Most bugs show sooner if all faults of a run happen in half the time, but some need time. So two thirds of the
 * runs are short.
 */
const SHORT_RUNS_PPM = 667_000;

/** Draws the length of the chaos phase, unless it is given, and the faults that happen at some time in it. */
export function drawChaos(
  streamOf: (what: string) => Stream,
  scene: Omit<FaultDrawSettings, 'chaosUs'>,
  { chaos: [least, most], alwaysLong = false }: Profile,
  givenUs: Micros | undefined,
): { readonly chaosUs: Micros; readonly timed: readonly TimedFault[] } {
  const stream = streamOf('chaos');
  const drawnUs = stream.between(least, most) * scene.reactionUs;
  const isShort = stream.chance(SHORT_RUNS_PPM) && !alwaysLong && givenUs === undefined;
  const chaosUs = Math.max(1, givenUs ?? drawnUs);
  const timed = drawTimedFaults(streamOf, { chaosUs, ...scene });
  if (!isShort) return { chaosUs, timed };
  return {
    chaosUs: Math.ceil(chaosUs / 2),
    timed: timed.map(({ at, ...action }) => ({ at: Math.floor(at / 2), ...action })),
  };
}

/** Each kind has its own stream, so that turning one off does not change the others. */
export function drawTimedFaults(
  streamOf: (kind: string) => Stream,
  settings: FaultDrawSettings,
  types: FaultTypes = faultTypes,
): readonly TimedFault[] {
  const { kinds, chaosUs, reactionUs, nodes } = settings;
  const faults: TimedFault[] = [];
  const countFrom = (stream: Stream, spacings: readonly number[]): number =>
    1 + stream.below(Math.max(1, Math.floor(Math.floor(chaosUs / reactionUs) / stream.pick(spacings))));
  for (const { draw } of Object.values(types)) {
    if (draw === undefined || !kinds.has(draw[0])) continue;
    const [kind, drawFault] = draw;
    const random = randomParts(streamOf(kind), settings);
    const count = countFrom(random.stream, [2, 4, 8]);
    for (let i = 0; i < count; i++) faults.push({ at: random.stream.below(chaosUs), ...drawFault(random) });
  }
  for (const { drawSeries } of Object.values(types)) {
    if (drawSeries === undefined || !kinds.has(drawSeries[0])) continue;
    const [kind, drawFaults, most] = drawSeries;
    const random = randomParts(streamOf(kind), settings);
    const count = Math.min(countFrom(random.stream, [8, 16, 32]), most?.(nodes) ?? Infinity);
    for (let i = 0; i < count; i++) {
      const series = drawFaults(random, random.stream.below(chaosUs));
      // Faults after the chaos have no effect.
      faults.push(...series.filter(({ at }) => at < chaosUs));
    }
  }
  return faults;
}
