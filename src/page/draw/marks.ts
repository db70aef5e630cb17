/**
 * Draws the events of each node on its lane: a triangle at the upper edge for a timer, a square at the lower
 * edge for a write that became durable, and symbols for requests, starts and crashes. If there are too many
 * events, it draws their density instead.
 */
import { at } from '../../base/assert.ts';
import type { EventKind } from '../../report/recording/run-view.ts';
import { firstAfter, firstNotBefore } from '../model/span-index.ts';
import { BAND, GUTTER, xOf, yOf } from './geometry.ts';
import type { Scene, Surface } from './scene.ts';
import { type Corner, crossAt, fillPolygon, strokeLines } from './shapes.ts';

const MOST_MARKS = 1100;
const DENSITY_HEIGHT = 7;
/** The width of a column of the density, in pixels. */
const COLUMN = 2;
/** Triangles that point down and up. */
const TIMER: readonly Corner[] = [
  [-3, -4],
  [3, -4],
  [0, 1.5],
];
const START: readonly Corner[] = [
  [-4.5, 6],
  [4.5, 6],
  [0, -2.25],
];

export function drawMarks(surface: Surface, scene: Scene): void {
  const {
    view,
    geometry: { window },
  } = scene;
  const first = Math.max(1, firstNotBefore(view.events.timeUs, window.fromUs));
  const stop = firstAfter(view.events.timeUs, window.toUs);
  if (stop - first > MOST_MARKS) drawDensity(surface, scene, first, stop);
  for (let event = first; event < stop; event++) {
    const kind = at(view.events.kind, event);
    if (stop - first > MOST_MARKS && kind !== 'crash' && kind !== 'boot') continue;
    drawMark(surface, scene, event, kind);
  }
  surface.globalAlpha = 1;
}

function drawMark(surface: Surface, scene: Scene, event: number, kind: EventKind): void {
  const { view, geometry, palette, filter, index, slice } = scene;
  const y = yOf(geometry, at(view.events.node, event));
  if (y === null) return;
  const hidden = index.kindOf(event);
  if (hidden !== null && filter.kinds.has(hidden)) return;
  const x = xOf(geometry, at(view.events.timeUs, event));
  surface.globalAlpha = slice === null || slice.has(event) ? 1 : 0.12;
  switch (kind) {
    case 'timer': {
      fillPolygon(surface, x, y - BAND / 2, TIMER, palette.ink);
      return;
    }
    case 'disk': {
      square(surface, x, y + BAND / 2 - 1, palette.muted);
      return;
    }
    case 'request':
    case 'client': {
      dot(surface, x, y - BAND / 2 - 5, palette.accent, palette.panel);
      return;
    }
    case 'boot': {
      fillPolygon(surface, x, y + BAND / 2 + 7, START, palette.good);
      return;
    }
    case 'crash': {
      strokeLines(surface, crossAt(x, y, 5, 6), palette.bad, 2.2);
      return;
    }
    case 'message':
    case 'start':
    case 'fault':
    case 'phase':
      return;
  }
}

/** Draws the number of events in each lane and column, relative to the highest column of all lanes. */
function drawDensity(surface: Surface, scene: Scene, first: number, stop: number): void {
  const { view, geometry, palette } = scene;
  const columns = Math.ceil((geometry.width - GUTTER) / COLUMN);
  const counts = new Map(geometry.nodes.map((node) => [node, new Float64Array(columns + 1)] as const));
  let most = 1;
  for (let event = first; event < stop; event++) {
    const lane = counts.get(at(view.events.node, event));
    const column = Math.floor((xOf(geometry, at(view.events.timeUs, event)) - GUTTER) / COLUMN);
    if (lane === undefined || column < 0 || column > columns) continue;
    const count = at(lane, column) + 1;
    lane[column] = count;
    if (count > most) most = count;
  }
  surface.fillStyle = palette.muted;
  for (const [node, lane] of counts) {
    const base = (yOf(geometry, node) ?? 0) + BAND / 2 + 2 + DENSITY_HEIGHT;
    lane.forEach((count, column) => {
      if (count === 0) return;
      const height = Math.max(0.5, DENSITY_HEIGHT * Math.sqrt(count / most));
      surface.fillRect(GUTTER + column * COLUMN, base - height, COLUMN, height);
    });
  }
}

function square(surface: Surface, x: number, y: number, colour: string): void {
  surface.fillStyle = colour;
  surface.fillRect(x - 1.5, y, 3, 3);
}

function dot(surface: Surface, x: number, y: number, colour: string, ground: string): void {
  surface.beginPath();
  surface.arc(x, y, 2.4, 0, 2 * Math.PI);
  surface.fillStyle = ground;
  surface.fill();
  surface.lineWidth = 1.4;
  surface.strokeStyle = colour;
  surface.stroke();
}
