/**
 * Draws symbols for elections, faults, crashes and restarts, and a vertical line for each violation.
 */
import type { Landmark } from '../../report/recording/run-view.ts';
import { firstNotBefore } from '../model/span-index.ts';
import type { Palette } from '../theme/palette.ts';
import { type Geometry, xOf } from './geometry.ts';
import { FONT_SMALL, type Scene, type Surface } from './scene.ts';
import { type Corner, fillPolygon, strokeCircle } from './shapes.ts';

/** The minimum distance between two symbols of the same type in pixels. Closer ones are left out. */
const APART = 5;
const DIAMOND: readonly Corner[] = [
  [0, -5],
  [5, 0],
  [0, 5],
  [-5, 0],
];
const BOLT: readonly Corner[] = [
  [1.5, -6],
  [-3.5, 1],
  [-0.5, 1],
  [-1.5, 6],
  [3.5, -1],
  [0.5, -1],
];

export function drawFlags(surface: Surface, { view, geometry, palette }: Scene): void {
  const { landmarks } = view;
  const { window } = geometry;
  const first = firstNotBefore(
    landmarks.map(({ timeUs }) => timeUs),
    window.fromUs,
  );
  const lastX = new Map<Landmark['type'], number>();
  for (const landmark of landmarks.slice(first)) {
    if (landmark.timeUs > window.toUs) break;
    const x = xOf(geometry, landmark.timeUs);
    if (landmark.type === 'violation' || x - (lastX.get(landmark.type) ?? -APART) < APART) continue;
    lastX.set(landmark.type, x);
    drawFlag(surface, landmark, x, geometry, palette);
  }
  drawViolations(surface, landmarks, geometry, palette);
}

function drawFlag(surface: Surface, { type }: Landmark, x: number, { flagsTop }: Geometry, palette: Palette): void {
  const y = flagsTop + 9;
  switch (type) {
    case 'election': {
      fillPolygon(surface, x, y, DIAMOND, palette.roles.leader.fill);
      return;
    }
    case 'fault': {
      fillPolygon(surface, x, y, BOLT, palette.doubtful);
      return;
    }
    case 'crash': {
      fillPolygon(surface, x, y, BOLT, palette.bad);
      return;
    }
    case 'restart': {
      strokeCircle(surface, x, y, 3.2, palette.good, 1.6);
      return;
    }
    case 'commit':
    case 'violation':
      return;
  }
}

/** Draws a line for each violation, from the last to the first. Leaves out labels that would overlap. */
function drawViolations(surface: Surface, landmarks: readonly Landmark[], geometry: Geometry, palette: Palette): void {
  const { width, height, flagsTop } = geometry;
  surface.font = FONT_SMALL;
  surface.textAlign = 'left';
  surface.textBaseline = 'middle';
  const words = 'violation';
  const room = surface.measureText(words).width + 10;
  let free = Infinity;
  for (const { timeUs } of landmarks.filter(({ type }) => type === 'violation').reverse()) {
    const x = xOf(geometry, timeUs);
    surface.fillStyle = palette.bad;
    surface.fillRect(Math.round(x) - 1, flagsTop, 2, height - flagsTop);
    const left = x + room > Math.min(width, free) ? x - room : x;
    if (left + room > free) continue;
    free = left;
    surface.fillRect(left, flagsTop + 2, room, 14);
    surface.fillStyle = palette.onBad;
    surface.fillText(words, left + 5, flagsTop + 9.5);
  }
}
