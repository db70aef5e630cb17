// `json`: Whitewater's own format of recorded histories, read and written.

import { fc, test as property } from '@fast-check/vitest';
import { describe, expect, test } from 'vitest';
import { parseHistory } from '../../../src/history/formats/formats.ts';
import { historyLines } from '../../../src/history/formats/json-writer.ts';
import type { History, Mention, Operation } from '../../../src/history/judge/history.ts';
import {
  type Answer,
  type Call,
  CALLS,
  MODEL_NAMES,
  type ModelName,
  type Value,
} from '../../../src/history/judge/models.ts';
import { eventsOf, operationsOf, problemOf } from './reading.ts';

const CALL = { process: 0, type: 'invoke', operation: 'write', key: 'a', value: 1 };
const ANSWER = { process: 0, type: 'ok', operation: 'write', key: 'a' };

function textOf(...lines: readonly object[]): string {
  return lines.map((line) => `${JSON.stringify(line)}\n`).join('');
}

function nested(before: string, behind: string): string {
  return `${before}${'['.repeat(1_000_000)}${']'.repeat(1_000_000)}${behind}\n`;
}

const read = (...lines: readonly object[]): readonly string[] => operationsOf(textOf(...lines), 'json', 'kv');

describe('json', () => {
  test('has one object a line; empty lines and a byte order mark do no harm', () => {
    const text = `\uFEFF${textOf(CALL)}\r\n\n${textOf({ ...ANSWER, time: 5 })}`;
    expect(operationsOf(text, 'json', 'kv')).toEqual(['0: write a 1 (1-4)']);
    expect(parseHistory(text, 'json', 'kv')).toMatchObject({
      history: { operations: [{ call: { time: null }, answer: { time: 5 } }] },
    });
  });

  test('may have line ends of the old kind alone', () => {
    expect(operationsOf(textOf(CALL, ANSWER).replaceAll('\n', '\r'), 'json', 'kv')).toEqual(['0: write a 1 (1-2)']);
  });

  test('colons and quotes in a text are no members', () => {
    expect(read({ ...CALL, key: 'a":"b\\', value: '{"key":"c"}' })).toEqual([
      '0: write a":"b\\ "{\\"key\\":\\"c\\"}" (1-)',
    ]);
  });

  test('a read that saw null saw that there is nothing', () => {
    expect(
      read(
        { process: 1, type: 'invoke', operation: 'read', key: '' },
        { process: 1, type: 'ok', operation: 'read', value: null },
      ),
    ).toEqual(['1: read -> null (1-2)']);
  });

  test('an answered compare-and-set says whether it did set; to say the call again means that it did', () => {
    const call = { process: 1, type: 'invoke', operation: 'cas', key: 'a', value: [1, 'x'] };
    const answer = { process: 1, type: 'ok', operation: 'cas' };
    expect(read(call, { ...answer, value: true })).toEqual(['1: cas a 1 to "x" -> done (1-2)']);
    expect(read(call, { ...answer, value: false })).toEqual(['1: cas a 1 to "x" -> failed (1-2)']);
    expect(read(call, { ...answer, value: [1, 'x'] })).toEqual(['1: cas a 1 to "x" -> done (1-2)']);
  });

  test('what failed has not happened; what has no definite answer stays open', () => {
    expect(
      read(
        CALL,
        { ...ANSWER, type: 'fail' },
        CALL,
        { ...ANSWER, type: 'info' },
        { process: 0, type: 'invoke', operation: 'delete', key: 'a' },
      ),
    ).toEqual(['0: write a 1 (3-)', '0: delete a (5-)']);
  });

  test('events are in the order of the file', () => {
    expect(
      eventsOf(
        textOf(
          CALL,
          { ...CALL, process: 1, operation: 'append' },
          { ...ANSWER, type: 'fail' },
          { ...CALL, process: 2 },
          { ...ANSWER, process: 2 },
          { ...ANSWER, process: 1, operation: 'append' },
        ),
        'json',
        'kv',
      ),
    ).toEqual([0, 1, ~1, ~0]);
  });

  test('can be an array, on one line or on many', () => {
    const lines = [CALL, ANSWER].map((line) => JSON.stringify(line));
    expect(operationsOf(`[${lines.join(',')}]`, 'json', 'kv')).toEqual(['0: write a 1 (1-1)']);
    expect(operationsOf(`[\n${lines.join(',\n')}\n]\n`, 'json', 'kv')).toEqual(['0: write a 1 (2-3)']);
    expect(operationsOf(JSON.stringify([CALL, ANSWER], null, 2), 'json', 'kv')).toEqual(['0: write a 1 (2-9)']);
  });

  test('knows the names that others give to members', () => {
    expect(
      read(
        { client_id: 3, event: 'call', op: 'put', key: 7, value: 'x', index: 9 },
        { 'client-id': 3, 'event': 'return', 'op': 'put', 'node': 'n1' },
      ),
    ).toEqual(['3: write 7 "x" (1-2)']);
  });

  test('may have an operation with its start and its end in one object, in any order', () => {
    const put = { client: 0, op: 'put', key: 'x', value: 1, start: 10, end: 20 };
    const get = { client: 1, op: 'get', key: 'x', value: null, start: 5, end: 10 };
    expect(read(put, get)).toEqual(['1: read x -> null (2-2)', '0: write x 1 (1-1)']);
    // What ends when another begins overlaps it.
    expect(eventsOf(textOf(put, get), 'json', 'kv')).toEqual([0, 1, ~0, ~1]);
    expect(read({ ...put, end: null }, { ...get, error: 'timeout' }, { ...put, client: 2, type: 'fail' })).toEqual([
      '1: read x (2-)',
      '0: write x 1 (1-)',
    ]);
  });

  test('of no operations is a history', () => {
    expect(operationsOf('', 'json', 'kv')).toEqual([]);
  });
});

