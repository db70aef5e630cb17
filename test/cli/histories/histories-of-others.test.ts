// `check-history` on files as other tools write them: each is read without a flag, and a violation comes with its
// likely cause.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { joinedPattern } from '../../support/joined-pattern.ts';
import { ended, folder, startWith, whitewater } from '../program.ts';

/** Writes a file and judges it. */
async function judged(
  name: string,
  content: string | Uint8Array,
  ...options: readonly string[]
): Promise<{ readonly code: number | null; readonly text: string }> {
  const file = join(folder(), name);
  writeFileSync(file, content);
  const { code, stdout, stderr } = await whitewater('check-history', file, ...options);
  return { code, text: (stdout + stderr).replaceAll(/\s+/g, ' ') };
}

/** Calls with their results, as Jepsen's maps. Without a result, an operation stays open. */
function edn(...operations: readonly (readonly [f: string, asked: string, told: string | null])[]): string {
  return operations
    .flatMap(([f, asked, told], process) => [
      `{:process ${process}, :type :invoke, :f :${f}, :value ${asked}}`,
      ...(told === null ? [] : [`{:process ${process}, :type :ok, :f :${f}, :value ${told}}`]),
    ])
    .join('\n');
}

describe('a keyed history', () => {
  test('is recognised by its reads, and each key is judged by itself', async () => {
    const history = (seen: string): string =>
      edn(['write', '[:x 1]', '[:x 1]'], ['write', '[:y 2]', '[:y 2]'], ['read', '[:x nil]', `[:x ${seen}]`]);
    const { code, text } = await judged('h.edn', history('1'));
    expect(code).toBe(0);
    expect(text).toContain(
      'edn, kv, linearizable The values have the form [key value], so each of the 2 keys is judged by itself.',
    );
    expect((await judged('h.edn', history('1'), '--model', 'cas-register')).code).toBe(0);
    expect((await judged('h.edn', history('2'))).code).toBe(1);
  });

  test('can have compare-and-sets of three values, or of a value and a pair', async () => {
    const history = (seen: number): string =>
      edn(
        ['write', '["a" 1]', '["a" 1]'],
        ['cas', '["a" 1 2]', '["a" 1 2]'],
        ['cas', '["a" [2 3]]', '["a" [2 3]]'],
        ['read', '["a" nil]', `["a" ${seen}]`],
      );
    expect((await judged('h.edn', history(3))).code).toBe(0);
    expect((await judged('h.edn', history(2))).code).toBe(1);
  });

  test('is not one if a register holds pairs', async () => {
    const { code, text } = await judged('h.edn', edn(['write', '[1 2]', '[1 2]'], ['read', 'nil', '[1 2]']));
    expect(code).toBe(0);
    expect(text).toContain('edn, cas-register, linearizable');
  });
});

describe('the cause of a violation', () => {
  test('can be a value of another type', async () => {
    const { code, text } = await judged('h.edn', edn(['write', '7', '7'], ['read', 'nil', '"7"']));
    expect(code).toBe(1);
    expect(text).toContain(
      'Nobody wrote "7" (read on line 4). The number 7 was written (line 1), but the text "7" was read: ' +
        'the recording mixes types.',
    );
  });

  test('can be a store that was not empty, which --initial any accepts', async () => {
    const history =
      '{"client":0,"op":"get","key":"a","value":4,"start":1,"end":2}\n' +
      '{"client":0,"op":"get","key":"b","value":5,"start":3,"end":4}\n';
    const { code, text } = await judged('h.jsonl', history);
    expect(code).toBe(1);
    expect(text).toContain(
      'Nobody wrote 4 to key "a" (read on line 1) or 5 to key "b" (read on line 2). ' +
        'Perhaps the store was not empty at the start',
    );
    expect((await judged('h.jsonl', history, '--initial', 'any')).code).toBe(0);
    expect((await judged('h.jsonl', history, '--initial', '{"a":4,"b":5}')).code).toBe(0);
    const changed = `${history}{"client":0,"op":"get","key":"a","value":6,"start":5,"end":6}\n`;
    expect((await judged('h.jsonl', changed, '--initial', 'any')).code).toBe(1);
  });

  test('is not the first state if something else was written before', async () => {
    const { text } = await judged('h.edn', edn(['write', '1', '1'], ['read', 'nil', '2']));
    expect(text).toContain('Nobody wrote 2 (read on line 4).');
    expect(text).not.toContain('--initial any');
  });

  test('is shown with the writes that the reads found', async () => {
    const lines = [
      '0 :invoke :write 1',
      '1 :invoke :write 2',
      '0 :ok :write 1',
      '2 :invoke :read nil',
      '1 :ok :write 2',
      '3 :invoke :read nil',
      '3 :ok :read 1',
      '2 :ok :read 2',
    ];
    const { code, text } = await judged('history.txt', lines.join('\n'));
    expect(code).toBe(1);
    expect(text).toMatch(/write 1 .*write 2 .*read -> 2 .*read -> 1 /);
    expect(text).toContain('2 of these operations have no order that the level linearizable allows');
    expect(text).toContain('The others are the writes whose values they found.');
  });

  test('is also named for transactions', async () => {
    const old = edn(
      ['txn', '[[:r :x nil] [:w :x 1]]', '[[:r :x 8] [:w :x 1]]'],
      ['txn', '[[:r :x nil]]', '[[:r :x 1]]'],
    );
    const { code, text } = await judged('h.edn', old);
    expect(code).toBe(1);
    expect(text).toMatch(
      /unwritten-value: T1 read 8 from :x, which nobody wrote\. .*--initial any, which accepts any first value/,
    );
    expect((await judged('h.edn', old, '--initial', 'any')).code).toBe(0);
    expect((await judged('h.edn', old, '--initial', '{"x":8}')).code).toBe(0);
    const mixed = edn(['txn', '[[:append :x 1]]', '[[:append :x 1]]'], ['txn', '[[:r :x nil]]', '[[:r :x ["1"]]]']);
    expect((await judged('h.edn', mixed)).text).toContain(
      'T2 read "1" from :x, which nobody appended (but somebody wrote 1: the recording mixes types).',
    );
  });

  test('can be another kind of test', async () => {
    expect(await judged('h.edn', edn(['read', 'nil', '{:a 1}']))).toMatchObject({
      code: 2,
      text: expect.stringContaining('no operation wrote a map (try --model bank); found {:a 1}') as unknown,
    });
  });
});

