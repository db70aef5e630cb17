import { expect, test } from 'vitest';
import { structOf } from '../../../src/runtimes/binary-interface/fields.ts';
import { AnswerReader, RequestWriter } from '../../../src/runtimes/binary-interface/wire.ts';

test('fields of every kind are read as they were written, and none becomes null', () => {
  const codec = structOf({ members: 'members', disk: 'disk', body: 'body' });
  const value = {
    members: { voters: [1, 2], oldVoters: null, learners: [] },
    disk: {
      ...{ term: 2 ** 40, vote: null, commit: 3, leads: true, values: { größe: '', b: '\u{1f40c}' } },
      snapshot: { index: 4, term: 5, unused: false, data: '' },
      entries: [
        { index: 5, term: 6, isOwn: false, data: null },
        { index: 6, term: 6, isOwn: true, data: 'own' },
      ],
    },
    body: new Uint8Array([0, 255]),
  };
  const [writer, reader] = [new RequestWriter(), new AnswerReader()];
  codec.write(writer, value);
  reader.begin(writer.bytes, writer.length);
  expect(codec.read(reader)).toEqual(value);
  expect(reader.isAtEnd).toBe(true);
});
