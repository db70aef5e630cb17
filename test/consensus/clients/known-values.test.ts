import { expect, test } from 'vitest';
import { KnownValues } from '../../../src/consensus/clients/known-values.ts';

const ok = (value: unknown) => ({ type: 'ok', result: { index: 1, value } }) as const;

test('a client expects what it has read or written last, or something earlier', () => {
  const known = new KnownValues();
  expect([known.of('x', 'latest'), known.of('x', 'earlier')]).toEqual([null, null]);
  known.learn({ type: 'put', key: 'x', value: 'a' }, ok(null));
  known.learn({ type: 'append', key: 'x', value: 'b' }, ok(null));
  expect([known.of('x', 'latest'), known.of('x', 'earlier')]).toEqual(['ab', 'a']);
  known.learn({ type: 'get', key: 'x' }, ok('a'));
  expect([known.of('x', 'latest'), known.of('x', 'earlier')]).toEqual(['a', 'ab']);
  known.learn({ type: 'delete', key: 'x' }, ok(null));
  expect(known.of('x', 'latest')).toBeNull();
  expect(known.of('y', 'latest')).toBeNull();
});

test('it learns from a compare-and-set only if the value was replaced, and nothing from failures', () => {
  const known = new KnownValues();
  const swap = { type: 'compareAndSet', key: 'x', expected: null, value: 'a' } as const;
  known.learn(swap, ok(false));
  known.learn({ type: 'put', key: 'x', value: 'b' }, { type: 'unknown' });
  expect(known.of('x', 'latest')).toBeNull();
  known.learn(swap, ok(true));
  expect(known.of('x', 'latest')).toBe('a');
});

test('it remembers only a few values of a key', () => {
  const known = new KnownValues();
  for (let i = 0; i < 9; i++) known.learn({ type: 'put', key: 'x', value: i }, ok(null));
  expect([known.of('x', 'latest'), known.of('x', 'earlier')]).toEqual([8, 5]);
});