describe('an object for each operation', () => {
  const put =
    '{"op":"put","key":"a","value":1,"start":"2026-01-02T10:00:00Z","end":"2026-01-02T10:00:05+00:00","client":"c1"}\n';
  const get =
    '{"op":"get","key":"a","value":null,"start":"2026-01-02T10:00:06.5Z","end":"2026-01-02T10:00:07Z","client":"c2"}\n';

  test('can have times and clients as text', async () => {
    expect((await judged('h.jsonl', put + get)).code).toBe(1);
    expect((await judged('h.jsonl', get + put.replaceAll(':00:0', ':00:1'))).code).toBe(0);
  });

  test('may have happened or not if it reports anything but success', async () => {
    for (const status of ['"status":"timeout"', '"ok":false', '"error":"reset"']) {
      expect((await judged('h.jsonl', put.replace('}', `,${status}}`) + get)).code, status).toBe(0);
    }
    expect((await judged('h.jsonl', put.replace('}', ',"status":"ok","output":"stored"}') + get)).code).toBe(1);
  });
});

test('joined files are noticed by their times', async () => {
  const log = (process: number, value: string): string =>
    [0, 1, 2, 3]
      .map(
        (i) =>
          `{:process ${process} :type ${i % 2 === 0 ? ':invoke' : ':ok'} :f :write :value ${value} :time ${i * 100}}`,
      )
      .join('\n');
  expect((await judged('h.edn', `${log(0, '1')}\n${log(1, '2')}`)).text).toContain(
    'The times begin anew on line 5. If files were joined, sort their lines by time',
  );
  expect((await judged('h.edn', log(0, '1'))).text).not.toContain('anew');
});

test('the operations that a log repeats in its report do not count', async () => {
  const log =
    'INFO  jepsen.util - 0 :invoke :read nil\nINFO  jepsen.util - 0 :ok :read 7\n' +
    'Linearizable prefix was:\n0 :invoke :read 7\n';
  expect((await judged('jepsen.log', log)).text).toContain('1 operation,');
  const mixed = '0 :invoke :write 1\n0 :ok :write 1\n{"process":0,"type":"invoke","f":"read"}\n';
  expect(await judged('history.txt', mixed)).toMatchObject({
    code: 2,
    text: expect.stringContaining(
      'line 3: an operation must look like 0 :invoke :read nil, as others of this file do',
    ) as unknown,
  });
});

test('the report says how failed compare-and-sets were read', async () => {
  const old = 'INFO  jepsen.util - 0 :invoke :cas [1 2]\nINFO  jepsen.util - 0 :fail :cas [1 2]\n';
  expect((await judged('etcd.log', old)).text).toContain('1 compare-and-set was carried out and found another value.');
  expect((await judged('jepsen.log', old.replaceAll('util - ', 'util: '))).text).toContain(
    '1 failed compare-and-set counts as not carried out.',
  );
});

describe('a file can be', () => {
  const history = edn(['write', '"é"', '"é"'], ['read', 'nil', '"é"']);
  const bigEndian = Buffer.from(`\uFEFF${history}`, 'utf16le').swap16();
  test.each<[string, string | Uint8Array]>([
    ['UTF-8 with a mark', `\uFEFF${history}`],
    ['of Windows lines', history.replaceAll('\n', '\r\n')],
    ['of old line ends', history.replaceAll('\n', '\r')],
    ['UTF-16', Buffer.from(history, 'utf16le')],
    ['UTF-16 with a mark', Buffer.from(`\uFEFF${history}`, 'utf16le')],
    ['UTF-16 with the high byte first', bigEndian],
  ])('%s', async (_what, content) => {
    expect((await judged('h.edn', content)).text).toContain('2 operations,');
    expect((await judged('h', content)).code).toBe(0);
  });
});

