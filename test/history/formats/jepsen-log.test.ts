// `jepsen-log`: the text log of a Jepsen test of a register.

import { describe, expect, test } from 'vitest';
import { eventsOf, operationsOf, problemOf } from './reading.ts';

const read = (...lines: readonly string[]): readonly string[] =>
  operationsOf(logOf(lines), 'jepsen-log', 'cas-register');
const problem = (...lines: readonly string[]): string => problemOf(logOf(lines), 'jepsen-log', 'cas-register');

function logOf(lines: readonly string[]): string {
  return lines.map((line) => `INFO  jepsen.util - ${line}\n`).join('');
}

describe('jepsen-log', () => {
  test('takes tabs and spaces between the fields', () => {
    expect(read('0\t:invoke\t:cas\t[3 0]', '0   :ok     :cas    [3 0]')).toEqual(['0: cas 3 to 0 -> done (1-2)']);
  });

  test('skips all other lines, and counts them', () => {
    const text =
      'INFO  jepsen.core - up\n\nINFO  jepsen.util - :nemesis\t:info\t:start\tnil\n' +
      'INFO  jepsen.util - 1\t:invoke\t:write\t2\r\nWARN whatever :ok :read\nINFO  jepsen.util - 1\t:ok\t:write\t2\r\n';
    expect(operationsOf(text, 'jepsen-log', 'register')).toEqual(['1: write 2 (4-6)']);
  });

  test('a read of nil saw that the register is unset', () => {
    expect(read('0 :invoke :read nil', '0 :ok :read nil')).toEqual(['0: read -> null (1-2)']);
  });

  test('a failed compare was carried out and saw another value; a failed read or write did not happen', () => {
    expect(
      read(
        '0 :invoke :cas [1 2]',
        '0 :fail :cas [1 2]',
        '0 :invoke :read nil',
        '0 :fail :read :timed-out',
        '0 :invoke :write 1',
        '0 :fail :write 1',
      ),
    ).toEqual(['0: cas 1 to 2 -> failed (1-2)']);
  });

  test('what timed out stays open, and so does what has no answer', () => {
    const lines = [
      '0 :invoke :write 3',
      '1 :invoke :cas [3 4]',
      '0 :info :write :timed-out',
      '1 :info :cas :timed-out',
      '2 :invoke :read nil',
    ];
    expect(read(...lines)).toEqual(['0: write 3 (1-)', '1: cas 3 to 4 (2-)', '2: read (5-)']);
    expect(eventsOf(logOf(lines), 'jepsen-log', 'cas-register')).toEqual([0, 1, 2]);
  });

  test('a process may go on after a call whose answer nobody knows', () => {
    expect(read('0 :invoke :write 3', '0 :info :write :timed-out', '0 :invoke :read nil', '0 :ok :read 3')).toEqual([
      '0: write 3 (1-)',
      '0: read -> 3 (3-4)',
    ]);
  });

  test('a later Jepsen’s way of writing the line is known too', () => {
    const text = '2020-09-17 16:45:39,148{GMT}\tINFO\t[jepsen worker 1] jepsen.util: 1\t:invoke\t:read\tnil\n';
    expect(operationsOf(text, 'jepsen-log', 'register')).toEqual(['1: read (1-)']);
  });

  test.each([
    ['the log file', '2026-01-02 10:00:00,001{GMT}\tINFO\t[jepsen worker 0] jepsen.util: 4\t:invoke\t:write\t3'],
    [
      'the log file of later versions',
      '2026-01-02 10:00:00,001{GMT}\tINFO\t[jepsen worker 0] jepsen.print: 4\t:invoke\t:write\t3',
    ],
    ['the console', 'INFO [2026-01-02 10:00:00,001] jepsen worker 0 - jepsen.util 4\t:invoke\t:write\t3'],
    ['history.txt', '4\t:invoke\t:write\t3'],
  ])('reads an operation in the layout of %s', (_what, line) => {
    expect(
      operationsOf(
        `${line}\n${line.replace(':invoke', ':ok')}\n:nemesis\t:info\t:start\tnil\n`,
        'jepsen-log',
        'register',
      ),
    ).toEqual(['4: write 3 (1-2)']);
  });

  test('a compare-and-set fails without being carried out, but in the oldest layout', () => {
    const lines = '0\t:invoke\t:cas\t[1 2]\n0\t:fail\t:cas\t[1 2]\n';
    expect(operationsOf(lines, 'jepsen-log', 'cas-register')).toEqual([]);
    expect(read('0 :invoke :cas [1 2]', '0 :fail :cas [1 2] :connection-refused')).toEqual([]);
    expect(read('0 :invoke :cas [1 2]', '0 :fail :cas :timed-out')).toEqual([]);
  });

  test('an error behind the value is no part of it', () => {
    expect(
      read(
        '0 :invoke :write 1',
        '0 :info :write 1 [:txn-fail "no leader (yet"]',
        '1 :invoke :read nil',
        '1 :fail :read nil connection refused',
      ),
    ).toEqual(['0: write 1 (1-)']);
  });

  test('without any operation it is a history all the same', () => {
    expect(operationsOf('', 'jepsen-log', 'register')).toEqual([]);
    expect(operationsOf('INFO  jepsen.core - Everything looks good!\n', 'jepsen-log', 'register')).toEqual([]);
  });
});

