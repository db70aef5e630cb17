/**
 * Line charts, for distributions, coverage curves and probabilities over time. Lines differ in their colour
 * and their dashes, and have their name at the end.
 */
import { area, curveLinear, curveStepAfter, line } from 'd3-shape';
import { at } from '../../base/assert.ts';
import { type Axis, bottomAxis, type Box, leftAxis, placeAxis, type Placed } from './axis.ts';
import { MARK, PAPER, seriesColour, seriesDash } from './colours.ts';
import { element, rounded, shortened, textAt, tooltip, widthOf } from './element.ts';
import { type ChartWords, headHeight, isNarrow, picture, PICTURE_WIDTH, TEXT_LEFT } from './picture.ts';
import { spread } from './spread.ts';

type Point = readonly [x: number, y: number];

export interface Series {
  /** Shown at the end of the line. An empty name is not shown. */
  readonly name: string;
  /** Sorted by x. */
  readonly points: readonly Point[];
  /** Whether the value stays constant until the next point. */
  readonly step?: boolean;
  /** The uncertainty of the line as [x, low, high], sorted by x. */
  readonly band?: readonly (readonly [number, number, number])[];
  /** A description of each point. If it is present, the points are drawn as dots. */
  readonly pointWords?: readonly string[];
}

/** A line across the chart: vertical at an x value, or horizontal at a y value. */
export interface Mark {
  readonly axis: 'x' | 'y';
  readonly at: number;
  readonly label?: string;
}

export interface LineChart extends ChartWords {
  readonly x: Axis;
  readonly y: Axis;
  readonly series: readonly Series[];
  readonly marks?: readonly Mark[];
  /** The height of the area between the axes. Default: 280. */
  readonly plotHeight?: number;
}

const PLOT_HEIGHT = 280;
const LABEL_GAP = 18;
const SWATCH = 26;
const WIDEST_NAME = 240;

/** Returns the SVG of the whole picture. */
export function lineChart(chart: LineChart): string {
  const { marks = [], series, width = PICTURE_WIDTH } = chart;
  const isBelow = isNarrow(chart);
  const top = headHeight(chart) + 12;
  const bottom = top + (chart.plotHeight ?? PLOT_HEIGHT);
  const names = series.map(({ name }) => (name === '' ? 0 : widthOf(fitting(name)) + SWATCH + 24));
  const box: Box = isBelow
    ? { left: 72, right: width - 30, top, bottom }
    : { left: 80, right: width - Math.max(30, ...names), top, bottom };
  const xs = [...series.flatMap(({ points }) => points.map(([x]) => x)), ...marksOn('x', marks)];
  const ys = [
    ...series.flatMap(({ points }) => points.map(([, y]) => y)),
    ...series.flatMap(({ band = [] }) => band.flatMap(([, low, high]) => [low, high])),
    ...marksOn('y', marks),
  ];
  const x = placeAxis(chart.x, xs, box.left, box.right, isBelow ? 4 : 8);
  const y = placeAxis(chart.y, ys, box.bottom, box.top, 5);
  const legend = isBelow ? legendOf(series, bottom + 70, width) : { lines: namesOf(series, x, y, box), height: 0 };
  return picture(chart, { width, height: bottom + 62 + legend.height }, [
    ...leftAxis(y, box),
    ...bottomAxis(x, box),
    ...series.map((one, n) => bandOf(one, n, x, y)),
    ...marks.map((mark) => markOf(mark, x, y, box)),
    ...series.map((one, n) => lineOf(one, n, x, y)),
    ...series.map((one, n) => dotsOf(one, n, x, y)),
    ...legend.lines,
  ]);
}

/** Places the names below the chart, in two columns if they are short enough. */
function legendOf(
  series: readonly Series[],
  top: number,
  width: number,
): { readonly lines: readonly string[]; readonly height: number } {
  const named = series.map((one, n) => ({ ...one, n })).filter(({ name }) => name !== '');
  const widest = Math.max(0, ...named.map(({ name }) => SWATCH + 6 + widthOf(fitting(name))));
  const columnWidth = (width - 2 * TEXT_LEFT) / 2;
  const columns = widest + 8 <= columnWidth ? 2 : 1;
  const lines = named.map((one, i) =>
    swatch(one, one.n, TEXT_LEFT + columnWidth * (i % columns), top + LABEL_GAP * Math.floor(i / columns)),
  );
  return { lines, height: LABEL_GAP * Math.ceil(named.length / columns) + 8 };
}

/**
 * Draws a sample of a line with its name. `start` is the end of the line in the chart, from which a
 * connection is drawn.
 */
function swatch(series: Series, n: number, x: number, y: number, start = ''): string {
  return element(
    'g',
    {},
    element('path', {
      'd': `M${start}${rounded(x)},${rounded(y)}h${SWATCH}`,
      'fill': 'none',
      'stroke': seriesColour(n),
      'stroke-width': 2,
      'stroke-dasharray': dashOf(n),
    }),
    textAt(x + SWATCH + 6, y + 4, fitting(series.name)),
  );
}

