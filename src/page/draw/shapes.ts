/** Basic shapes that the symbols of the diagram consist of. */
import type { Surface } from './scene.ts';

/** A corner, relative to the position of the shape. */
export type Corner = readonly [dx: number, dy: number];

export interface Line {
  readonly x1: number;
  readonly y1: number;
  readonly x2: number;
  readonly y2: number;
}

export function fillPolygon(surface: Surface, x: number, y: number, corners: readonly Corner[], colour: string): void {
  surface.fillStyle = colour;
  surface.beginPath();
  for (const [dx, dy] of corners) surface.lineTo(x + dx, y + dy);
  surface.fill();
}

export function strokeCircle(
  surface: Surface,
  x: number,
  y: number,
  radius: number,
  colour: string,
  width: number,
): void {
  surface.strokeStyle = colour;
  surface.lineWidth = width;
  surface.beginPath();
  surface.arc(x, y, radius, 0, 2 * Math.PI);
  surface.stroke();
}

export function strokeLines(surface: Surface, lines: readonly Line[], colour: string, width: number): void {
  if (lines.length === 0) return;
  surface.strokeStyle = colour;
  surface.lineWidth = width;
  surface.beginPath();
  for (const { x1, y1, x2, y2 } of lines) {
    surface.moveTo(x1, y1);
    surface.lineTo(x2, y2);
  }
  surface.stroke();
}

/** Returns the lines of a cross around a position. `halfWidth` and `halfHeight` are the distances to its ends. */
export function crossAt(x: number, y: number, halfWidth: number, halfHeight: number): readonly Line[] {
  const [x1, x2, top, bottom] = [x - halfWidth, x + halfWidth, y - halfHeight, y + halfHeight];
  return [
    { x1, y1: top, x2, y2: bottom },
    { x1, y1: bottom, x2, y2: top },
  ];
}

/** Restricts drawing to a rectangle, until `surface.restore` is called. */
export function clipTo(surface: Surface, x: number, y: number, width: number, height: number): void {
  surface.save();
  surface.beginPath();
  surface.rect(x, y, width, height);
  surface.clip();
}