describe('json is refused, with the line:', () => {
  const mistakes: readonly [what: string, text: string, message: RegExp][] = [
    ['no JSON', `${textOf(CALL)}oops`, /^line 2: each line must be a complete JSON object; found oops$/],
    [
      'half a line',
      textOf(CALL, ANSWER).slice(0, -4),
      /^line 2: each line must be a complete JSON object; found \{"process"/,
    ],
    ['a number', '7', /^line 1: each line must be a complete JSON object; found 7$/],
    [
      'an array that is cut off',
      `[${JSON.stringify(CALL)},\n`,
      /^line 2: the array is not closed: the file is cut off/,
    ],
    [
      'no process where others have one',
      textOf(CALL, { ...ANSWER, process: undefined }),
      /^line 2: an operation must have a process, as others of this history have; found write$/,
    ],
    [
      'an unknown type',
      textOf({ ...CALL, type: 'did' }),
      /^line 1: type must be "invoke", "ok", "fail" or "info"; found "did"$/,
    ],
    [
      'an unknown operation',
      textOf({ ...CALL, operation: 'scan' }),
      /^line 1: --model kv only has the operations read, write, append, delete, cas; found scan$/,
    ],
    [
      'no operation',
      textOf({ ...CALL, operation: undefined }),
      /^line 1: operation must be a name such as "read" or "write"; found none$/,
    ],
    [
      'no key where others have one',
      textOf(CALL, { ...CALL, process: 1, key: undefined }),
      /^line 2: an operation must have a key, as others of this history have; found 1$/,
    ],
    [
      'a value nested deeper than the stack is high',
      `${textOf(CALL)}${nested('{"process":0,"type":"invoke","operation":"write","value":', '}')}`,
      /^line 2: a value is nested too deeply \(more than 500 levels\); found \{"process"/,
    ],
    [
      'a line nested deeper than the stack is high',
      `${textOf(CALL)}${nested('', '')}`,
      /^line 2: each line must be a complete JSON object; found \[{120}\.\.\.$/,
    ],
    [
      'a member given twice',
      textOf(CALL).replace('{', '{"process":1,'),
      /^line 1: an object must not have the same member twice; found \{"process":1,"process":0,/,
    ],
    ['a write of nothing', textOf({ ...CALL, value: undefined }), /^line 1: a write must have a value$/],
    [
      'a cas of one value',
      textOf({ ...CALL, operation: 'cas' }),
      /^line 1: the value of a cas must be \[expected new\]; found 1$/,
    ],
    [
      'an answered read without a value',
      textOf({ ...CALL, operation: 'read', value: null }, { ...ANSWER, operation: 'read' }),
      /^line 2: an answered read must have a value$/,
    ],
    [
      'an operation that ends before it starts',
      textOf({ client: 0, op: 'put', key: 'x', value: 1, start: 5, end: 4 }),
      /^line 1: end must not be before start \(5\); found 4$/,
    ],
    [
      'a start that is no number',
      textOf({ client: 0, op: 'put', key: 'x', value: 1, start: 'noon' }),
      /^line 1: start must be a number; found "noon"$/,
    ],
    [
      'a process that is no whole number',
      textOf({ ...CALL, process: 1.5 }),
      /^line 1: process must be a whole number or a name; found 1\.5$/,
    ],
    [
      'a value that JSON does not hold exactly',
      textOf(CALL).replace(':1}', ':9007199254740993}'),
      /^line 1: the value must be at most 2\^53, which JSON can represent exactly/,
    ],
    [
      'an answered cas without a value',
      textOf({ ...CALL, operation: 'cas', value: [1, 2] }, { ...ANSWER, operation: 'cas' }),
      /^line 2: the value of an answered cas must be true \(it has set the value\) or false/,
    ],
    ['an answer without a call', textOf(ANSWER), /^line 1: process 0 gets a result, but has no operation in progress/],
    [
      'two calls at a time',
      textOf(CALL, CALL),
      /^line 2: process 0 starts an operation, but its operation of line 1 has no result yet/,
    ],
    [
      'an answer to another operation',
      textOf(CALL, { ...ANSWER, operation: 'append' }),
      /^line 2: the result must belong to the write .*; found append$/,
    ],
    [
      'an answer on another key',
      textOf(CALL, { ...ANSWER, key: 'b' }),
      /^line 2: the result must belong to the write that process 0 started on line 1 on key "a"; found key "b"$/,
    ],
    ['an answer of another value', textOf(CALL, { ...ANSWER, value: 2 }), /^line 2: .* with the value 1; found 2$/],
    ['a time that is no number', textOf({ ...CALL, time: 'noon' }), /^line 1: time must be a number; found "noon"$/],
  ];

  test.each(mistakes)('%s', (_what, text, message) => {
    expect(problemOf(text, 'json', 'kv')).toMatch(message);
  });

  test('what the model does not know, and a key where it has none', () => {
    expect(problemOf(textOf({ ...CALL, operation: 'append', key: undefined }), 'json', 'register')).toBe(
      'line 1: --model register only has the operations read, write; found append',
    );
    expect(problemOf(textOf(CALL), 'json', 'cas-register')).toBe(
      'line 1: --model cas-register has a single register without a key (use --model kv for keys); found "a"',
    );
  });
});

/** Steps of a few processes: whoever has an open call gets an answer of that kind, or else calls. */
const steps = fc.array(
  fc.record({
    process: fc.nat(3),
    operation: fc.constantFrom('read', 'write', 'append', 'delete', 'cas'),
    key: fc.constantFrom('', 'a', 'b'),
    value: scalar(),
    other: scalar(),
    time: fc.option(fc.maxSafeInteger()),
    fate: fc.constantFrom('ok', 'ok', 'lost'),
  }),
  { maxLength: 40 },
);

function scalar(): fc.Arbitrary<Value> {
  const fraction = fc.double({ noNaN: true, noDefaultInfinity: true, max: 1000, min: 0.001 });
  return fc.oneof(fc.string(), fc.maxSafeInteger(), fc.boolean(), fc.constant(null), fraction);
}

type Step = typeof steps extends fc.Arbitrary<(infer S)[]> ? S : never;

function historyOf(taken: readonly Step[], model: ModelName): History<Call, Answer> {
  const events: number[] = [];
  const operations: Operation<Call, Answer>[] = [];
  const waiting = new Map<number, number>();
  for (const step of taken) {
    const { process, time, fate } = step;
    const number = waiting.get(process);
    const known = CALLS[model].find((type) => type === step.operation) ?? 'read';
    if (number === undefined) {
      waiting.set(process, operations.length);
      events.push(operations.length);
      operations.push({
        process,
        input: callOf(known, model === 'kv' ? step.key : '', step),
        output: null,
        isOpen: true,
        call: { line: 0, time },
        answer: null,
      });
      continue;
    }
    waiting.delete(process);
    const operation = operations[number];
    if (operation === undefined || fate === 'lost') continue;
    const { type } = operation.input;
    events.push(~number);
    operations[number] = {
      ...operation,
      isOpen: false,
      answer: { line: 0, time },
      output: type === 'read' ? step.value : type === 'cas' ? step.value === null : null,
    };
  }
  return { operations, events };
}

function callOf(type: Call['type'], key: string, { value, other }: Step): Call {
  if (type === 'read' || type === 'delete') return { type, key };
  return type === 'cas' ? { type, key, expected: other, value } : { type, key, value };
}

function withoutLines({ operations, events }: History<Call, Answer>): History<Call, Answer> {
  const blank = (mention: Mention): Mention => ({ ...mention, line: 0 });
  const blanked = operations.map((each) => ({
    ...each,
    call: blank(each.call),
    answer: each.answer === null ? null : blank(each.answer),
  }));
  return { events, operations: blanked };
}

property.prop([steps, fc.constantFrom(...MODEL_NAMES)])(
  'what is written is read again as the same history',
  (taken, model) => {
    const history = historyOf(taken, model);
    const parsed = parseHistory(historyLines(history, model), 'json', model);
    expect(parsed.ok && withoutLines(parsed.history)).toEqual(history);
  },
);