function marksOn(axis: Mark['axis'], marks: readonly Mark[]): readonly number[] {
  return marks.filter((mark) => mark.axis === axis).map((mark) => mark.at);
}

function lineOf(series: Series, n: number, x: Placed, y: Placed): string {
  const path = line<Point>()
    .x(([px]) => px)
    .y(([, py]) => py)
    .curve(series.step === true ? curveStepAfter : curveLinear);
  const shown = series.points.filter((point) => isWithin(point, x.axis));
  const placed = thinned(shown.map(([px, py]) => [rounded(x.place(px)), rounded(y.place(py))]));
  return element(
    'path',
    {
      'd': path(placed) ?? '',
      'fill': 'none',
      'stroke': seriesColour(n),
      'stroke-width': 2,
      'stroke-linejoin': 'round',
      'stroke-dasharray': dashOf(n),
    },
    tooltip(series.name),
  );
}

/** If there are several lines, they have different dashes. */
function dashOf(n: number): string | undefined {
  return n === 0 ? undefined : seriesDash(n);
}

/** Whether a point is within the axis. Lines are cut at the end of the axis. */
function isWithin([px]: Point, { domain }: Axis): boolean {
  return domain === undefined || (px >= domain[0] && px <= domain[1]);
}

/**
 * Removes points that have the same position as their neighbours. Only the first and the last of them are
 * kept.
 */
function thinned(points: readonly Point[]): readonly Point[] {
  const kept: Point[] = [];
  for (const [i, point] of points.entries()) {
    const [lastX, lastY] = kept.at(-1) ?? [-Infinity, -Infinity];
    const isNear = Math.abs(lastX - point[0]) < 0.5 && Math.abs(lastY - point[1]) < 0.5;
    if (!isNear || i === points.length - 1) kept.push(point);
  }
  return kept;
}

function bandOf({ band = [] }: Series, n: number, x: Placed, y: Placed): string {
  if (band.length === 0) return '';
  const path = area<readonly [number, number, number]>()
    .x(([px]) => rounded(x.place(px)))
    .y0(([, low]) => rounded(y.place(low)))
    .y1(([, , high]) => rounded(y.place(high)));
  return element('path', { 'd': path([...band]) ?? '', 'fill': seriesColour(n), 'fill-opacity': 0.15 });
}

function dotsOf({ points, pointWords }: Series, n: number, x: Placed, y: Placed): string {
  if (pointWords === undefined) return '';
  return points
    .map(([px, py], i) =>
      element(
        'circle',
        { cx: x.place(px), cy: y.place(py), r: 4, fill: seriesColour(n) },
        tooltip(pointWords[i] ?? ''),
      ),
    )
    .join('');
}

function markOf({ axis, at: value, label }: Mark, x: Placed, y: Placed, box: Box): string {
  const { left, right, top, bottom } = box;
  const place = axis === 'x' ? x.place(value) : y.place(value);
  const ends =
    axis === 'x' ? { x1: place, y1: top, x2: place, y2: bottom } : { x1: left, y1: place, x2: right, y2: place };
  const drawn = element('line', { ...ends, 'stroke': MARK, 'stroke-width': 1.5, 'stroke-dasharray': '5 4' });
  if (label === undefined) return drawn;
  const isLate = axis === 'x' && place + widthOf(label, 12) > right;
  const [labelX, labelY] = axis === 'x' ? [place + (isLate ? -5 : 5), top + 12] : [left + 6, place - 5];
  return drawn + overLines(labelX, labelY, label, isLate ? 'end' : 'start');
}

/** Text with an outline, so that it is legible over lines. */
function overLines(x: number, y: number, text: string, anchor: 'start' | 'end'): string {
  return textAt(x, y, text, {
    'text-anchor': anchor,
    'font-size': 12,
    'fill': MARK,
    'stroke': PAPER,
    'stroke-width': 3,
    'paint-order': 'stroke',
  });
}

/**
 * Places the names beside the chart, each at the height where its line ends, or as near to it as possible.
 */
function namesOf(series: readonly Series[], x: Placed, y: Placed, box: Box): readonly string[] {
  const { right, top, bottom } = box;
  const endOf = ({ points }: Series): Point | undefined => points.findLast((point) => isWithin(point, x.axis));
  const all = series.map((one, n) => ({ ...one, n, end: endOf(one) }));
  const named = all.filter(({ name }) => name !== '');
  const wanted = named.map(({ end }) => (end === undefined ? top : y.place(end[1])));
  const places = spread(wanted, LABEL_GAP, top + 4, bottom);
  return named.map((one, i) => {
    const reaches = one.end !== undefined && right - x.place(one.end[0]) < 1;
    const start = reaches ? `${rounded(right)},${rounded(at(wanted, i))}L` : '';
    return swatch(one, one.n, right + 10, at(places, i), start);
  });
}

function fitting(name: string): string {
  return shortened(name, Math.floor((WIDEST_NAME - SWATCH - 24) / widthOf('n')));
}
