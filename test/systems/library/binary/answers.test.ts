// The readers that are written by hand agree with the fields in the table, from which the reference page is generated.
import { expect, test } from 'vitest';
import { entriesOf } from '../../../../src/base/objects.ts';
import { structOf } from '../../../../src/runtimes/binary-interface/fields.ts';
import { DESCRIPTION, type Fields, RECORDS, STRUCTS } from '../../../../src/runtimes/binary-interface/table.ts';
import { AnswerReader, RequestWriter } from '../../../../src/runtimes/binary-interface/wire.ts';
import { readAbout, readRecord, readStatus } from '../../../../src/systems/library/binary/answers.ts';
import { foreignDefinition } from '../../../../src/systems/library/binary/foreign-library.ts';
import { FIRST_STATUS } from '../../../../src/systems/library/remote-node.ts';

function written(fields: Fields, values: Record<string, unknown>): RequestWriter {
  const writer = new RequestWriter();
  structOf(fields).write(writer, values);
  return writer;
}

/** Writes the values as the table says, and reads all bytes again. */
function readBack<T>(fields: Fields, values: Record<string, unknown>, read: (answer: AnswerReader) => T): T {
  const { bytes, length } = written(fields, values);
  const answer = new AnswerReader();
  answer.begin(bytes, length);
  const result = read(answer);
  expect(answer.isAtEnd).toBe(true);
  return result;
}

const status = { term: 5, vote: 2, role: 3, leader: null, commit: 7 };
const about = { type: 8, term: 2, entryCount: 3, lastEntryTerm: 4, flags: 5, index: 6, snapshotTerm: 7 };

test('a status has the fields of the table', () => {
  expect(readBack(STRUCTS.status.fields, status, readStatus)).toEqual({ ...status, role: 'preCandidate' });
});

test('the meaning of a message has the fields of the table', () => {
  expect(readBack(STRUCTS.about.fields, about, readAbout)).toEqual({
    ...{ type: 'installSnapshot', term: 2, entryCount: 3, lastEntryTerm: 4 },
    ...{ granted: true, matchIndex: -1, snapshot: { index: 6, term: 7 } },
  });
});

test('an unknown role or type of a message is refused', () => {
  expect(() => readBack(STRUCTS.status.fields, { ...status, role: 99 }, readStatus)).toThrow('unknown role 99');
  expect(() => readBack(STRUCTS.about.fields, { ...about, type: 99 }, readAbout)).toThrow('unknown type 99');
});

const EXAMPLES: { readonly [type in keyof typeof RECORDS]: Record<string, unknown> } = {
  state: { term: 1, vote: 2, commit: 3, leads: false },
  entry: { index: 1, term: 2, isOwn: true, data: 'put' },
  truncate: { from: 1 },
  snapshot: { index: 1, term: 2, data: 'store' },
  value: { key: 'key', value: 'größe' },
};

test.each(entriesOf(RECORDS))('the record %s has the fields of the table', (type, { code, fields }) => {
  const record = readBack(fields, EXAMPLES[type], (answer) => readRecord(code, answer, FIRST_STATUS));
  expect(record).toEqual({ type, ...EXAMPLES[type] });
});

test('a description has the fields of the table', () => {
  const common = { name: 'some-raft', shortestElectionTimeoutUs: 5, leaderWithinTimeouts: 6 };
  const own = { version: 2, features: 1 + 16, fixedPreVote: 'n'.charCodeAt(0), fixedCheckQuorum: 0, hasTicks: true };
  const definition = foreignDefinition({ life: 1, call: () => written(DESCRIPTION, { ...common, ...own }) });
  expect({ ...definition, start: undefined }).toEqual({
    ...common,
    features: ['reads', 'snapshots'],
    fixed: { preVote: false },
  });
});
