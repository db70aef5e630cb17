/**
 * Measures the processor time and the memory that `check-history` needs for large files, as a separate
 * process. A tenth of each file is measured too, to show how the time grows.
 */
import { spawnSync } from 'node:child_process';
import { appendFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { at } from '../../src/base/assert.ts';
import { Stream } from '../../src/base/random.ts';
import { longHistory } from '../../test/support/long-history.ts';

/** A module that prints the resource usage of the process when it ends. */
const REPORT =
  'data:text/javascript,process.on("exit",()=>{const u=process.resourceUsage();process.stderr.write(`usage ' +
  '${u.userCPUTime+u.systemCPUTime} ${u.maxRSS}`)})';

export function measureFiles(print: (line: string) => void): void {
  const folder = mkdtempSync(join(tmpdir(), 'whitewater-bench-'));
  print('check-history as a process: processor time and memory, and the same for a tenth of the file');
  try {
    for (const [what, write, count] of FILES) {
      const [whole, tenth] = [count, count / 10].map((operations) => {
        const file = join(folder, `${operations}.${what.startsWith('JSON') ? 'jsonl' : 'edn'}`);
        writeFileSync(file, '');
        const add = (text: string): void => appendFileSync(file, text);
        write(operations, add);
        const figure = measure(file);
        rmSync(file);
        return figure;
      });
      print(`  ${what.padEnd(52)} ${whole ?? ''}   (${tenth ?? ''})`);
    }
  } finally {
    rmSync(folder, { recursive: true });
  }
}

const FILES: readonly (readonly [
  what: string,
  write: (operations: number, add: (text: string) => void) => void,
  count: number,
])[] = [
  ['EDN, 1,000,000 operations on 100 registers', (count, add) => writeRegisters(count, 'edn', add), 1_000_000],
  ['JSON lines, 1,000,000 operations on 100 registers', (count, add) => writeRegisters(count, 'json', add), 1_000_000],
  ['EDN, 100,000 transactions of list-append', writeTransactions, 100_000],
];

function measure(file: string): string {
  const { stdout, stderr } = spawnSync(
    process.execPath,
    ['--import', REPORT, join('dist', 'cli', 'main.js'), 'check-history', file],
    { encoding: 'utf8' },
  );
  const [, micros = '', kilobytes = ''] = /usage (\d+) (\d+)$/.exec(stderr) ?? [];
  return (
    `${stdout.split(' ', 1).join()} ${(Number(micros) / 1e6).toFixed(1).padStart(5)} ` +
    `s ${(Number(kilobytes) / 1e6).toFixed(2)} GB`
  );
}

function writeRegisters(count: number, format: 'edn' | 'json', add: (text: string) => void): void {
  const { operations, events } = longHistory(1, {
    operations: count,
    concurrency: 10,
    keys: 100,
    values: 0,
    openPpm: 0,
    wrong: 0,
  });
  let text = '';
  for (const [place, event] of events.entries()) {
    const { process, input, output } = at(operations, event < 0 ? ~event : event);
    const value = input.type === 'write' ? input.value : event < 0 ? output : null;
    const type = event < 0 ? 'ok' : 'invoke';
    text +=
      format === 'json'
        ? `${JSON.stringify({ process, type, operation: input.type, key: input.key, value, time: place * 1000 })}\n`
        : `{:index ${place}, :time ${place * 1000}, :type :${type}, :process ${process}, :f :${input.type}, ` +
          `:value [${JSON.stringify(input.key)} ${value === null ? 'nil' : JSON.stringify(value)}]}\n`;
    if (text.length < 1e7 && place < events.length - 1) continue;
    add(text);
    text = '';
  }
}

/** Writes transactions of ten parallel clients, with up to four operations on ten keys each. */
function writeTransactions(count: number, add: (text: string) => void): void {
  const stream = new Stream('transactions');
  const lists = new Map<number, number[]>();
  const keys = Array.from({ length: 10 }, (_, key) => key);
  const waiting = new Map<
    number,
    { readonly steps: readonly (readonly [key: number, value: number | null])[]; result: string | null }
  >();
  let started = 0;
  let text = '';
  while (started < count || waiting.size > 0) {
    const process = stream.below(10);
    const transaction = waiting.get(process);
    if (transaction === undefined) {
      if (started === count) continue;
      started += 1;
      const steps = Array.from({ length: 1 + stream.below(4) }, (_, step) => {
        const place = stream.below(keys.length);
        const key = at(keys, place);
        const isRead = stream.below(2) === 0;
        if (!isRead && started % 32 === 0) keys[place] = Math.max(...keys) + 1;
        return [key, isRead ? null : started * 10 + step] as const;
      });
      waiting.set(process, { steps, result: null });
      const written = steps.map(([key, value]) => (value === null ? `[:r ${key} nil]` : `[:append ${key} ${value}]`));
      text += `{:type :invoke, :f :txn, :process ${process}, :value [${written.join(' ')}]}\n`;
    } else if (transaction.result === null) {
      transaction.result = transaction.steps
        .map(([key, value]) => {
          const list = lists.get(key) ?? [];
          lists.set(key, list);
          if (value === null) return `[:r ${key} [${list.join(' ')}]]`;
          list.push(value);
          return `[:append ${key} ${value}]`;
        })
        .join(' ');
    } else {
      waiting.delete(process);
      text += `{:type :ok, :f :txn, :process ${process}, :value [${transaction.result}]}\n`;
    }
    if (text.length < 1e7) continue;
    add(text);
    text = '';
  }
  add(text);
}
