/**
 * The frame of every chart: its size, its title, its description for screen readers and its background. It
 * has no style sheet and no script, and refers to no other files.
 */
import { escapeMarkup } from '../escape-markup.ts';
import { wrap } from '../terminal/wrap.ts';
import { INK, PAPER, SOFT_INK } from './colours.ts';
import { element, textAt, widthOf } from './element.ts';

/** The texts of a chart. */
export interface ChartWords {
  readonly title: string;
  readonly subtitle?: string;
  /** Describes the chart in sentences, for readers who cannot see it. */
  readonly description: string;
  /** Sentences between the title and the chart. */
  readonly notes?: string;
  /** The width of the whole picture. Default: 900. */
  readonly width?: number;
}

export interface Size {
  readonly width: number;
  readonly height: number;
}

export const PICTURE_WIDTH = 900;
/** A picture with this width fits on a phone without being scaled down, so that its text stays readable. */
export const NARROW_WIDTH = 360;
/** The left position of titles. */
export const TEXT_LEFT = 20;

const LINE_HEIGHT = 17;
const TITLE_SIZE = 17;
const TITLE_HEIGHT = 21;
const MOST_NOTES = 3;
/** The average width of a character in notes. */
const NOTE_CHARACTER = 7.05;

/** In a narrow picture, names are above or below the item, not beside it. */
export function isNarrow({ width = PICTURE_WIDTH }: ChartWords): boolean {
  return width < 600;
}

/** The height of the texts above the chart. */
export function headHeight(words: ChartWords): number {
  return notesTop(words) - 4 + LINE_HEIGHT * noteLines(words).length;
}

function notesTop(words: ChartWords): number {
  const subtitles = subtitleLines(words).length;
  return (
    50 + TITLE_HEIGHT * (titleLines(words).length - 1) + (subtitles === 0 ? 0 : 20 + LINE_HEIGHT * (subtitles - 1))
  );
}

function titleLines(words: ChartWords): readonly string[] {
  return wrap(words.title, Math.floor(textWidth(words) / widthOf('n', TITLE_SIZE)));
}

function subtitleLines(words: ChartWords): readonly string[] {
  return words.subtitle === undefined ? [] : wrap(words.subtitle, Math.floor(textWidth(words) / widthOf('n')));
}

function textWidth({ width = PICTURE_WIDTH }: ChartWords): number {
  return width - 2 * TEXT_LEFT;
}

export function picture(words: ChartWords, { width, height }: Size, content: readonly string[]): string {
  const { title, description } = words;
  const id = idOf(words);
  const titles = titleLines(words);
  const subtitleTop = 48 + TITLE_HEIGHT * (titles.length - 1);
  const attributes = {
    'xmlns': 'http://www.w3.org/2000/svg',
    'viewBox': `0 0 ${width} ${height}`,
    width,
    height,
    'role': 'img',
    'aria-labelledby': `${id}-title ${id}-desc`,
    'font-family': 'system-ui, sans-serif',
    'font-size': 13,
    'fill': INK,
  };
  const parts = [
    element('title', { id: `${id}-title` }, escapeMarkup(title)),
    element('desc', { id: `${id}-desc` }, escapeMarkup(description)),
    element('rect', { width, height, fill: PAPER }),
    ...titles.map((line, i) =>
      textAt(TEXT_LEFT, 28 + TITLE_HEIGHT * i, line, { 'font-size': TITLE_SIZE, 'font-weight': 600 }),
    ),
    ...subtitleLines(words).map((line, i) =>
      textAt(TEXT_LEFT, subtitleTop + LINE_HEIGHT * i, line, { fill: SOFT_INK }),
    ),
    ...noteLines(words).map((line, i) => textAt(TEXT_LEFT, notesTop(words) + LINE_HEIGHT * i, line)),
    ...content,
  ];
  return `${element('svg', attributes, ...parts.map((part) => `\n${part}`), '\n')}\n`;
}

function noteLines(words: ChartWords): readonly string[] {
  const { notes } = words;
  if (notes === undefined || notes === '') return [];
  const lines = wrap(notes, Math.round(textWidth(words) / NOTE_CHARACTER));
  return lines.length <= MOST_NOTES ? lines : [...lines.slice(0, MOST_NOTES - 1), `${lines[MOST_NOTES - 1] ?? ''} …`];
}

/**
 * Returns an id for elements of the picture. It is derived from the texts, because a page can contain several
 * pictures and their ids must differ.
 */
function idOf({ title, subtitle = '', description, width }: ChartWords): string {
  let hash = 7;
  for (const character of `${title}\n${subtitle}\n${description}${width === undefined ? '' : `\n${width}`}`) {
    hash = (Math.imul(hash, 31) + (character.codePointAt(0) ?? 0)) | 0;
  }
  return `chart-${(hash >>> 0).toString(36)}`;
}
