// Which differences between messages change the digest of a run.
import { expect, test } from 'vitest';
import { Digest } from '../../../../src/base/digest.ts';
import { digestBody } from '../../../../src/systems/library/host/digest-body.ts';

function digestOf(body: unknown): string {
  const digest = new Digest();
  digestBody(body, digest);
  return digest.hex();
}

class Vote {
  term: number;

  constructor(term: number) {
    this.term = term;
  }
}

test.each([
  ['objects', { term: 1 }, { term: 2 }],
  ['nested lists', [[1], 2], [[1, 2]]],
  ['maps', new Map([[1, 'a']]), new Map([[1, 'b']])],
  ['sets', new Set([1]), new Set([2])],
  ['instances of a class', new Vote(1), new Vote(2)],
  ['bytes', Uint8Array.of(1), Uint8Array.of(2)],
  ['bytes in an object', { data: Uint8Array.of(1) }, { data: Uint8Array.of(2) }],
])('%s have different digests if their contents differ', (_, one, other) => {
  expect(digestOf(one)).toBe(digestOf(one));
  expect(digestOf(one)).not.toBe(digestOf(other));
});

test('a body may contain functions, and refer to itself', () => {
  const body: Record<string, unknown> = { then: () => 1 };
  body['self'] = body;
  expect(digestOf(body)).toBe(digestOf(body));
});
