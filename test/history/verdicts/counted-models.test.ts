// Workloads that are judged by counting: each accepts a good history, and names what is wrong with a bad one.

import { describe, expect, test } from 'vitest';
import { parseRecording } from '../../../src/history/formats/formats.ts';
import { DEFAULT_BOUNDS } from '../../../src/history/judge/judge.ts';
import { judgeRecording, type JudgeRequest } from '../../../src/history/verdicts/judge-recording.ts';

/**
 * Operations one after another, as `name asked -> told`. Without an arrow there is no result; `!` instead of it means
 * that it failed.
 */
function verdictOn(
  model: JudgeRequest['model'],
  operations: readonly string[],
  options: Partial<JudgeRequest> = {},
): string {
  const lines = operations.flatMap((operation, process) => {
    const [, name = '', asked = '', mark = '', returned = ''] =
      /^(\S+)(?: (?!->|!)(.*?))?(?: (->|!)(?: (.*))?)?$/.exec(operation) ?? [];
    const call = `${process} :invoke :${name} ${asked === '' ? 'nil' : asked}`;
    return mark === ''
      ? [call]
      : [call, `${process} :${mark === '!' ? 'fail' : 'ok'} :${name} ${returned === '' ? asked || 'nil' : returned}`];
  });
  return verdictOnLines(model, lines, options);
}

function verdictOnLines(
  model: JudgeRequest['model'],
  lines: readonly string[],
  options: Partial<JudgeRequest> = {},
): string {
  const parsed = parseRecording(lines.join('\n'), 'jepsen-log');
  if (!parsed.ok) throw new Error(parsed.problem.message);
  const judged = judgeRecording(parsed.recording, {
    model,
    level: undefined,
    initial: { type: 'value', value: null },
    bounds: DEFAULT_BOUNDS,
    format: 'jepsen-log',
    total: undefined,
    allowsNegativeBalances: false,
    ...options,
  });
  if (!judged.ok) return `refused: ${judged.problem.message}`;
  const { verdict, anomalies, unknown, notes } = judged.verdict;
  return [
    verdict,
    ...anomalies.map(({ name, text }) => `${name}: ${text}`),
    ...(unknown === null ? [] : [unknown]),
    ...notes,
  ].join('; ');
}

type Row = readonly [
  what: string,
  model: JudgeRequest['model'],
  operations: readonly string[],
  verdict: string,
  options?: Partial<JudgeRequest>,
];

