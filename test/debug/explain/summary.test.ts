// Which steps of a long explanation its summary contains.

import { expect, test } from 'vitest';
import { type Part, summarized } from '../../../src/debug/explain/summary.ts';

function part(kind: Part['kind'], ...causes: readonly number[]): Part {
  return { kind, causes };
}

function chosen(...parts: readonly Part[]): readonly number[] {
  return [...summarized(parts)].sort((a, b) => a - b);
}

test('a turning point stands for the steps that only led to it', () => {
  expect(chosen(part('ordinary'), part('ordinary', 0), part('turningPoint', 1), part('violation', 2))).toEqual([2, 3]);
});

test('a step that the violation also depends on directly is kept', () => {
  expect(chosen(part('ordinary'), part('turningPoint', 0), part('violation', 0, 1))).toEqual([0, 1, 2]);
});

test('a violation that is a turning point hides none of its causes', () => {
  expect(chosen(part('ordinary'), part('ordinary', 0), part('violation', 1))).toEqual([0, 1, 2]);
});

test('of earlier turning points, only direct causes are kept', () => {
  const first = part('turningPoint');
  expect(chosen(first, part('turningPoint', 0), part('turningPoint', 1), part('violation', 2))).toEqual([1, 2, 3]);
  expect(chosen(first, part('ordinary', 0), part('turningPoint', 1), part('violation', 2))).toEqual([2, 3]);
});

test('a fault that led to a turning point is kept with the crash before it', () => {
  expect(chosen(part('fault'), part('fault', 0), part('turningPoint', 1), part('violation', 2))).toEqual([0, 1, 2, 3]);
});

test('what happened before a timer was set is left out', () => {
  expect(chosen(part('turningPoint'), part('timeout', 0), part('violation', 1))).toEqual([1, 2]);
});

test('there are at most ten steps, the latest and those of the violation', () => {
  const steps = Array.from({ length: 20 }, (_, i) =>
    part(i === 0 ? 'violation' : 'ordinary', ...(i === 0 ? [] : [i - 1])),
  );
  expect(chosen(...steps)).toEqual([0, 11, 12, 13, 14, 15, 16, 17, 18, 19]);
});
