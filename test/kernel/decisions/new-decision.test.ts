// A new random decision is one object: that is enough to draw, record, override, check and describe it.

import { expect, test } from 'vitest';
import { CalmChoices } from '../../../src/kernel/calm-choices.ts';
import type { Decision } from '../../../src/kernel/decisions/decision.ts';
import { nameReader } from '../../../src/kernel/decisions/decisions.ts';
import { wholeNumber } from '../../../src/kernel/decisions/ranges.ts';
import { recordedChoices, scriptedChoices } from '../../../src/kernel/named-choices.ts';
import { SeededChoices } from '../../../src/kernel/seeded-choices.ts';

/** How hot a disk becomes, up to a limit. */
const heat: Decision<number, number> = {
  draw: ({ stream }, most) => stream.between(0, most),
  idle: () => 0,
  subject: 'disk',
  name: (n) => `heat/${n}`,
  range: wholeNumber,
  describe: (value, { nth, node }) => `the ${nth} heat of the disk of node ${node} is ${Number(value)}`,
};

test('it is drawn from the seed, and has its usual value in an idle world', () => {
  const drawn = [1, 2, 3, 4, 5].map((n) => new SeededChoices(`${n}`).of('disk/1').decide(heat, 1, 1000));
  expect(new Set(drawn).size).toBeGreaterThan(1);
  expect(new CalmChoices([1]).of('disk/1').decide(heat, 1, 1000)).toBe(0);
});

test('it is recorded under its name, and a table overrides it', () => {
  const { choices, table } = recordedChoices(new SeededChoices('a'));
  const drawn = choices.of('disk/1').decide(heat, 2, 1000);
  expect(Object.fromEntries(table)).toEqual({ 'disk/1/heat/2': drawn });
  expect(scriptedChoices({ 'disk/1/heat/2': 7 }, new SeededChoices('a')).of('disk/1').decide(heat, 2, 1000)).toBe(7);
});

test('its name is read back, with its range and its description', () => {
  const read = nameReader([heat])('disk/3/heat/2');
  expect(read?.named.range?.safeParse(-1).success).toBe(false);
  expect(read === null ? null : read.named.describe?.(7, read.parts)).toBe('the 2nd heat of the disk of node 3 is 7');
  expect(nameReader([heat])('disk/3/heat/0')).toBeNull();
});
