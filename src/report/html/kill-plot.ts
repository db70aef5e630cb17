/**
 * Seeds until each mutant is found, one row for each mutant: a dot for each trial, the confidence interval of
 * the median, and the median. The axis is logarithmic.
 */
import { scaleLog } from 'd3-scale';
import type { MutantResult } from '../../campaign/results/mutants-result.ts';
import type { CheckerClass } from '../../facts/checker.ts';
import { AXIS, GRID, INK, MARK, seriesColour, SOFT_INK } from '../svg/colours.ts';
import { element, rounded, textAt, tooltip, widthOf } from '../svg/element.ts';
import { type ChartWords, headHeight, isNarrow, picture, TEXT_LEFT } from '../svg/picture.ts';
import { counted, grouped } from '../terminal/table.ts';

const ROW = 19;
/** The height of a name above its row. */
const NAME_HEIGHT = 17;
const FONT = 12;
/** Space on the right, for the number of trials that did not find the mutant. */
const ASIDE = 118;

interface Layout {
  readonly left: number;
  readonly right: number;
  readonly place: (seeds: number) => number;
  /** In a narrow plot, names are above the rows. */
  readonly isAbove: boolean;
}

/** Shows the trials with checkers of the severity `sought`. */
export function killPlot(mutants: readonly MutantResult[], sought: CheckerClass, width: number): string {
  const rows = [...mutants].sort((a, b) => rank(a, sought) - rank(b, sought) || (a.id < b.id ? -1 : 1));
  const most = Math.max(1, ...rows.map((mutant) => mostOf(mutant, sought)));
  const words: ChartWords = {
    title: 'Seeds until each mutant is found',
    subtitle: `dot: a trial; band: confidence interval of the median; line: median; ${sought} checkers`,
    description:
      `${counted(rows.length, 'mutant')}, in the order in which they are found. ` +
      `The axis goes from 1 to ${counted(most, 'seed')}.`,
    width,
  };
  const isAbove = isNarrow(words);
  const top = headHeight(words);
  const row = isAbove ? ROW + NAME_HEIGHT : ROW;
  const bottom = top + row * rows.length + 6;
  const left = TEXT_LEFT + (isAbove ? 6 : Math.max(60, ...rows.map(({ id }) => widthOf(id, FONT))) + 12);
  const right = width - (isAbove ? 28 : ASIDE);
  const scale = scaleLog()
    .domain([1, Math.max(10, most)])
    .range([left, right])
    .nice();
  const place = (seeds: number): number => rounded(scale(Math.max(1, seeds)));
  const powers = scale.ticks().filter((value) => /^1e/.test(value.toExponential()));
  const layout: Layout = { left, right: width - TEXT_LEFT, place, isAbove };
  return picture(words, { width, height: bottom + 44 }, [
    ...powers.map((value) =>
      element(
        'g',
        {},
        element('line', { x1: place(value), y1: top, x2: place(value), y2: bottom, stroke: value === 1 ? AXIS : GRID }),
        textAt(place(value), bottom + 18, grouped(value), { 'text-anchor': 'middle' }),
      ),
    ),
    textAt((left + right) / 2, bottom + 36, 'seeds', { 'text-anchor': 'middle', 'fill': SOFT_INK }),
    ...rows.map((mutant, i) => killRow(mutant, sought, top + row * (i + 1) - ROW / 2 + 3, layout)),
  ]);
}

function killRow(
  mutant: MutantResult,
  sought: CheckerClass,
  middle: number,
  { left, right, place, isAbove }: Layout,
): string {
  const { id, seedsPerTrial } = mutant;
  const { values, median, low, high, trials, kills } = mutant[sought].seedsToKill;
  const from = place(low ?? seedsPerTrial);
  const to = place(high ?? seedsPerTrial);
  const missed = trials - kills;
  const wordsAt = isAbove ? middle - NAME_HEIGHT + 5 : middle + 4;
  return element(
    'g',
    {},
    tooltip(
      `${id}: median ${median === null ? 'above the limit' : grouped(median)} of ${counted(trials, 'trial')}: ` +
        values.map(grouped).join(', '),
    ),
    textAt(isAbove ? left + 5 : left - 12, wordsAt, id, {
      'text-anchor': isAbove ? 'start' : 'end',
      'font-size': FONT,
      'fill': missed > 0 ? MARK : INK,
    }),
    kills > 0 && trials > 1
      ? element('rect', {
          'x': from - 5,
          'y': middle - 6,
          'width': to - from + 10,
          'height': 12,
          'rx': 6,
          'fill': seriesColour(0),
          'fill-opacity': 0.16,
        })
      : '',
    ...values.map((seeds) =>
      element('circle', { 'cx': place(seeds), 'cy': middle, 'r': 3.2, 'fill': seriesColour(0), 'fill-opacity': 0.6 }),
    ),
    median === null
      ? ''
      : element('line', {
          'x1': place(median),
          'y1': middle - 7,
          'x2': place(median),
          'y2': middle + 7,
          'stroke': INK,
          'stroke-width': 2,
        }),
    missed === 0
      ? ''
      : textAt(right, wordsAt, `missed in ${missed} of ${trials}`, {
          'text-anchor': 'end',
          'font-size': 11,
          'fill': MARK,
        }),
  );
}

/**
 * Sorts by the median. Mutants that were not found in half of their trials come last, with the least often
 * found at the end.
 */
function rank(mutant: MutantResult, sought: CheckerClass): number {
  const { median, kills } = mutant[sought].seedsToKill;
  return median ?? 1e12 - kills;
}

function mostOf(mutant: MutantResult, sought: CheckerClass): number {
  const { values, high, trials } = mutant[sought].seedsToKill;
  return Math.max(1, values.at(-1) ?? 1, high ?? (trials > 1 ? mutant.seedsPerTrial : 1));
}
