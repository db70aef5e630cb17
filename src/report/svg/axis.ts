/** Axes of charts: maps values to positions, and draws the lines and labels. */
import { scaleLinear, scaleLog } from 'd3-scale';
import { grouped } from '../terminal/table.ts';
import { AXIS, GRID } from './colours.ts';
import { element, textAt } from './element.ts';

export interface Axis {
  readonly label: string;
  readonly scale: 'linear' | 'log';
  /** Shown in brackets after the label. */
  readonly unit?: string;
  /** The values with a label. Default: round values. */
  readonly ticks?: readonly number[];
  /**
   * The first and the last value of the axis. By default, the axis covers all values, and a linear axis
   * includes 0.
   */
  readonly domain?: readonly [number, number];
  /** Formats the value of a label. Default: its digits. */
  readonly format?: (value: number) => string;
}

/** An axis with its position in a picture. */
export interface Placed {
  readonly axis: Axis;
  readonly ticks: readonly number[];
  readonly words: (value: number) => string;
  /** Returns the position of a value. Values outside the axis are placed at its end. */
  readonly place: (value: number) => number;
}

/** The area between the axes of a chart. */
export interface Box {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

/**
 * `from` and `to` are the positions of the ends in the picture. `values` contains all values of the chart.
 */
export function placeAxis(axis: Axis, values: readonly number[], from: number, to: number, ticks: number): Placed {
  const [low, high] = axis.domain ?? extent(axis.scale, values);
  const makes = axis.scale === 'log' ? scaleLog() : scaleLinear();
  const scale = makes.domain([low, high]).range([from, to]).clamp(true);
  // The axis ends at a round value, unless its domain or its labels are given.
  if (axis.domain === undefined && axis.ticks === undefined) scale.nice(ticks);
  const own = axis.scale === 'log' ? logTicks(scale.ticks(), ticks) : scale.ticks(ticks);
  return {
    axis,
    ticks: axis.ticks ?? own,
    words: axis.format ?? plain,
    place: (value) => scale(axis.scale === 'log' ? Math.max(value, low) : value),
  };
}

export function bottomAxis(placed: Placed, { left, right, bottom }: Box): readonly string[] {
  const { ticks, place, words, axis } = placed;
  return [
    ...ticks.map((value) =>
      element(
        'g',
        {},
        element('line', { x1: place(value), y1: bottom, x2: place(value), y2: bottom + 5, stroke: AXIS }),
        textAt(place(value), bottom + 20, words(value), { 'text-anchor': 'middle' }),
      ),
    ),
    element('line', { x1: left, y1: bottom, x2: right, y2: bottom, stroke: AXIS }),
    textAt((left + right) / 2, bottom + 44, labelOf(axis), { 'text-anchor': 'middle' }),
  ];
}

/** Draws a horizontal line across the chart at each label. */
export function leftAxis(placed: Placed, { left, right, top, bottom }: Box): readonly string[] {
  const { ticks, place, words, axis } = placed;
  const labelX = left - 58;
  const middle = (top + bottom) / 2;
  return [
    ...ticks.map((value) =>
      element(
        'g',
        {},
        element('line', { x1: left, y1: place(value), x2: right, y2: place(value), stroke: GRID }),
        textAt(left - 10, place(value) + 4, words(value), { 'text-anchor': 'end' }),
      ),
    ),
    textAt(labelX, middle, labelOf(axis), { 'text-anchor': 'middle', 'transform': `rotate(-90 ${labelX} ${middle})` }),
  ];
}

function labelOf({ label, unit }: Axis): string {
  return unit === undefined ? label : `${label} (${unit})`;
}

/**
 * Returns the first and the last value of an axis. A logarithmic axis has no zero, so it begins at the
 * smallest positive value.
 */
function extent(scale: Axis['scale'], values: readonly number[]): readonly [number, number] {
  let low = Infinity;
  let high = -Infinity;
  for (const value of values) {
    if (!Number.isFinite(value) || (scale === 'log' && value <= 0)) continue;
    low = Math.min(low, value);
    high = Math.max(high, value);
  }
  if (low > high) return scale === 'log' ? [1, 10] : [0, 1];
  if (scale === 'log') return low === high ? [low / 2, low * 2] : [low, high];
  return [Math.min(0, low), high > 0 ? high : low < 0 ? 0 : 1];
}

/** Returns powers of ten. If there is enough space, their multiples by 2 and 5 are included. */
function logTicks(all: readonly number[], most: number): readonly number[] {
  const leading = (digits: string): readonly number[] =>
    all.filter((value) => isRound(value) && digits.includes(value.toExponential()[0] ?? ''));
  return [leading('125'), leading('15')].find((some) => some.length <= most) ?? leading('1');
}

function isRound(value: number): boolean {
  return /^\de/.test(value.toExponential());
}

function plain(value: number): string {
  return Number.isInteger(value) ? grouped(value) : String(Number(value.toPrecision(6)));
}
