import fc from 'fast-check';
import { expect, test } from 'vitest';
import { printable } from '../../src/base/printable.ts';

test('control characters, line breaks and changes of direction are escaped', () => {
  expect(printable('a\n::error::b\u001b[2J\u0085\u2028\u202e\ud800')).toBe(
    'a\\n::error::b\\x1b[2J\\x85\\u2028\\u202e\\ud800',
  );
});

test('ordinary text stays as it is', () => {
  expect(printable('Größe ≥ 3 · 日本 😀 \\n')).toBe('Größe ≥ 3 · 日本 😀 \\n');
});

test('the result never contains a line break or a control character', () => {
  fc.assert(
    fc.property(fc.string({ unit: 'binary' }), (text) => {
      expect(printable(text)).not.toMatch(/[\p{Cc}\u2028\u2029]/u);
    }),
    { numRuns: 500 },
  );
});
