/**
 * Tables that fit the width of a terminal. Long text is wrapped within its cell. Columns that still do not
 * fit are moved to a further table, which repeats the first column.
 */
import { at } from '../../base/assert.ts';
import { type Column, table } from './table.ts';
import { wrap } from './wrap.ts';

interface Placed {
  readonly index: number;
  readonly width: number;
}

/** The space between two columns. */
const GAP = 2;
/** A text column is not made narrower than this, unless the whole table must be. */
const LEAST_TEXT = 24;

export function fittedTable(columns: readonly Column[], rows: readonly (readonly string[])[], width: number): string {
  const natural = columns.map(({ head }, i) => Math.max(head.length, ...rows.map((row) => at(row, i).length)));
  return parts(columns, natural, width)
    .map((part) => {
      const numbers = part.flatMap(({ index }, i) => (at(columns, index).isNumber === true ? [i] : []));
      return table(
        part.map(({ index }) => at(columns, index).head),
        rows.map((row) => part.map((place) => cell(at(row, place.index), place))),
        numbers,
      );
    })
    .join('\n\n');
}

function cell(text: string, { width }: Placed): string {
  return text.length <= width ? text : wrap(text, width).join('\n');
}

/** Returns the columns of each table, with their widths. */
function parts(columns: readonly Column[], natural: readonly number[], width: number): readonly (readonly Placed[])[] {
  const first: Placed = { index: 0, width: Math.min(at(natural, 0), width) };
  const all: Placed[][] = [[first]];
  let left = width - first.width;
  for (const [index, column] of columns.entries()) {
    if (index === 0) continue;
    const wanted = at(natural, index);
    const least = column.isNumber === true ? wanted : Math.min(wanted, LEAST_TEXT);
    if (least + GAP > left && at(all, all.length - 1).length > 1) {
      all.push([first]);
      left = width - first.width;
    }
    const placed = { index, width: column.isNumber === true ? wanted : Math.max(1, Math.min(wanted, left - GAP)) };
    at(all, all.length - 1).push(placed);
    left -= placed.width + GAP;
  }
  return all;
}