describe('jepsen-log refuses, with the line,', () => {
  const mistakes: readonly [what: string, lines: readonly string[], message: RegExp][] = [
    [
      'an unknown type',
      ['0 :invoke :read nil', '0 :maybe :read nil'],
      /^line 2: an operation must look like 0 :invoke :read nil; found INFO/,
    ],
    [
      'an unknown operation',
      ['0 :invoke :scan nil'],
      /^line 1: --model cas-register only has the operations read, write, cas; found scan$/,
    ],
    [
      'a line without its fields',
      ['0 :invoke'],
      /^line 1: an operation must look like 0 :invoke :read nil; found INFO/,
    ],
    ['no value', ['0 :invoke :write'], /^line 1: a value or a reason is missing; found the end of the line$/],
    [
      'a process that is too large',
      ['9007199254740993 :invoke :read nil'],
      /^line 1: the process must be a whole number up to 2\^53; found 9007199254740993$/,
    ],
    ['a cas of one value', ['0 :invoke :cas 3'], /^line 1: the value of a cas must be \[expected new\]; found 3$/],
    [
      'a cas of three values',
      ['0 :invoke :cas [1 2 3]'],
      /^line 1: the value of a cas must be \[expected new\]; found \[1 2 3\]$/,
    ],
    ['half a value', ['0 :invoke :cas [1'], /^line 1: expected a value.*; found \[1$/],
    [
      'a word as what was read',
      ['0 :invoke :read nil', '0 :ok :read :timed-out'],
      /^line 2: expected a value.*; found :timed-out$/,
    ],
    [
      'an answer without a reason',
      ['0 :invoke :write 1', '0 :info :write'],
      /^line 2: a value or a reason is missing; found the end of the line$/,
    ],
    ['half of nil', ['0 :invoke :read nil', '0 :ok :read ni'], /^line 2: expected a value.*; found ni$/],
    [
      'an answer without a call',
      ['0 :invoke :read nil', '1 :ok :read 3'],
      /^line 2: process 1 gets a result, but has no operation in progress; found read$/,
    ],
    [
      'two answers',
      ['0 :invoke :read nil', '0 :ok :read 3', '0 :ok :read 3'],
      /^line 3: process 0 gets a result, but has no operation in progress/,
    ],
    [
      'two open calls of one process',
      ['0 :invoke :read nil', '0 :invoke :read nil'],
      /^line 2: process 0 starts an operation, but its operation of line 1 has no result yet/,
    ],
    [
      'an answer to another operation',
      ['0 :invoke :read nil', '0 :ok :write 3'],
      /^line 2: the result must belong to the read that process 0 started on line 1; found write$/,
    ],
    [
      'an answer with another value',
      ['0 :invoke :write 2', '0 :ok :write 3'],
      /^line 2: the result must belong to the write that process 0 started on line 1 with the value 2; found 3$/,
    ],
  ];

  test.each(mistakes)('%s', (_what, lines, message) => {
    expect(problem(...lines)).toMatch(message);
  });

  test('what the model does not know', () => {
    expect(problemOf(logOf(['0 :invoke :cas [1 2]']), 'jepsen-log', 'register')).toMatch(
      /^line 1: --model register only has the operations read, write; found cas$/,
    );
  });

  test('a last line that is cut off behind the name of its logger', () => {
    const whole = 'INFO  jepsen.util - 0\t:invoke\t:write\t3\nINFO  jepsen.util - 1\t:invoke\t:write\t3';
    for (let end = whole.lastIndexOf('- 1') + 3; end <= whole.lastIndexOf('\t'); end++) {
      expect(problemOf(whole.slice(0, end), 'jepsen-log', 'cas-register')).toMatch(/^line 2: /);
    }
  });
});
