// The examples in the documentation of check-history: every kind of file can be read, the report is the quoted one, and
// the model of your own works.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, test } from 'vitest';
import type { judge } from '../../src/history/judge/judge.ts';
import type { Model } from '../../src/history/judge/model.ts';
import { folder, root, whitewater } from '../cli/program.ts';

const page = (name: string): string => readFileSync(join(root, 'docs', name), 'utf8');

/** The blocks of code in a text, without the indentation. */
function blocksOf(text: string): readonly string[] {
  return [...text.matchAll(/(?:^ {4}.*\n)+/gm)].map(([block]) => block.replaceAll(/^ {4}/gm, ''));
}

function saved(name: string, content: string): string {
  const file = join(folder(), name);
  writeFileSync(file, content);
  return file;
}

describe('docs/guides/histories.md', () => {
  const section = /\n## Files that it reads\n([^]*?)\n### /.exec(page('guides/histories.md'))?.[1] ?? '';
  const blocks = blocksOf(section);

  test('has an example of each kind of file', () => {
    expect(blocks).toHaveLength(6);
  });

  test.each(blocks)('reads %s', async (block) => {
    const { histories } = await whitewater('check-history', saved('example', block), '--json');
    expect(histories).toMatchObject([{ verdict: 'ok' }]);
    expect(histories[0]?.operations).toBeGreaterThan(0);
  });

  const lock = /```js\n([^]*?)```/.exec(page('guides/histories.md'))?.[1] ?? '';
  const lines = (...events: readonly string[]): string => events.map((event) => `{${event}}\n`).join('');
  const acquired = (client: string, process: number, token: number): string =>
    lines(
      `:process ${process} :type :invoke :f :acquire :value "${client}"`,
      `:process ${process} :type :ok :f :acquire :value ${token}`,
    );
  const released = lines(':process 0 :type :invoke :f :release :value "a"', ':process 0 :type :ok :f :release');

  test('the model of a lock judges a file', async () => {
    const model = saved('lock.mjs', lock);
    const good = await whitewater(
      'check-history',
      saved('good.edn', acquired('a', 0, 1) + released + acquired('b', 1, 5)),
      '--model',
      model,
    );
    expect(good).toMatchObject({ code: 0 });
    const bad = await whitewater(
      'check-history',
      saved('bad.edn', acquired('a', 0, 3) + released + acquired('b', 1, 2)),
      '--model',
      model,
    );
    expect(bad.code).toBe(1);
    expect(bad.stdout).toMatch(/edn, fenced-lock, linearizable[^]*a: acquire -> 3 [^]*b: acquire -> 2 /);
  });

  test('its history is a violation', async () => {
    const history = saved('lock.edn', /```edn\n([^]*?)```/.exec(page('guides/histories.md'))?.[1] ?? '');
    const { code, stdout } = await whitewater('check-history', history, '--model', saved('lock.mjs', lock));
    expect(code).toBe(1);
    expect(stdout).toMatch(/ann: acquire -> 1 [^]*bob: acquire -> 2 /);
  });

  test('the same model works with judge', async () => {
    const program = pathToFileURL(join(root, 'dist', 'index.js')).href;
    const api = (await import(program)) as { judge: typeof judge };
    const file = saved('lock.mjs', lock.replace("'whitewater'", JSON.stringify(program)));
    const { default: model } = (await import(pathToFileURL(file).href)) as { default: Model };
    const operation = (value: string, output: number) => ({
      process: 0,
      input: { f: 'acquire', value },
      output,
      isOpen: false,
      call: { line: 0, time: null },
      answer: null,
    });
    const history = { operations: [operation('a', 1), operation('b', 2)], events: [0, ~0, 1, ~1] };
    expect(api.judge(history, model, 'linearizable').verdict).toBe('violation');
  });
});

test('docs/reference/transactions.md quotes the report of its example', async () => {
  const text = page('reference/transactions.md');
  const file = saved('example.edn', /```edn\n([^]*?)```/.exec(text)?.[1] ?? '');
  const { code, stdout } = await whitewater('check-history', file);
  expect(code).toBe(1);
  expect(stdout.split('\n').slice(1).join('\n')).toBe(/```text\n([^]*?)```/.exec(text)?.[1]);
});
