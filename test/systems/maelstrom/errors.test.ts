import { expect, test } from 'vitest';
import { errorName, isDefiniteError } from '../../../src/systems/maelstrom/errors.ts';

test('the codes of the protocol have the names and meanings of Maelstrom', () => {
  const codes = [0, 1, 10, 11, 12, 13, 14, 20, 21, 22, 30];
  expect(
    codes.map((code) => `${code} ${errorName(code) ?? ''}${isDefiniteError(code) ? '' : ' (indefinite)'}`),
  ).toEqual([
    '0 timeout (indefinite)',
    '1 node-not-found',
    '10 not-supported',
    '11 temporarily-unavailable',
    '12 malformed-request',
    '13 crash (indefinite)',
    '14 abort',
    '20 key-does-not-exist',
    '21 key-already-exists',
    '22 precondition-failed',
    '30 txn-conflict',
  ]);
});

test('other codes are indefinite', () => {
  for (const code of [2, 999, 1000, 1e9]) expect([errorName(code), isDefiniteError(code)]).toEqual([null, false]);
});
