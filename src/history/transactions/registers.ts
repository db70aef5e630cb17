/**
 * Derives facts from reads of registers. Each value is written to a key only once, so a read shows which
 * write it saw. The order of the writes is not known.
 */
import { at } from '../../base/assert.ts';
import { getOrAdd } from '../../base/maps.ts';
import { lookalikeText, type Token, tokenText, type TransactionHistory } from './transaction.ts';
import { Anomalies, INITIAL, type KeyFacts, type Observed, type Read } from './transaction-facts.ts';
import { collectWrites, NO_WRITES, type Write } from './writes.ts';

interface Register {
  readonly initial: Token;
  readonly writes: ReadonlyMap<Token, Write>;
  readonly outer: { readonly reader: number; readonly seen: Token }[];
}

export function observeRegisters(history: TransactionHistory): Observed {
  const collected = collectWrites(history);
  if (!collected.ok) return collected;
  const { transactions, initialOf } = history;
  const registerOf = (key: Token, writes: Register['writes']): Register => ({
    initial: initialOf(key),
    writes,
    outer: [],
  });
  const registers = new Map([...collected.writes].map(([key, writes]) => [key, registerOf(key, writes)]));
  const anomalies = new Anomalies();
  const hasHappened = transactions.map(({ outcome }) => outcome === 'ok');

  const checkSource = ({ writes }: Register, key: Token, seen: Token, reader: number): void => {
    const write = writes.get(seen);
    if (write === undefined) {
      anomalies.add(
        'unwritten-value',
        [reader],
        (name) =>
          `${name(reader)} read ${tokenText(seen)} from ${tokenText(key)}, ` +
          `which nobody wrote${lookalikeText(seen, writes.keys())}`,
      );
      return;
    }
    const { transaction, isLast } = write;
    if (at(transactions, transaction).outcome === 'fail') {
      anomalies.add(
        'G1a',
        [transaction, reader],
        (name) =>
          `${name(reader)} read ${tokenText(seen)} from ${tokenText(key)}, which ${name(transaction)} wrote; ` +
          `but ${name(transaction)} failed`,
      );
      return;
    }
    hasHappened[transaction] = true;
    if (isLast || transaction === reader) return;
    anomalies.add(
      'G1b',
      [transaction, reader],
      (name) =>
        `${name(reader)} read ${tokenText(seen)} from ${tokenText(key)}, ` +
        `which is not the last value that ${name(transaction)} wrote`,
    );
  };
  for (const [reader, { accesses, outcome }] of transactions.entries()) {
    if (outcome !== 'ok') continue;
    const expected = new Map<Token, Token>();
    for (const [place, access] of accesses.entries()) {
      const { key } = access;
      if (access.type === 'write') expected.set(key, access.value);
      if (access.type !== 'read') continue;
      const { seen } = access;
      const known = expected.get(key);
      const register = getOrAdd(registers, key, () => registerOf(key, NO_WRITES));
      if (known === undefined) register.outer.push({ reader, seen });
      else if (known !== seen) {
        anomalies.add(
          'internal',
          [reader],
          (name) =>
            `${name(reader)} read ${tokenText(seen)} from ${tokenText(key)}, ` +
            `where it had read or written ${tokenText(known)}`,
        );
      }
      expected.set(key, seen);
      if (seen !== register.initial) checkSource(register, key, seen, reader);
      if (
        accesses.slice(place + 1).some((later) => later.type === 'write' && later.key === key && later.value === seen)
      ) {
        anomalies.add(
          'future-read',
          [reader],
          (name) => `${name(reader)} read ${tokenText(seen)} from ${tokenText(key)} before it wrote it`,
        );
      }
    }
  }
  const keys = [...registers].map(([key, register]) => factsOf(key, register, hasHappened));
  return { ok: true, facts: { history, hasHappened, keys, anomalies: anomalies.all() } };
}

/** Only the last write of a transaction to a key counts as a version. */
function factsOf(key: Token, { initial, writes, outer }: Register, hasHappened: readonly boolean[]): KeyFacts {
  const values: Token[] = [];
  const writers: number[] = [];
  const versions = new Map<number, number>();
  for (const [value, { transaction, isLast }] of writes) {
    if (!isLast || hasHappened[transaction] !== true) continue;
    versions.set(transaction, values.push(value) - 1);
    writers.push(transaction);
  }
  const reads = outer.flatMap(({ reader, seen }): Read[] => {
    if (seen === initial) return [{ reader, version: INITIAL }];
    const version = versions.get(writes.get(seen)?.transaction ?? -1);
    return version === undefined ? [] : [{ reader, version }];
  });
  return { key, values, writers, ordered: 0, reads };
}