test('operations of etcd are judged by their revisions', async () => {
  const put = (client: number, value: string, revision: number, call: number): string =>
    JSON.stringify({
      ClientId: client,
      Call: call,
      Return: call + 10,
      Input: {
        Type: 'txn',
        Txn: {
          Conditions: null,
          OperationsOnSuccess: [{ Type: 'put-operation', Put: { Key: 'a', Value: { Value: value } } }],
        },
      },
      Output: { Txn: { Failure: false, Results: [{}] }, Revision: revision, Error: '' },
    });
  const get = (value: string, revision: number, call: number): string =>
    JSON.stringify({
      ClientId: 9,
      Call: call,
      Return: call + 10,
      Input: { Type: 'range', Range: { Start: 'a', End: '', Limit: 0 }, Txn: null },
      Output: {
        Range: { KVs: [{ Key: 'a', Value: { Value: value }, ModRevision: revision }], Count: 1 },
        Revision: revision,
      },
    });
  const lost = put(2, 'lost', 0, 15).replace('"Error":""', '"Error":"timed out"');
  expect(
    (await judged('operations.json', [put(0, '1', 2, 0), put(1, '2', 3, 20), get('2', 3, 40)].join('\n'))).code,
  ).toBe(0);
  expect(
    (await judged('operations.json', [put(0, '1', 2, 0), lost, put(1, '2', 4, 40), get('2', 4, 60)].join('\n'))).code,
  ).toBe(0);
  expect(
    (await judged('operations.json', [put(0, '1', 2, 0), put(1, '2', 3, 20), get('1', 2, 40)].join('\n'))).code,
  ).toBe(1);
  expect((await judged('operations.json', [put(0, '1', 2, 0), put(1, '2', 4, 20)].join('\n'))).code).toBe(1);
  const { code, text } = await judged('operations.json', put(0, '1', 2, 0).replace('"txn"', '"watch"'));
  expect({ code, text }).toMatchObject({ code: 2, text: expect.stringContaining('line 1: Type: ') as unknown });
});

test('a history that does not fit into memory is refused, and the next one is judged', async () => {
  const line = (i: number): string =>
    `{"client":${i % 5},"op":"put","key":"a","value":${i},"start":${3 * i},"end":${3 * i + 2}}\n`;
  const [large, small] = [join(folder(), 'large.jsonl'), join(folder(), 'small.jsonl')];
  writeFileSync(large, Array.from({ length: 90_000 }, (_, i) => line(i)).join(''));
  writeFileSync(small, line(0));
  const { code, stdout, stderr } = await ended(
    startWith({ NODE_OPTIONS: '--max-old-space-size=25' }, 'check-history', large, small),
  );
  expect(code).toBe(4);
  expect(stderr).toMatch(
    joinedPattern(
      /large\.jsonl: the history does not fit into \d+ MB of /,
      /memory; allow more with NODE_OPTIONS=--max-old-space-size=\d+/,
    ),
  );
  expect(stdout).toMatch(/^OK .*small\.jsonl: 1 operation,/);
});

describe('causal consistency of a store', () => {
  const seen = (x: string, y: string): string =>
    [
      ['write', 'x', 1, 0],
      ['read', 'x', 1, 1],
      ['write', 'y', 2, 1],
      ['read', 'y', Number(y), 2],
      ['read', 'x', x === 'null' ? null : Number(x), 2],
    ]
      .map(
        ([op, key, value, client], i) =>
          `${JSON.stringify({ client, op, key, value, start: 10 * i, end: 10 * i + 5 })}\n`,
      )
      .join('');

  test('allows old values, but not to miss the cause of what was read', async () => {
    expect((await judged('h.jsonl', seen('null', '0'), '--level', 'causal', '--initial', '{"y":0}')).code).toBe(0);
    const { code, text } = await judged('h.jsonl', seen('null', '2'), '--level', 'causal');
    expect(code).toBe(1);
    expect(text).toContain('G-single-process');
  });

  test('is unknown where nobody knows whose value was read', async () => {
    const history = edn(
      ['write', '1', '1'],
      ['write', '1', '1'],
      ['read', 'nil', '1'],
      ['write', '2', '2'],
      ['read', 'nil', '1'],
    );
    expect((await judged('h.edn', history, '--level', 'causal')).code).toBe(0);
    const twice = edn(['append', '"a"', '"a"'], ['read', 'nil', '"a"'], ['read', 'nil', '"b"']);
    expect((await judged('h.edn', twice, '--level', 'causal')).code).toBe(1);
  });
});
