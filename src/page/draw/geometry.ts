/**
 * The positions in the diagram. Time runs from left to right. From top to bottom, there are the time axis,
 * the symbols, the clients, and one lane for each node.
 */
import type { Micros, NodeId } from '../../protocol.ts';
import type { TimeWindow } from '../state/window.ts';

/** The width of the column with the names of the lanes, in CSS pixels. */
export const GUTTER = 74;
const AXIS_HEIGHT = 20;
const FLAGS_HEIGHT = 18;
export const BAND = 15;
const LEAST_LANE = 24;
const GAP = 8;

export interface Geometry {
  readonly width: number;
  readonly height: number;
  readonly window: TimeWindow;
  readonly nodes: readonly NodeId[];
  readonly clients: readonly number[];
  readonly clientRow: number;
  readonly clientsTop: number;
  readonly lanesTop: number;
  readonly laneHeight: number;
  readonly flagsTop: number;
}

/** Returns the minimum height at which the lanes can be distinguished. */
export function leastHeight(nodes: number, clients: number): number {
  return headHeight(clients) + nodes * LEAST_LANE;
}

export function layOut(
  width: number,
  height: number,
  window: TimeWindow,
  nodes: readonly NodeId[],
  clients: readonly number[],
): Geometry {
  const top = headHeight(clients.length);
  return {
    width,
    height,
    window,
    nodes,
    clients,
    flagsTop: AXIS_HEIGHT,
    clientRow: clientRow(clients.length),
    clientsTop: AXIS_HEIGHT + FLAGS_HEIGHT,
    lanesTop: top,
    laneHeight: Math.max(LEAST_LANE, (height - top) / Math.max(1, nodes.length)),
  };
}

function clientRow(clients: number): number {
  return clients <= 3 ? 12 : clients <= 6 ? 8 : 5;
}

function headHeight(clients: number): number {
  return AXIS_HEIGHT + FLAGS_HEIGHT + clients * clientRow(clients) + (clients === 0 ? 0 : GAP);
}

export function xOf({ window: { fromUs, toUs }, width }: Geometry, timeUs: Micros): number {
  return GUTTER + ((timeUs - fromUs) / (toUs - fromUs)) * (width - GUTTER);
}

export function timeAt({ window: { fromUs, toUs }, width }: Geometry, x: number): Micros {
  return fromUs + ((x - GUTTER) / (width - GUTTER)) * (toUs - fromUs);
}

/** Returns the vertical centre of a node's band, or null if the node is hidden. */
export function yOf({ nodes, lanesTop, laneHeight }: Geometry, node: NodeId): number | null {
  const row = nodes.indexOf(node);
  return row < 0 ? null : lanesTop + (row + 0.5) * laneHeight;
}

export function nodeAt({ nodes, lanesTop, laneHeight }: Geometry, y: number): NodeId | null {
  return nodes[Math.floor((y - lanesTop) / laneHeight)] ?? null;
}

export function yOfClient({ clients, clientsTop, clientRow: row }: Geometry, client: number): number {
  return clientsTop + clients.indexOf(client) * row;
}
