/**
 * Derives facts from reads of lists. Each value is appended only once, so the longest read of a key shows the
 * order of its appends. Appends that no transaction read come after them, in an unknown order.
 */
import { at } from '../../base/assert.ts';
import { getOrAdd } from '../../base/maps.ts';
import {
  listText,
  lookalikeText,
  type Token,
  tokenText,
  type Transaction,
  type TransactionHistory,
} from './transaction.ts';
import { Anomalies, INITIAL, type KeyFacts, type Observed, type Read } from './transaction-facts.ts';
import { collectWrites, NO_WRITES, type Write, type Writes } from './writes.ts';

interface List {
  readonly appends: ReadonlyMap<Token, Write>;
  longest: readonly Token[];
  longestReader: number;
  /** The first reads by transactions that had not appended to the key before. */
  readonly outer: { readonly reader: number; readonly seen: readonly Token[] }[];
}

export function observeLists(history: TransactionHistory): Observed {
  const collected = collectWrites(history);
  return collected.ok ? { ok: true, facts: new Observer(history, collected.writes).facts() } : collected;
}

class Observer {
  private readonly history: TransactionHistory;
  private readonly lists: Map<Token, List>;
  private readonly anomalies = new Anomalies();
  private readonly hasHappened: boolean[];

  constructor(history: TransactionHistory, writes: Writes) {
    this.history = history;
    this.lists = new Map([...writes].map(([key, appends]) => [key, listOf(appends)]));
    this.hasHappened = history.transactions.map(({ outcome }) => outcome === 'ok');
  }

  facts(): Extract<Observed, { ok: true }>['facts'] {
    for (const [number, transaction] of this.history.transactions.entries()) {
      if (transaction.outcome === 'ok') this.observe(transaction, number);
    }
    for (const [key, list] of this.lists) this.checkElements(list.longest, key, list, list.longestReader);
    const keys = [...this.lists].map(([key, list]) => this.factsOf(key, list));
    return { history: this.history, hasHappened: this.hasHappened, keys, anomalies: this.anomalies.all() };
  }

  /**
   * Checks the reads of a transaction against its own earlier accesses, and collects what it read from other
   * transactions.
   */
  private observe({ accesses }: Transaction, reader: number): void {
    /**
     * For each key, what a read must return at this point. `isWhole` is false if only the end of the list is
     * known.
     */
    const expected = new Map<Token, { readonly items: Token[]; isWhole: boolean }>();
    for (const [place, access] of accesses.entries()) {
      const { key } = access;
      const known = expected.get(key);
      if (access.type === 'write') {
        if (known === undefined) expected.set(key, { items: [access.value], isWhole: false });
        else known.items.push(access.value);
      } else if (access.type === 'read-list') {
        const { seen } = access;
        const list = getOrAdd(this.lists, key, () => listOf(NO_WRITES));
        if (known === undefined) list.outer.push({ reader, seen });
        else if (!endsWith(seen, known.items, known.isWhole)) {
          this.anomalies.add(
            'internal',
            [reader],
            (name) =>
              `${name(reader)} read ${listText(seen)} from ${tokenText(key)}, where its own steps had left ` +
              `${known.isWhole ? '' : 'a list that ends with '}${listText(known.items)}`,
          );
        }
        this.checkFuture(accesses.slice(place + 1), key, seen, reader);
        this.addRead(list, key, seen, reader);
        expected.set(key, { items: [...seen], isWhole: true });
      }
    }
  }

  private checkFuture(later: Transaction['accesses'], key: Token, seen: readonly Token[], reader: number): void {
    const last = seen.at(-1);
    if (last === undefined) return;
    const isOwn = later.some((access) => access.type === 'write' && access.key === key && access.value === last);
    if (isOwn) {
      this.anomalies.add(
        'future-read',
        [reader],
        (name) => `${name(reader)} read ${tokenText(last)} from ${tokenText(key)} before it appended it`,
      );
    }
  }

