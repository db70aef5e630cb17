// docs/reference/settings.md lists every value that `--set` takes, with its range and its default, as they are in the
// code.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { defaultSettings, settingRanges } from '../../src/consensus/log/settings.ts';
import { planParts } from '../../src/loading/value-texts.ts';
import { planValues } from '../../src/run/plans/plan-values.ts';

/** The cells of each row whose first cell is a name. */
const rows = readFileSync(new URL('../../docs/reference/settings.md', import.meta.url), 'utf8')
  .split('\n')
  .filter((line) => line.startsWith('| `'))
  .map((line) =>
    line
      .split('|')
      .slice(1, -1)
      .map((cell) => cell.trim().replaceAll('`', '')),
  );
const count = Object.keys(defaultSettings).length;

test('the settings of Raft are listed with their ranges and defaults', () => {
  const ranges = new Map<string, string>(settingRanges.map(([name, min, max]) => [name, `${min} to ${max}`]));
  const expected = Object.entries(defaultSettings).map(([name, value]) => [
    name,
    [ranges.get(name) ?? (typeof value === 'boolean' ? 'true or false' : 'list'), JSON.stringify(value)],
  ]);
  const listed = rows.slice(0, count).map(([name, _unit, values, usual]) => [name, [values, usual]]);
  expect(Object.fromEntries(listed)).toEqual(Object.fromEntries(expected));
});

test('the parts of a plan are listed with their values', () => {
  expect(rows.slice(count).map(([path, values]) => [path, values])).toEqual(
    planValues.map(({ path, values }) => [path, values]),
  );
  expect(new Set(planValues.map(({ path }) => path.split('.')[0]))).toEqual(new Set(planParts));
});
