/** Finds the object under the pointer. */
import { at } from '../../base/assert.ts';
import type { CutSpan, Landmark, NodeSpan, OperationSpan, Travel } from '../../report/recording/run-view.ts';
import { firstAfter, firstNotBefore } from '../model/span-index.ts';
import { BAND, nodeAt, timeAt, xOf, yOf, yOfClient } from './geometry.ts';
import { lineOf } from './messages.ts';
import type { LeftOut, Scene } from './scene.ts';
import type { Line } from './shapes.ts';

export type Hit =
  | { readonly type: 'travel'; readonly travel: Travel; readonly event: number }
  | { readonly type: 'event'; readonly event: number }
  | { readonly type: 'operation'; readonly operation: OperationSpan; readonly event: number }
  | { readonly type: 'landmark'; readonly landmark: Landmark; readonly event: number }
  | { readonly type: 'span'; readonly span: NodeSpan; readonly cuts: readonly CutSpan[] };

/** The maximum distance from the pointer in pixels. */
const NEAR = 5;

/** Returns the most specific object at this position, or null if there is none. */
export function hitAt(scene: Scene, leftOut: LeftOut, x: number, y: number): Hit | null {
  const { geometry } = scene;
  if (y < geometry.clientsTop) return landmarkAt(scene, x);
  if (y < geometry.lanesTop - 4) return operationAt(scene, x, y);
  return eventNear(scene, x, y) ?? travelAt(scene, leftOut, x, y) ?? spanAt(scene, x, y);
}

function landmarkAt({ view, geometry }: Scene, x: number): Hit | null {
  // Reversed, because a later symbol covers an earlier one.
  const landmarks = view.landmarks.filter(({ type }) => type !== 'commit').reverse();
  const landmark = nearest(landmarks, NEAR + 1, ({ timeUs }) => Math.abs(xOf(geometry, timeUs) - x));
  return landmark === null ? null : { type: 'landmark', landmark, event: landmark.event };
}

function operationAt({ index, geometry }: Scene, x: number, y: number): Hit | null {
  const near = index.operations.between(timeAt(geometry, x - 2), timeAt(geometry, x + 2));
  const operation = near.findLast(({ client }) => {
    const top = yOfClient(geometry, client);
    return y >= top - 1 && y <= top + geometry.clientRow;
  });
  return operation === undefined ? null : { type: 'operation', operation, event: operation.invokedAt };
}

/** Returns the nearest event if the pointer is on the band of a node. */
function eventNear({ view, geometry }: Scene, x: number, y: number): Hit | null {
  const node = nodeAt(geometry, y);
  if (node === null || Math.abs(y - (yOf(geometry, node) ?? 0)) > BAND / 2 + 2) return null;
  const first = firstNotBefore(view.events.timeUs, timeAt(geometry, x - NEAR));
  const stop = firstAfter(view.events.timeUs, timeAt(geometry, x + NEAR));
  const events = Array.from({ length: Math.max(0, stop - first) }, (_, i) => first + i).filter(
    (event) => event > 0 && at(view.events.node, event) === node,
  );
  const distanceOf = (event: number): number => Math.abs(xOf(geometry, at(view.events.timeUs, event)) - x);
  const event = nearest(events, Infinity, distanceOf);
  return event === null ? null : { type: 'event', event };
}

function travelAt({ index, geometry, filter }: Scene, leftOut: LeftOut, x: number, y: number): Hit | null {
  const drawn = [...index.travels].filter(([family]) => !filter.kinds.has(family) && !leftOut.has(family));
  const [fromUs, toUs] = [timeAt(geometry, x - NEAR), timeAt(geometry, x + NEAR)];
  const travels = drawn.flatMap(([, each]) => each.between(fromUs, toUs));
  const travel = nearest(travels, NEAR, (each) => {
    const line = lineOf(geometry, each);
    return line === null ? Infinity : distanceTo(line, x, y);
  });
  return travel === null ? null : { type: 'travel', travel, event: travel.arrivedAt ?? travel.sentAt };
}

/** Returns the first of the nearest items, or null if all of them are at least `limit` away. */
function nearest<T>(items: readonly T[], limit: number, distanceOf: (item: T) => number): T | null {
  let best: T | null = null;
  let least = limit;
  for (const item of items) {
    const distance = distanceOf(item);
    if (distance < least) [best, least] = [item, distance];
  }
  return best;
}

function spanAt({ index, geometry }: Scene, x: number, y: number): Hit | null {
  const node = nodeAt(geometry, y);
  if (node === null) return null;
  const timeUs = timeAt(geometry, x);
  const span = index.nodeSpans.get(node)?.lastAt(timeUs) ?? null;
  return span === null
    ? null
    : { type: 'span', span, cuts: index.cuts.at(timeUs).filter(({ nodes }) => nodes.includes(node)) };
}

function distanceTo({ x1, y1, x2, y2 }: Line, x: number, y: number): number {
  const [dx, dy] = [x2 - x1, y2 - y1];
  const share = Math.min(1, Math.max(0, ((x - x1) * dx + (y - y1) * dy) / (dx * dx + dy * dy || 1)));
  return Math.hypot(x - x1 - share * dx, y - y1 - share * dy);
}
