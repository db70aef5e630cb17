/**
 * The colours of charts. Each is a CSS variable, so that a page can define it, with a default for a white
 * background. The eight series colours can be distinguished by colour-blind readers. The series also have
 * different dashes.
 */
import { at } from '../../base/assert.ts';

export interface Colour {
  /** The name of the CSS variable, without the leading dashes. */
  readonly variable: string;
  /** The colour on a white background. */
  readonly light: string;
  /** The colour on a dark background. */
  readonly dark: string;
}

export const INK = colour('ink', '#222222', '#e8e6e3');
export const SOFT_INK = colour('ink-soft', '#5c5c5c', '#a8a6a2');
export const PAPER = colour('paper', '#ffffff', '#17181a');
export const AXIS = colour('chart-axis', '#808080', '#8a8a8a');
export const GRID = colour('chart-grid', '#e0e0e0', '#36383c');
/** For highlighted parts of a chart. */
export const MARK = colour('chart-mark', '#b3261e', '#ff8a80');

/** Based on the palette of Okabe and Ito. The contrast is high enough for text, on white and on black. */
const SERIES: readonly Colour[] = [
  colour('chart-1', '#0068a8', '#62b8f0'),
  colour('chart-2', '#b84a00', '#ff9d5c'),
  colour('chart-3', '#00755a', '#45cfa6'),
  colour('chart-4', '#9c3a78', '#eb9fcf'),
  colour('chart-5', '#6b5a00', '#e3c64a'),
  colour('chart-6', '#4d4fb0', '#b3b5ff'),
  colour('chart-7', '#7a4a2b', '#d9ab8a'),
  colour('chart-8', '#3f3f3f', '#d6d6d6'),
];

/** Values of SVG's `stroke-dasharray`. The first is a solid line. */
const DASHES: readonly string[] = ['none', '7 3', '2 2.5', '10 3 2 3', '4 2', '12 4', '1.5 4', '8 2 2 2 2 2'];

/** Returns the colour of the n-th series, from 0. The colours repeat after eight series. */
export function seriesColour(n: number): Colour {
  return at(SERIES, n % SERIES.length);
}

export function seriesDash(n: number): string {
  return at(DASHES, n % DASHES.length);
}

/** CSS declarations for a page with a dark background, so that its charts have fitting colours. */
export function darkChartColours(): string {
  return [INK, SOFT_INK, PAPER, AXIS, GRID, MARK, ...SERIES]
    .map(({ variable, dark }) => `--${variable}: ${dark};`)
    .join(' ');
}

/** The same for a light background. They are needed only if the page itself uses the variables. */
export function lightChartColours(): string {
  return [INK, SOFT_INK, PAPER, AXIS, GRID, MARK, ...SERIES]
    .map(({ variable, light }) => `--${variable}: ${light};`)
    .join(' ');
}

function colour(variable: string, light: string, dark: string): Colour {
  return { variable, light, dark };
}
