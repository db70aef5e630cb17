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

interface RegisterRead {
  readonly reader: number;
  readonly key: Token;
  readonly seen: Token;
}

/** What the reads so far show about the transactions. */
interface Findings {
  readonly transactions: TransactionHistory['transactions'];
  readonly anomalies: Anomalies;
  readonly hasHappened: boolean[];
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
  const findings: Findings = { transactions, anomalies, hasHappened };
  for (const [reader, { accesses, outcome }] of transactions.entries()) {
    if (outcome !== 'ok') continue;
    const expected = new Map<Token, Token>();
    for (const [place, access] of accesses.entries()) {
      const { key } = access;
      if (access.type === 'write') expected.set(key, access.value);
      if (access.type !== 'read') continue;
      const { seen } = access;
      const read: RegisterRead = { reader, key, seen };
      const known = expected.get(key);
      const register = getOrAdd(registers, key, () => registerOf(key, NO_WRITES));
      if (known === undefined) register.outer.push({ reader, seen });
      else if (known !== seen) {
        anomalies.add(
          'internal',
          [reader],
          (name) => `${readText(read, name)}, where it had read or written ${tokenText(known)}`,
        );
      }
      expected.set(key, seen);
      if (seen !== register.initial) checkSource(read, register, findings);
      const later = accesses.slice(place + 1);
      if (later.some((each) => each.type === 'write' && each.key === key && each.value === seen)) {
        anomalies.add('future-read', [reader], (name) => `${readText(read, name)} before it wrote it`);
      }
    }
  }
  const keys = [...registers].map(([key, register]) => factsOf(key, register, hasHappened));
  return { ok: true, facts: { history, hasHappened, keys, anomalies: anomalies.all() } };
}

/** Checks the write that a read saw. Unless its transaction failed, that transaction has happened. */
function checkSource(
  read: RegisterRead,
  { writes }: Register,
  { transactions, anomalies, hasHappened }: Findings,
): void {
  const { reader, seen } = read;
  const write = writes.get(seen);
  if (write === undefined) {
    anomalies.add(
      'unwritten-value',
      [reader],
      (name) => `${readText(read, name)}, which nobody wrote${lookalikeText(seen, writes.keys())}`,
    );
    return;
  }
  const { transaction, isLast } = write;
  if (at(transactions, transaction).outcome === 'fail') {
    anomalies.add(
      'G1a',
      [transaction, reader],
      (name) => `${readText(read, name)}, which ${name(transaction)} wrote; but ${name(transaction)} failed`,
    );
    return;
  }
  hasHappened[transaction] = true;
  if (isLast || transaction === reader) return;
  anomalies.add(
    'G1b',
    [transaction, reader],
    (name) => `${readText(read, name)}, which is not the last value that ${name(transaction)} wrote`,
  );
}

function readText({ reader, key, seen }: RegisterRead, name: (transaction: number) => string): string {
  return `${name(reader)} read ${tokenText(seen)} from ${tokenText(key)}`;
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
