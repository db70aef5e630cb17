// Each anomaly has its name, and shows which levels it violates.

import { expect, test } from 'vitest';
import { parseRecording } from '../../../src/history/formats/formats.ts';
import { transactionHistory, transactionType } from '../../../src/history/formats/transaction-history.ts';
import { judgeTransactions } from '../../../src/history/transactions/transaction-judge.ts';
import type { TransactionLevel } from '../../../src/history/transactions/transaction-levels.ts';

/**
 * Transactions that all overlap, each in a process of its own unless `processes` says otherwise. `!` marks a failed
 * one, `?` one without a result.
 */
function judged(
  transactions: readonly string[],
  processes: readonly number[] = [],
): readonly [names: string, holds: readonly TransactionLevel[]] {
  const parts = transactions.map((steps, number) => ({
    steps: steps.replace(/^[!?]/, ''),
    type: steps.startsWith('!') ? ':fail' : steps.startsWith('?') ? ':info' : ':ok',
    process: processes[number] ?? number,
  }));
  const isSerial = processes.length > 0;
  const calls = parts.map(({ steps, process }) => `${process} :invoke :txn [${steps}]`);
  const results = parts.map(({ steps, type, process }) => `${process} ${type} :txn [${steps}]`);
  const lines = isSerial ? calls.flatMap((call, number) => [call, results[number] ?? '']) : [...calls, ...results];
  const parsed = parseRecording(lines.join('\n').replaceAll(/:info :txn .*/g, ':info :txn :timeout'), 'jepsen-log');
  if (!parsed.ok) throw new Error(parsed.problem.message);
  const history = transactionHistory(parsed.recording, transactionType(parsed.recording), () => null);
  if (!history.ok) throw new Error(history.problem.message);
  const { anomalies, holds } = judgeTransactions(history.history, 'strict-serializable');
  return [anomalies.map(({ name }) => name).join(), holds];
}

test.each<
  [names: string, transactions: readonly string[], holds: readonly TransactionLevel[], processes?: readonly number[]]
>([
  ['', ['[:append :x 1]', '[:r :x [1]]'], []],
  ['G0', ['[:append :x 1] [:append :y 1]', '[:append :x 2] [:append :y 2]', '[:r :x [1 2]] [:r :y [2 1]]'], []],
  ['G1a', ['![:append :x 1]', '[:r :x [1]]'], ['strong-session-read-uncommitted']],
  ['G1c', ['[:w :x 1] [:r :y 1]', '[:w :y 1] [:r :x 1]'], ['strong-session-read-uncommitted']],
  [
    'G1a,dirty-update',
    ['![:append :x 1]', '?[:append :x 2]', '[:append :x 3]', '[:r :x [1 2 3]]'],
    ['strong-session-read-uncommitted'],
  ],
  ['lost-update', ['[:r :x 1] [:w :x 2]', '[:r :x 1] [:w :x 3]', '[:w :x 1]'], ['causal']],
  [
    'G-nonadjacent',
    ['[:append :x 1]', '[:r :x [1]] [:r :y nil]', '[:append :y 1]', '[:r :y [1]] [:r :x nil]'],
    ['causal', 'strong-session-consistent-view'],
  ],
  ['G2-item', ['[:append :x 1] [:r :y nil]', '[:append :y 1] [:r :x nil]'], ['strong-session-snapshot-isolation']],
  ['G-single-process', ['[:append :x 1]', '[:r :x nil]'], ['serializable', 'strong-session-read-committed'], [0, 0]],
  ['G-single-realtime', ['[:append :x 1]', '[:r :x nil]'], ['strong-session-serializable'], [0, 1]],
  ['duplicate-elements', ['[:append :x 1]', '[:r :x [1 1]]'], []],
  ['unwritten-value', ['[:append :x 1]', '[:r :x [1 9]]'], []],
  [
    'internal',
    ['[:r :x 1] [:r :x 2]', '[:w :x 1]', '[:w :x 2]'],
    ['repeatable-read', 'strong-session-consistent-view'],
  ],
])('%s: %j', (names, transactions, holds, processes) => {
  expect(judged(transactions, processes)).toEqual([names, holds]);
});
