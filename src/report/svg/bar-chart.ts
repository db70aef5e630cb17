/** Charts with horizontal bars. The name is to the left of each bar and the value to the right. */
import { scaleLinear } from 'd3-scale';
import { grouped } from '../terminal/table.ts';
import { AXIS, INK, seriesColour, SOFT_INK } from './colours.ts';
import { element, rounded, shortened, textAt, tooltip, widthOf } from './element.ts';
import { type ChartWords, headHeight, isNarrow, picture, PICTURE_WIDTH, TEXT_LEFT } from './picture.ts';

export interface Bar {
  readonly name: string;
  readonly value: number;
  /** Text after the value. */
  readonly note?: string;
  /** The limits of an interval around the value. */
  readonly range?: readonly [number, number];
  /** Bars of the same group have the same colour. Default: the first colour. */
  readonly group?: number;
  /** Draws the bar in a faint colour, for reference values. */
  readonly isFaint?: boolean;
}

export interface BarChart extends ChartWords {
  readonly bars: readonly Bar[];
  /** Formats a value. Default: its digits. */
  readonly format?: (value: number) => string;
}

const ROW = 24;
const THICK = 15;
/** The height of a name above its bar. */
const NAME_HEIGHT = 18;
const LONGEST_NAME = 44;

/** Returns the SVG of the whole picture. */
export function barChart(chart: BarChart): string {
  const { bars, format = plain, width = PICTURE_WIDTH } = chart;
  const top = headHeight(chart);
  const isAbove = isNarrow(chart);
  const row = ROW + (isAbove ? NAME_HEIGHT : 0);
  const names = bars.map(({ name }) => shortened(name, LONGEST_NAME));
  const ends = bars.map((bar) => endWords(bar, format));
  const left = TEXT_LEFT + (isAbove ? 0 : Math.max(40, ...names.map((name) => widthOf(name))) + 10);
  const right = width - 20 - Math.max(40, ...ends.map((words) => widthOf(words, 12)));
  const most = Math.max(0, ...bars.flatMap(({ value, range }) => [value, ...(range ?? [])]));
  const scaled = scaleLinear()
    .domain([0, most === 0 ? 1 : most])
    .range([left, Math.max(left + 60, right)]);
  const place = (value: number): number => rounded(scaled(value));
  return picture(chart, { width, height: top + row * bars.length + 20 }, [
    ...bars.map((bar, i) => {
      const middle = top + row * (i + 1) - ROW / 2;
      const name = names[i] ?? '';
      return element(
        'g',
        {},
        tooltip(`${bar.name}: ${ends[i] ?? ''}`),
        isAbove
          ? textAt(left, middle - NAME_HEIGHT + 5, name)
          : textAt(left - 10, middle + 4, name, { 'text-anchor': 'end' }),
        element('rect', {
          'x': left,
          'y': middle - THICK / 2,
          'width': Math.max(0, place(bar.value) - left),
          'height': THICK,
          'rx': 1.5,
          'fill': seriesColour(bar.group ?? 0),
          'fill-opacity': bar.isFaint === true ? 0.45 : undefined,
        }),
        whisker(bar, middle, place),
        textAt(Math.max(place(bar.value), place(bar.range?.[1] ?? 0)) + 7, middle + 4, ends[i] ?? '', {
          'font-size': 12,
          'fill': bar.value === 0 ? SOFT_INK : INK,
        }),
      );
    }),
    // The axis line is omitted if names are above the bars, because it would cross them.
    isAbove ? '' : element('line', { x1: left, y1: top, x2: left, y2: top + row * bars.length, stroke: AXIS }),
  ]);
}

function whisker({ range }: Bar, middle: number, place: (value: number) => number): string {
  if (range === undefined) return '';
  const [low, high] = [place(range[0]), place(range[1])];
  const path = `M${low},${middle - 4}v8M${low},${middle}H${high}M${high},${middle - 4}v8`;
  return element('path', { d: path, fill: 'none', stroke: INK });
}

function endWords({ value, note }: Bar, format: (value: number) => string): string {
  return note === undefined ? format(value) : `${format(value)}  ${note}`;
}

function plain(value: number): string {
  return Number.isInteger(value) ? grouped(value) : String(Number(value.toPrecision(4)));
}
