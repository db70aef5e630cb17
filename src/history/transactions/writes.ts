/** Collects which transaction wrote which value to which key. */
import { at } from '../../base/assert.ts';
import { getOrAdd } from '../../base/maps.ts';
import type { Token, TransactionHistory } from './transaction.ts';
import type { RepeatedWrite } from './transaction-facts.ts';

export interface Write {
  readonly transaction: number;
  /** Whether it is the last write of its transaction to this key. */
  isLast: boolean;
}

/** The writes for each key and value. */
export type Writes = ReadonlyMap<Token, ReadonlyMap<Token, Write>>;

export type CollectedWrites =
  { readonly ok: true; readonly writes: Writes } | { readonly ok: false; readonly repeated: RepeatedWrite };

/**
 * Each value must be written to a key only once. A failed write of the same value does not count, because
 * clients repeat failed writes.
 */
export function collectWrites({ type, transactions, initialOf }: TransactionHistory): CollectedWrites {
  const writes = new Map<Token, Map<Token, Write>>();
  for (const [transaction, { accesses, outcome }] of transactions.entries()) {
    const last = new Map<Token, Write>();
    for (const access of accesses) {
      if (access.type !== 'write') continue;
      const { key, value } = access;
      const ofKey = getOrAdd(writes, key, () => new Map<Token, Write>());
      const other = ofKey.get(value);
      if (other !== undefined && outcome === 'fail') continue;
      if (other !== undefined && at(transactions, other.transaction).outcome !== 'fail') {
        return { ok: false, repeated: { key, value, transactions: [other.transaction, transaction] } };
      }
      if (type === 'registers' && value === initialOf(key)) {
        return { ok: false, repeated: { key, value, transactions: [transaction] } };
      }
      const write = { transaction, isLast: true };
      ofKey.set(value, write);
      const before = last.get(key);
      if (before !== undefined) before.isLast = false;
      last.set(key, write);
    }
  }
  return { ok: true, writes };
}

/** The writes of a key that no transaction wrote. */
export const NO_WRITES: ReadonlyMap<Token, Write> = new Map();