  /** Keeps the longest read. All other reads must be a prefix of it. */
  private addRead(list: List, key: Token, seen: readonly Token[], reader: number): void {
    const { longest, longestReader } = list;
    const [shorter, longer] = seen.length <= longest.length ? [seen, longest] : [longest, seen];
    const difference = shorter.findIndex((value, place) => value !== longer[place]);
    if (difference !== -1) {
      this.anomalies.add(
        'incompatible-order',
        [longestReader, reader],
        (name) =>
          `${name(longestReader)} read ${listText(longest)} from ${tokenText(key)}, ` +
          `and ${name(reader)} read ${listText(seen)}; neither is the beginning of the other`,
      );
      this.checkElements(seen, key, list, reader);
    } else if (seen.length > longest.length) {
      list.longest = seen;
      list.longestReader = reader;
    }
    const last = seen.at(-1);
    const append = last === undefined ? undefined : list.appends.get(last);
    if (append === undefined || last === undefined || append.isLast || append.transaction === reader) return;
    this.anomalies.add(
      'G1b',
      [append.transaction, reader],
      (name) =>
        `${name(reader)} read ${listText(seen)} from ${tokenText(key)}; ` +
        `${tokenText(last)} is not the last value that ${name(append.transaction)} appended`,
    );
  }

  /** Checks where each value of a read comes from. */
  private checkElements(seen: readonly Token[], key: Token, { appends }: List, reader: number): void {
    const values = new Set<Token>();
    let failed: { readonly transaction: number; readonly value: Token } | null = null;
    for (const value of seen) {
      if (values.has(value)) {
        this.anomalies.add(
          'duplicate-elements',
          [reader],
          (name) => `${name(reader)} read ${tokenText(value)} twice in ${listText(seen)} from ${tokenText(key)}`,
        );
      }
      values.add(value);
      const append = appends.get(value);
      if (append === undefined) {
        this.anomalies.add(
          'unwritten-value',
          [reader],
          (name) =>
            `${name(reader)} read ${tokenText(value)} from ${tokenText(key)}, ` +
            `which nobody appended${lookalikeText(value, appends.keys())}`,
        );
        continue;
      }
      const { transaction } = append;
      const { outcome } = at(this.history.transactions, transaction);
      if (outcome === 'fail') {
        failed ??= { transaction, value };
        this.anomalies.add(
          'G1a',
          [transaction, reader],
          (name) =>
            `${name(reader)} read ${tokenText(value)} from ${tokenText(key)}, ` +
            `which ${name(transaction)} appended; but ${name(transaction)} failed`,
        );
        continue;
      }
      this.hasHappened[transaction] = true;
      if (failed === null) continue;
      const before = failed;
      this.anomalies.add(
        'dirty-update',
        [before.transaction, transaction],
        (name) =>
          `${name(transaction)} appended ${tokenText(value)} ` +
          `to ${tokenText(key)} behind ${tokenText(before.value)} of ${name(before.transaction)}, which failed`,
      );
    }
  }

  private factsOf(key: Token, list: List): KeyFacts {
    const values: Token[] = [];
    const writers: number[] = [];
    const places = new Map<Token, number>();
    const add = (value: Token): void => {
      const append = list.appends.get(value);
      if (append === undefined || places.has(value) || this.hasHappened[append.transaction] !== true) return;
      places.set(value, values.push(value) - 1);
      writers.push(append.transaction);
    };
    list.longest.forEach(add);
    const ordered = values.length;
    for (const value of list.appends.keys()) add(value);
    const reads = list.outer.map(({ reader, seen }): Read => ({ reader, version: versionOf(seen, places) }));
    return { key, values, writers, ordered, reads };
  }
}

function listOf(appends: ReadonlyMap<Token, Write>): List {
  return { appends, longest: [], longestReader: 0, outer: [] };
}

/** Returns the version of the last value in the list that was appended by a transaction that took effect. */
function versionOf(seen: readonly Token[], places: ReadonlyMap<Token, number>): number {
  for (let place = seen.length - 1; place >= 0; place--) {
    const version = places.get(at(seen, place));
    if (version !== undefined) return version;
  }
  return INITIAL;
}

function endsWith(seen: readonly Token[], items: readonly Token[], isWhole: boolean): boolean {
  const start = seen.length - items.length;
  return start >= 0 && !(isWhole && start > 0) && items.every((item, place) => item === seen[start + place]);
}
