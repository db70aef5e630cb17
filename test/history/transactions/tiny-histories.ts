// Tiny histories of transactions on a store with little isolation: each step may see a snapshot or the newest state, so
// that every anomaly occurs.

import { fc } from '@fast-check/vitest';
import { at } from '../../../src/base/assert.ts';
import type { Access, Token, Transaction, TransactionHistory } from '../../../src/history/transactions/transaction.ts';

interface Drawn {
  readonly process: number;
  readonly accesses: readonly { readonly isRead: boolean; readonly key: string; readonly lag: number }[];
  readonly outcome: Transaction['outcome'];
  readonly start: number;
  readonly length: number;
}

export function tinyHistory(type: TransactionHistory['type']): fc.Arbitrary<TransactionHistory> {
  const access = fc.record({ isRead: fc.boolean(), key: fc.constantFrom('x', 'y'), lag: fc.nat(2) });
  const transaction: fc.Arbitrary<Drawn> = fc.record({
    process: fc.nat(2),
    accesses: fc.array(access, { minLength: 1, maxLength: 3 }),
    outcome: fc.constantFrom('ok', 'ok', 'ok', 'ok', 'fail', 'open'),
    start: fc.nat(8),
    length: fc.integer({ min: 1, max: 8 }),
  });
  return fc.array(transaction, { minLength: 1, maxLength: 4 }).map((drawn) => played(drawn, type));
}

/** Carries the transactions out one after another. Reads may miss the last writes. */
function played(drawn: readonly Drawn[], type: TransactionHistory['type']): TransactionHistory {
  const order = [...drawn.keys()].sort((a, b) => at(drawn, a).start - at(drawn, b).start || a - b);
  const logs = new Map<string, Token[]>();
  let value = 0;
  const transactions = order.map((number, place): Transaction => {
    const { accesses, outcome, process } = at(drawn, number);
    const own = new Map<string, number>();
    const seen = accesses.map(({ isRead, key, lag }): Access => {
      const log = logs.get(key) ?? [];
      logs.set(key, log);
      if (!isRead) {
        value += 1;
        if (outcome !== 'fail') log.push(value);
        own.set(key, log.length);
        return { type: 'write', key, value };
      }
      const known = log.slice(0, Math.max(own.get(key) ?? 0, log.length - lag));
      return type === 'lists'
        ? { type: 'read-list', key, seen: known }
        : { type: 'read', key, seen: known.at(-1) ?? null };
    });
    const mention = { line: place + 1, time: null };
    return {
      process,
      outcome,
      accesses: outcome === 'open' ? seen.filter((access) => access.type === 'write') : seen,
      call: mention,
      answer: outcome === 'ok' ? mention : null,
    };
  });
  return {
    type,
    transactions,
    events: eventsOf(
      order.map((number) => at(drawn, number)),
      transactions,
    ),
    initialOf: () => null,
  };
}

/** Calls in their order; an answer comes when the next call of its process does at the latest. */
function eventsOf(drawn: readonly Drawn[], transactions: readonly Transaction[]): readonly number[] {
  const events: number[] = [];
  const waiting = new Map<number, number>();
  const answer = (number: number): void => {
    waiting.delete(number);
    if (transactions[number]?.outcome === 'ok') events.push(~number);
  };
  drawn.forEach(({ start, length, process }, number) => {
    for (const [other, end] of waiting) if (end <= start || at(drawn, other).process === process) answer(other);
    events.push(number);
    waiting.set(number, start + length);
  });
  for (const other of waiting.keys()) answer(other);
  return events;
}
