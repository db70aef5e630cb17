// Tables that keep to a width: by wrapping text, and by continuing below.

import { expect, test } from 'vitest';
import { fittedTable } from '../../../src/report/terminal/fitted-table.ts';

const COLUMNS = [
  { head: 'name' },
  { head: 'first', isNumber: true },
  { head: 'second', isNumber: true },
  { head: 'remark' },
];
const ROWS = [
  ['one', '1,000', '2,000', 'a remark that is longer than the other columns'],
  ['two', '3', '4', 'short'],
];

test('a table that fits is one table', () => {
  expect(fittedTable(COLUMNS, ROWS, 80)).toBe(
    [
      'name  first  second  remark',
      'one   1,000   2,000  a remark that is longer than the other columns',
      'two       3       4  short',
    ].join('\n'),
  );
});

test('long text is wrapped within its cell', () => {
  expect(fittedTable(COLUMNS, ROWS, 50)).toBe(
    [
      'name  first  second  remark',
      'one   1,000   2,000  a remark that is longer than',
      '                     the other columns',
      'two       3       4  short',
    ].join('\n'),
  );
});

test('columns that do not fit follow below, each time with the first column', () => {
  expect(fittedTable(COLUMNS, ROWS, 32)).toBe(
    [
      'name  first  second',
      'one   1,000   2,000',
      'two       3       4',
      '',
      'name  remark',
      'one   a remark that is longer',
      '      than the other columns',
      'two   short',
    ].join('\n'),
  );
});