const rows: readonly Row[] = [
  ['a set whose last read has everything', 'set', ['add 1 ->', 'add 2', 'read -> [1]'], 'ok'],
  [
    'a set that lost an element',
    'set',
    ['add 1 ->', 'add 2 ->', 'read -> #{2}'],
    'violation; lost: the last read lacks the acknowledged element 1',
  ],
  [
    'a set with an element of nobody',
    'set',
    ['add 1 ->', 'read -> #{1 7}'],
    'violation; unexpected: the last read contains the element 7, which nobody added',
  ],
  ['a set that was never read', 'set', ['add 1 ->'], 'unknown; the set was never read'],
  [
    'a set of keys',
    'set',
    ['add [:a 1] ->', 'add [:b 2] ->', 'read [:a nil] -> [:a [1]]', 'read [:b nil] -> [:b []]'],
    'violation; lost: the last read lacks the acknowledged element 2; ' +
      'The values have the form [key value], so each of the 2 keys is judged by itself.',
  ],
  [
    'a set whose read is answered without the key',
    'set',
    ['add [5 1] ->', 'add [5 2] ->', 'add [5 5] ->', 'read [5 nil] -> [5 1 2]'],
    'ok; The values have the form [key value], so there is 1 key.',
  ],
  ['a full set that was late', 'set-full', ['add 1 ->', 'read -> []', 'read -> [1]'], 'ok'],
  [
    'the same, if it must never be late',
    'set-full',
    ['add 1 ->', 'read -> []', 'read -> [1]'],
    'violation; stale: the element 1 was missing from a read, after being acknowledged or read earlier',
    { level: 'linearizable' },
  ],
  [
    'a full set that lost an element',
    'set-full',
    ['add 1 ->', 'read -> [1]', 'read -> []'],
    'violation; lost: the element 1 is missing from the last reads, after being acknowledged or read earlier',
  ],
  [
    'a full set with a duplicate',
    'set-full',
    ['add 1 ->', 'read -> [1 1]'],
    'violation; duplicate: a read contains 1 more than once',
  ],
  ['a counter within its bounds', 'counter', ['add 1 ->', 'add 2', 'read -> 3', 'read -> 1'], 'ok'],
  [
    'a counter below them',
    'counter',
    ['add 5 ->', 'add 2 !', 'read -> 4'],
    'violation; impossible value: a read returned 4, but the adds allow only 5',
  ],
  [
    'a counter that shrinks',
    'counter',
    ['add -1 ->', 'read -> -1'],
    'refused: a counter only grows; use --model pn-counter if it can also shrink',
  ],
  ['a counter that may shrink', 'pn-counter', ['add -1 ->', 'add 3', 'read -> 2'], 'ok'],
  [
    'an impossible sum',
    'pn-counter',
    ['add -1 ->', 'add 3', 'read -> 1'],
    'violation; impossible value: a final read returned 1, but the adds allow only -1, 2',
  ],
  [
    'a queue in any order',
    'queue',
    ['enqueue 1 ->', 'enqueue 2 ->', 'dequeue -> 2', 'dequeue -> 1', 'dequeue -> nil'],
    'ok',
  ],
  [
    'a queue that returns a value twice',
    'queue',
    ['enqueue 1 ->', 'dequeue -> 1', 'dequeue -> 1'],
    'violation; duplicate: 1 was dequeued more often than it was enqueued',
  ],
  [
    'a queue with a value of nobody',
    'queue',
    ['enqueue 1 !', 'dequeue -> 1'],
    'violation; unexpected: 1 was dequeued, but nobody had enqueued it',
  ],
  [
    'a queue in order',
    'fifo-queue',
    ['enqueue 1 ->', 'enqueue 2 ->', 'dequeue -> 1', 'dequeue -> 2', 'dequeue -> nil'],
    'ok',
  ],
  ['a queue out of order', 'fifo-queue', ['enqueue 1 ->', 'enqueue 2 ->', 'dequeue -> 2'], 'violation'],
  ['a queue that is drained', undefined, ['enqueue 1 ->', 'enqueue 2 ->', 'dequeue -> 2', 'drain -> [1]'], 'ok'],
  [
    'a queue that lost a value',
    'total-queue',
    ['enqueue 1 ->', 'enqueue 2 ->', 'dequeue -> 2'],
    'violation; lost: the value 1 was acknowledged and never came out',
  ],
  [
    'a queue whose lost value may have been taken',
    'total-queue',
    ['enqueue 1 ->', 'dequeue'],
    'unknown; the value 1 has not come out, but operations without a result may have taken it',
  ],
  [
    'a queue with duplicates',
    'total-queue',
    ['enqueue 1 ->', 'dequeue -> 1', 'dequeue -> 1'],
    'ok; the value 1 came out more than once, which this model allows.',
  ],
  [
    'a bank',
    undefined,
    ['read -> {0 10, 1 10}', 'transfer {:from 0, :to 1, :amount 5} ->', 'read -> {0 5, 1 15}'],
    'ok',
  ],
  [
    'a bank that lost money',
    'bank',
    ['read -> {0 10, 1 10}', 'read -> {0 5, 1 10}'],
    'violation; wrong total: the accounts hold 15 together, not 20',
  ],
  [
    'a bank with another total',
    'bank',
    ['read -> {0 10}'],
    'violation; wrong total: the accounts hold 10 together, not 11',
    { total: 11 },
  ],
  [
    'an overdrawn account',
    'bank',
    ['read -> {0 -1, 1 1}'],
    'violation; negative balance: account 0 is overdrawn (--allow-negative-balances permits that)',
  ],
  ['an account that may be overdrawn', 'bank', ['read -> {0 -1, 1 1}'], 'ok', { allowsNegativeBalances: true }],
  [
    'a bank with other accounts',
    'bank',
    ['read -> {0 1}', 'read -> {1 1}'],
    'violation; unexpected account: account 1 was not there before; missing account: account 0 is missing',
  ],
  ['a lock', undefined, ['acquire ->', 'release ->', 'acquire ->', 'release !'], 'ok'],
  ['a lock with two holders', undefined, ['acquire ->', 'acquire ->'], 'violation'],
  ['unique identifiers', undefined, ['generate -> 1', 'generate -> "1"', 'generate'], 'ok'],
  [
    'repeated identifiers',
    undefined,
    ['generate -> 1', 'generate -> 1'],
    'violation; duplicate: 1 was generated 2 times',
  ],
  [
    'reads of a group',
    'long-fork',
    [
      'write [[:w 1 1]] ->',
      'write [[:w 2 1]]',
      'read [[:r 1 nil] [:r 2 nil]] -> [[:r 1 1] [:r 2 nil]]',
      'read [[:r 1 nil] [:r 2 nil]] -> [[:r 1 1] [:r 2 1]]',
    ],
    'ok',
  ],
  [
    'a long fork',
    'long-fork',
    ['read [[:r 1 nil] [:r 2 nil]] -> [[:r 1 1] [:r 2 nil]]', 'read [[:r 2 nil] [:r 1 nil]] -> [[:r 2 1] [:r 1 nil]]'],
    'violation; long fork: one read saw the write of 1 and not that of 2, the other read saw the opposite',
  ],
  [
    'a value that nobody wrote',
    'long-fork',
    ['write [[:w 1 1]] ->', 'read [[:r 1 nil]] -> [[:r 1 7]]'],
    'violation; unwritten value: a read returned 7 for 1, which nobody wrote',
  ],
  [
    'logs with gaps and late messages',
    undefined,
    [
      'assign ["k"] ->',
      'send [[:send "k" 7]] -> [[:send "k" [0 7]]]',
      'send [[:send "k" 8]]',
      'send [[:send "k" 9]] -> [[:send "k" [5 9]]]',
      'poll [[:poll]] -> [[:poll {}]]',
      'poll [[:poll]] -> [[:poll {"k" [[0 7] [3 8]]}]]',
      'send [[:send "j" 7]] -> [[:send "j" [0 7]]]',
      'crash',
    ],
    'ok',
  ],
  [
    'a log with two values at one offset',
    'kafka',
    ['send [[:send 1 7]] -> [[:send 1 [0 7]]]', 'send [[:send 1 8]] -> [[:send 1 [0 8]]]'],
    'violation; inconsistent offset: offset 0 of key 1 has the value 7 in one answer and 8 in another',
  ],
  [
    'a log with one value at two offsets',
    'kafka',
    ['send [[:send 1 7]] -> [[:send 1 [0 7]]]', 'poll [[:poll]] -> [[:poll {1 [[0 7] [1 7]]}]]'],
    'violation; duplicate: the value 7 of key 1 is at 2 offsets: 0, 1',
  ],
  [
    'a log with a value that was sent twice',
    'kafka',
    ['send [[:send 1 7]] -> [[:send 1 [0 7]]]', 'send [[:send 1 7]]', 'poll [[:poll]] -> [[:poll {1 [[0 7] [1 7]]}]]'],
    'ok',
  ],
  [
    'a log with a value of nobody',
    'kafka',
    ['send [[:send 1 7]] !', 'poll [[:poll]] -> [[:poll {1 [[0 7]]}]]'],
    'violation; unexpected: a poll returned the value 7 at offset 0 of key 1, which nobody sent',
  ],
  [
    'a log that lost a message',
    'kafka',
    [
      'send [[:send 1 7]] -> [[:send 1 [0 7]]]',
      'send [[:send 1 8]] -> [[:send 1 [1 8]]]',
      'poll [[:poll]] -> [[:poll {1 [[1 8]]}]]',
    ],
    'violation; lost write: nobody polled the acknowledged value 7 (offset 0) of key 1, but offset 1 was polled',
  ],
  [
    'a poll in the wrong order',
    'kafka',
    ['send [[:send 1 7]]', 'send [[:send 1 8]]', 'poll [[:poll]] -> [[:poll {1 [[1 8] [0 7]]}]]'],
    'violation; nonmonotonic poll: one poll of key 1 returned 8 (offset 1) and then 7 (offset 0)',
  ],
  [
    'a poll without a message that another one returned',
    'kafka',
    [
      'send [[:send 1 7]]',
      'send [[:send 1 8]]',
      'send [[:send 1 9]]',
      'poll [[:poll]] -> [[:poll {1 [[0 7] [1 8] [2 9]]}]]',
      'poll [[:poll]] -> [[:poll {1 [[0 7] [2 9]]}]]',
    ],
    'violation; poll skip: ' +
      'one poll of key 1 returned 7 (offset 0) and then 9 (offset 2), without the value 8 (offset 1)',
  ],
  ['logs that nobody read', 'kafka', ['send [[:send 1 7]] -> [[:send 1 [0 7]]]'], 'unknown; no message was polled'],
  [
    'a poll with another answer',
    'kafka',
    ['poll [[:poll]] -> [[0 7]]'],
    'refused: a poll must return a value such as [["poll", {"key": [[offset, "message"]]}]]',
  ],
  [
    'steps without a transaction',
    undefined,
    ['write [[:w 1 1]] ->'],
    'refused: several models have this operation; add --model rw-register or long-fork',
  ],
  ['an element that was added after the last read', 'set', ['add 1 ->', 'read -> [1]', 'add 2 ->'], 'ok'],
  [
    'a first value where there is none',
    'counter',
    ['add 1 ->'],
    'refused: --model counter has no initial value: leave out --initial',
    { initial: { type: 'value', value: 10 } },
  ],
  ['a lock whose operations have two arguments', 'mutex', ['acquire [0 "n1"] ->', 'acquire [1 "n2"] ->'], 'violation'],
  ['another operation', 'set', ['remove 1 ->'], 'refused: --model set only has the operations add, read'],
];

