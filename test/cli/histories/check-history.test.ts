// `check-history`: recorded histories are judged; a file that is none is refused with its line.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { joinedPattern } from '../../support/joined-pattern.ts';
import { folder, spawned, whitewater } from '../program.ts';

const WRITE = '{"process":0,"type":"invoke","operation":"write","key":"a","value":1}';
const WRITTEN = '{"process":0,"type":"ok","operation":"write"}';
const READ = '{"process":1,"type":"invoke","operation":"read","key":"a"}';
const SAW = (value: unknown): string =>
  `{"process":1,"type":"ok","operation":"read","value":${JSON.stringify(value)},"time":7}`;

/** Writes a file with these lines. */
function saved(name: string, ...lines: readonly string[]): string {
  const file = join(folder(), name);
  writeFileSync(file, lines.map((line) => `${line}\n`).join(''));
  return file;
}

const good = (): string => saved('good.jsonl', WRITE, READ, SAW(null), WRITTEN);
const stale = (): string => saved('stale.jsonl', WRITE, WRITTEN, READ, SAW(null));

describe('check-history', () => {
  test('of a history that one copy explains is ok: exit 0', async () => {
    const file = good();
    const { code, stdout, stderr } = await whitewater('check-history', file);
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
    expect(stdout).toMatch(/^OK +\S+good\.jsonl: 2 operations, \d+\.\d{3} s {2}json, kv, linearizable\n$/);
    const { histories } = await whitewater('check-history', file, '--json');
    expect(histories).toMatchObject([
      {
        file,
        verdict: 'ok',
        operations: 2,
        judged: 2,
        counterexample: null,
        unknown: null,
        format: 'json',
        model: 'kv',
        initial: null,
        level: 'linearizable',
      },
    ]);
    expect(histories[0]?.wallSeconds).toBeGreaterThan(0);
  });

  test('of a stale read draws the operations that nothing explains: exit 1', async () => {
    const file = stale();
    const { code, stdout } = await whitewater('check-history', file);
    expect(code).toBe(1);
    expect(stdout.split('\n').slice(1, 4)).toEqual([
      '  process  lines  operation       time from call to answer',
      '        0  1, 2   write a 1       |---|',
      '        1  3, 4   read a -> null          |---|',
    ]);
    expect(words(stdout)).toContain(
      'These 2 operations on key "a" have no order that the level linearizable allows, ' +
        'whichever of the other operations took effect',
    );
    const { histories } = await whitewater('check-history', file, '--json');
    expect(histories).toMatchObject([
      {
        verdict: 'violation',
        counterexample: {
          key: 'a',
          isMinimal: true,
          operations: [
            { process: 0, description: 'write a 1', line: 1, answerLine: 2, time: null, answerTime: null, open: false },
            {
              process: 1,
              description: 'read a -> null',
              line: 3,
              answerLine: 4,
              time: null,
              answerTime: 7,
              open: false,
            },
          ],
        },
      },
    ]);
  });

  test('of several files is a line each, and one violation decides', async () => {
    const { code, histories } = await whitewater('check-history', good(), stale(), good(), '--json');
    expect(code).toBe(1);
    expect(histories.map(({ verdict }) => verdict)).toEqual(['ok', 'violation', 'ok']);
  });

  test('starts from --initial', async () => {
    const file = saved('initial.jsonl', READ, SAW(''));
    expect((await whitewater('check-history', file)).code).toBe(1);
    expect((await whitewater('check-history', file, '--initial', '""')).code).toBe(0);
  });

  test('takes the format and the model from the file, or from the command line', async () => {
    const edn = saved(
      'history.txt',
      '{:process 0, :type :invoke, :f :read}',
      '{:process 0, :type :ok, :f :read, :value 0}',
    );
    expect((await whitewater('check-history', edn, '--json', '--initial', '0')).histories).toMatchObject([
      { verdict: 'ok', format: 'edn', model: 'cas-register', initial: 0 },
    ]);
    const lines = await whitewater(
      'check-history',
      edn,
      '--json',
      '--initial',
      '0',
      '--format',
      'edn-lines',
      '--model',
      'register',
    );
    expect(lines.histories).toMatchObject([{ verdict: 'ok', format: 'edn-lines', model: 'register' }]);
  });

  test('of operations that did not happen counts them, and judges the others', async () => {
    const file = saved('failed.jsonl', WRITE, WRITTEN.replace('ok', 'fail'), READ, SAW(null));
    expect((await whitewater('check-history', file)).stdout).toMatch(
      /^OK .*: 2 operations \(1 of them failed or read nothing definite, and are ignored\), /,
    );
    expect((await whitewater('check-history', file, '--json')).histories).toMatchObject([{ operations: 2, judged: 1 }]);
  });

  test.each([
    ['an empty file', 'empty.edn', ''],
    ['an empty list', 'empty.edn', '[]'],
    ['an empty array', 'empty.json', '[]\n'],
    ['a blank file of any name', 'empty', ' \n'],
    ['a history in which no client did anything', 'h.log', 'INFO  jepsen.util - :nemesis\t:info\t:start\tnil'],
  ])('of %s has nothing to judge: exit 5', async (_what, name, content) => {
    const file = saved(name, content);
    const { code, stdout } = await whitewater('check-history', file);
    expect(code).toBe(5);
    expect(words(stdout)).toMatch(
      /^UNKNOWN .*: 0 operations, .* nothing to judge: the file contains no operation of a client/,
    );
    expect((await whitewater('check-history', file, '--json')).histories).toMatchObject([
      { verdict: 'unknown', operations: 0 },
    ]);
  });

  test('of operations that all failed is ok', async () => {
    const file = saved('failed.jsonl', WRITE, WRITTEN.replace('ok', 'fail'));
    expect((await whitewater('check-history', file, '--json')).histories).toMatchObject([
      { verdict: 'ok', operations: 1, judged: 0 },
    ]);
  });

  test('judges the other files beside one that it refuses, and the most severe result decides', async () => {
    const bad = saved('bad.jsonl', 'oops');
    const missing = join(folder(), 'missing.edn');
    const empty = saved('empty.edn', '[]');
    const all = await whitewater('check-history', bad, good(), missing, stale(), empty, '--json');
    expect(all.code).toBe(1);
    expect((JSON.parse(all.stdout) as { verdict: string }[]).map(({ verdict }) => verdict)).toEqual([
      'refused',
      'ok',
      'refused',
      'violation',
      'unknown',
    ]);
    expect(all.stderr).toMatch(/bad\.jsonl: line 1: [^]*missing\.edn: cannot be read \(ENOENT/);
    expect((await whitewater('check-history', good(), empty, bad, missing)).code).toBe(4);
    expect((await whitewater('check-history', good(), empty, bad)).code).toBe(2);
    expect((await whitewater('check-history', good(), empty)).code).toBe(5);
  });

  test('says unknown where a bound was reached: exit 5', async () => {
    const hard = saved(
      'hard.jsonl',
      ...Array.from({ length: 20 }, (_, i) => WRITE.replace('0', String(i + 2)).replace('1}', `${i % 3}}`)),
      ...[1, 0, 2, 1, 0, 2].flatMap((value) => [READ, SAW(value)]),
    );
    const { code, stdout } = await whitewater('check-history', hard, '--max-steps', '3');
    expect(code).toBe(5);
    expect(stdout).toMatch(/^UNKNOWN .*\n {2}.*--max-steps/);
    expect((await whitewater('check-history', hard, '--max-steps', '3', '--json')).histories).toMatchObject([
      { verdict: 'unknown', counterexample: null },
    ]);
  });
});

describe('what is no history is refused: exit 2, one message, nothing on standard output', () => {
  const mistakes: readonly [what: string, make: () => readonly string[], message: RegExp][] = [
    [
      'a file that is cut in a line',
      () => [saved('h.jsonl', WRITE, WRITTEN.slice(0, 20))],
      /h\.jsonl: line 2: each line must be a complete JSON object; found \{"process/,
    ],
    [
      'a vector that is cut',
      () => [saved('h.edn', '[{:process 0, :type :invoke, :f :read}', '')],
      /h\.edn: line 1: a bracket or a string is not closed/,
    ],
    [
      'a line of a log that says nothing',
      () => [saved('h.log', 'up', 'INFO  jepsen.util - 3\t:invoke')],
      /h\.log: line 2: an operation must look like 0 :invoke :read nil; found INFO/,
    ],
    [
      'an answer without a call',
      () => [saved('h.jsonl', WRITTEN)],
      /h\.jsonl: line 1: process 0 gets a result, but has no operation in progress.*\n\(read as --format json\)/,
    ],
    [
      'an operation that the model does not know',
      () => [saved('h.edn', '{:process 0 :type :invoke :f :append :value 1}'), '--model', 'cas-register'],
      /h\.edn: line 1: --model cas-register only has the operations read, write, cas; found append/,
    ],
    [
      'an operation of several models',
      () => [saved('h.edn', '{:process 0 :type :invoke :f :add :value 1}')],
      /h\.edn: line 1: several models have this operation; add --model set, set-full, counter or pn-counter; found add/,
    ],
    [
      'an operation of no model',
      () => [saved('h.edn', '{:process 0 :type :invoke :f :frobnicate :value 1}')],
      joinedPattern(
        /h\.edn: line 1: no built-in model has this operation; add /,
        /--model FILE\.js with a model of your own; found frobnicate/,
      ),
    ],
    [
      'a file of no known format',
      () => [saved('h.txt', '', 'process,type')],
      joinedPattern(
        /h\.txt: line 2: no operation found; a line with one looks like 0 :invoke /,
        /:read nil; found process,type\n.*add --format json, jepsen-log, edn, edn-lines/,
      ),
    ],
    [
      'a log without any operation',
      () => [saved('h.log', 'INFO starting', 'INFO done')],
      /h\.log: line 1: no operation found; .*found INFO starting/,
    ],
    [
      'what is no history',
      () => [saved('results.edn', '{:valid? true}')],
      /results\.edn: line 1: an operation must be a map such as/,
    ],
    [
      'a binary file of Jepsen',
      () => [saved('test.jepsen', 'JEPSEN...')],
      /test\.jepsen: this is Jepsen's binary format; give the history\.edn of the same test instead/,
    ],
    [
      'a level of another model',
      () => [good(), '--level', 'snapshot-isolation'],
      /good\.jsonl: --model kv has the levels linearizable, .*, causal; found --level snapshot-isolation/,
    ],
    [
      'a file that is no text',
      () => {
        const file = saved('h.jsonl', '');
        writeFileSync(file, Buffer.concat([Buffer.from(`${WRITE}\n`), Buffer.from([0xff, 0xfe])]));
        return [file];
      },
      /h\.jsonl: line 2: not valid UTF-8; save the file as UTF-8/,
    ],
    ['no file', () => [], /check-history needs at least one file with a recorded history/],
    [
      'an unknown format',
      () => [good(), '--format', 'jepsen'],
      /--format jepsen: no such format; did you mean jepsen-log or json\?/,
    ],
    [
      'an unknown model',
      () => [good(), '--model', 'stack'],
      /--model stack: no such model; there are register, cas-register, kv, list-append/,
    ],
    [
      'an unknown level',
      () => [good(), '--level', 'linearisable'],
      /--level linearisable: no such level; did you mean linearizable( or serializable)?\?/,
    ],
    [
      'an initial value that is no JSON',
      () => [good(), '--initial', 'zero'],
      joinedPattern(
        /--initial must be a JSON string, number, true, false or null, /,
        /such as 0 or '""', an object of them .*, or any; found zero/,
      ),
    ],
    [
      'an initial value that is no scalar',
      () => [good(), '--initial', '[1]'],
      /--initial must be a JSON .*; found \[1\]/,
    ],
    ['no steps', () => [good(), '--max-steps', '0'], /--max-steps must be a whole number from 1; found "0"/],
    [
      'an unknown option',
      () => [good(), '--modell', 'kv'],
      /check-history has no option --modell; did you mean --model/,
    ],
  ];

  test.each(mistakes)('%s', async (_what, make, message) => {
    const { code, stdout, stderr } = await whitewater('check-history', ...make(), '--json');
    expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
    expect(stderr).toMatch(message);
    expect(stderr).not.toMatch(/\n {4}at /);
  });
});

test('a folder is read as a test that Jepsen stored', async () => {
  const store = folder();
  const none = await whitewater('check-history', store);
  expect(none).toMatchObject({ code: 4, stdout: '' });
  expect(none.stderr).toMatch(
    /the folder contains no history \(history\.edn, history\.txt, jepsen\.log\); it has no files/,
  );
  mkdirSync(join(store, 'latest'));
  writeFileSync(join(store, 'latest', 'jepsen.log'), 'INFO starting\n');
  writeFileSync(join(store, 'latest', 'history.txt'), '0\t:invoke\t:read\tnil\n0\t:ok\t:read\t3\n');
  expect(await whitewater('check-history', store, '--initial', '3')).toMatchObject({ code: 0 });
  expect((await whitewater('check-history', join(store, 'latest'), '--json')).histories).toMatchObject([
    { verdict: 'violation', format: 'jepsen-log' },
  ]);
});

test('a shell completes the command and its options', async () => {
  const { stdout } = await spawned('--get-yargs-completions', 'whitewater', 'check-history', '--');
  expect(stdout).toContain('--format');
  expect((await spawned('--get-yargs-completions', 'whitewater', 'check')).stdout).toContain('check-history');
});

/** Wherever the lines break. */
function words(text: string): string {
  return text.replaceAll(/\s+/g, ' ');
}