describe('the successive operations of a client of a log', () => {
  const [polledAll, polled7, polled8, polled9] = ['[0 7] [1 8] [2 9]', '[0 7]', '[1 8]', '[2 9]'].map(
    (messages) => `[[:poll {1 [${messages}]}]]`,
  );
  const verdict = (...operations: readonly (readonly [name: string, returned: string | undefined])[]): string => {
    const sent = [7, 8, 9].map(
      (value, offset) => `0 :invoke :send [[:send 1 ${value}]]\n0 :ok :send [[:send 1 [${offset} ${value}]]]`,
    );
    const seen = `1 :invoke :poll [[:poll]]\n1 :ok :poll ${polledAll ?? ''}`;
    const own = operations.map(([name, returned]) => `2 :invoke :${name} nil\n2 :ok :${name} ${returned ?? ''}`);
    return verdictOnLines('kafka', [...sent, seen, ...own]);
  };

  test('may return its messages in order, and again after an assign', () => {
    expect(verdict(['poll', polled7], ['poll', polled8], ['poll', polled9])).toBe('ok');
    expect(verdict(['poll', polled9], ['assign', '[1]'], ['poll', polled7], ['crash', 'nil'], ['poll', polled9])).toBe(
      'ok',
    );
  });

  test('may continue anywhere after a subscribe', () => {
    expect(verdict(['subscribe', '[1]'], ['poll', polled9], ['poll', polled7], ['poll', polled9])).toBe('ok');
  });

  test('must not go back', () => {
    expect(verdict(['poll', polled8], ['poll', polled8])).toBe(
      'violation; nonmonotonic poll: ' +
        'successive polls of one client for key 1 returned 8 (offset 1) and then 8 (offset 1)',
    );
    const sends = ['[[:send 1 [5 "a"]]]', '[[:send 1 [4 "b"]]]'].map((returned) => ['send', returned] as const);
    expect(verdict(...sends)).toBe(
      'violation; nonmonotonic send: ' +
        'successive sends of one client for key 1 returned "a" (offset 5) and then "b" (offset 4)',
    );
  });

  test('must not skip a message', () => {
    expect(verdict(['poll', polled7], ['poll', polled9])).toBe(
      'violation; poll skip: successive polls of one client for key 1 returned 7 (offset 0) ' +
        'and then 9 (offset 2), without the value 8 (offset 1)',
    );
  });
});

describe('the verdict on', () => {
  for (const [what, model, operations, verdict, options] of rows) {
    test(what, () => {
      expect(verdictOn(model, operations, options)).toBe(verdict);
    });
  }
});
