// Judges tiny histories of transactions straight from the definitions, by trying everything: which open transactions
// happened, all orders of them, and all orders of the writes to each key. It shares no code with the judge that it
// checks.

import { at } from '../../../src/base/assert.ts';
import type { Token, Transaction, TransactionHistory } from '../../../src/history/transactions/transaction.ts';
import type { TransactionLevel } from '../../../src/history/transactions/transaction-levels.ts';

type State = ReadonlyMap<Token, readonly Token[]>;

interface Edge {
  from: number;
  to: number;
  isRw: boolean;
}

export function holds(history: TransactionHistory, level: TransactionLevel): boolean {
  const { transactions } = history;
  const open = [...transactions.keys()].filter((number) => transactions[number]?.outcome === 'open');
  return subsets(open).some((chosen) => {
    const happened = [...transactions.keys()].filter(
      (number) => transactions[number]?.outcome === 'ok' || chosen.includes(number),
    );
    const before = earlier(history, level);
    if (level.endsWith('serializable')) {
      return permutations(happened).some((order) => respects(order, before) && replays(order, history));
    }
    return level.endsWith('snapshot-isolation')
      ? hasSnapshots(happened, before, history)
      : hasOrders(happened, before, history, level);
  });
}

/** Whether one transaction must come before another whatever they did. */
function earlier(
  { transactions, events }: TransactionHistory,
  level: TransactionLevel,
): (a: number, b: number) => boolean {
  const isProcess = level === 'causal' || level.startsWith('strong-session');
  return (a, b) => {
    if (transactions[a]?.outcome !== 'ok') return false;
    if (isProcess) return transactions[a].process === transactions[b]?.process && a < b;
    return level === 'strict-serializable' && events.indexOf(~a) < events.indexOf(b);
  };
}

function respects(order: readonly number[], before: (a: number, b: number) => boolean): boolean {
  return order.every((b, place) => order.slice(place + 1).every((a) => !before(a, b)));
}

const isList = (history: TransactionHistory): boolean => history.type === 'lists';
const valueOf = (state: State, key: Token, history: TransactionHistory): readonly Token[] =>
  state.get(key) ?? (isList(history) ? [] : [history.initialOf(key)]);

/** The state after a transaction, or null if it can't have been answered so. */
function execute({ accesses }: Transaction, state: State, history: TransactionHistory): State | null {
  const next = new Map(state);
  for (const access of accesses) {
    const value = valueOf(next, access.key, history);
    if (access.type === 'write') next.set(access.key, isList(history) ? [...value, access.value] : [access.value]);
    else if (JSON.stringify([access.seen].flat()) !== JSON.stringify(value)) return null;
  }
  return next;
}

function replays(order: readonly number[], history: TransactionHistory): boolean {
  let state: State | null = new Map();
  for (const number of order) state = state === null ? null : execute(at(history.transactions, number), state, history);
  return state !== null;
}

/** Each transaction reads a snapshot, and commits unless somebody wrote one of its keys since. */
function hasSnapshots(
  happened: readonly number[],
  before: (a: number, b: number) => boolean,
  history: TransactionHistory,
): boolean {
  const go = (state: State, started: ReadonlyMap<number, State>, committed: readonly number[]): boolean => {
    if (committed.length === happened.length) return true;
    return happened.some((number) => {
      if (committed.includes(number)) return false;
      const snapshot = started.get(number);
      if (snapshot === undefined) {
        return (
          happened.every((other) => committed.includes(other) || !before(other, number)) &&
          go(state, new Map([...started, [number, state]]), committed)
        );
      }
      const transaction = at(history.transactions, number);
      const result = execute(transaction, snapshot, history);
      const written = transaction.accesses.filter(({ type }) => type === 'write').map(({ key }) => key);
      if (result === null || written.some((key) => snapshot.get(key) !== state.get(key))) return false;
      return go(new Map([...state, ...written.map((key) => [key, result.get(key) ?? []] as const)]), started, [
        ...committed,
        number,
      ]);
    });
  };
  return go(new Map(), new Map(), []);
}

/** Levels that are defined by the cycles that they forbid, for some order of the writes to each key. */
function hasOrders(
  happened: readonly number[],
  before: (a: number, b: number) => boolean,
  history: TransactionHistory,
  level: TransactionLevel,
): boolean {
  const writes = new Map<Token, { value: Token; writer: number }[]>();
  for (const writer of happened) {
    for (const access of at(history.transactions, writer).accesses) {
      if (access.type !== 'write') continue;
      const others = (writes.get(access.key) ?? []).filter((write) => isList(history) || write.writer !== writer);
      writes.set(access.key, [...others, { value: access.value, writer }]);
    }
  }
  const keys = [...writes.keys()];
  const time: Edge[] = happened.flatMap((from) =>
    happened.filter((to) => before(from, to)).map((to) => ({ from, to, isRw: false })),
  );
  const choose = (place: number, orders: ReadonlyMap<Token, readonly { value: Token; writer: number }[]>): boolean => {
    const key = keys[place];
    if (key !== undefined) {
      return permutations(writes.get(key) ?? []).some((order) => choose(place + 1, new Map([...orders, [key, order]])));
    }
    const edges = dependencies(happened, orders, history, level);
    return edges !== null && isAllowed([...time, ...edges], happened, before, history, level);
  };
  return choose(0, new Map());
}

/** Null: a read does not fit the order, or read what was not committed. */
function dependencies(
  happened: readonly number[],
  orders: ReadonlyMap<Token, readonly { value: Token; writer: number }[]>,
  history: TransactionHistory,
  level: TransactionLevel,
): readonly Edge[] | null {
  const countsReads = !level.endsWith('read-uncommitted');
  const edges: Edge[] = [];
  const add = (from: number, to: number, isRw: boolean): void => {
    if (from !== to) edges.push({ from, to, isRw });
  };
  for (const order of orders.values()) {
    order.forEach(({ writer }, place) => order.slice(place + 1).forEach((later) => add(writer, later.writer, false)));
  }
  for (const reader of happened) {
    const { accesses, outcome } = at(history.transactions, reader);
    if (outcome !== 'ok') continue;
    for (const [place, access] of accesses.entries()) {
      if (access.type === 'write') continue;
      const { key } = access;
      const order = orders.get(key) ?? [];
      const values = order.map(({ value }) => value);
      const seen: readonly Token[] =
        access.type === 'read'
          ? access.seen === history.initialOf(key)
            ? []
            : values.slice(0, values.indexOf(access.seen) + 1)
          : access.seen;
      if (access.type === 'read' && access.seen !== history.initialOf(key) && !values.includes(access.seen)) {
        // A value that a transaction overwrote itself.
        const isOwn = accesses
          .slice(0, place)
          .some((own) => own.type === 'write' && own.key === key && own.value === access.seen);
        if (isOwn || !countsReads) continue;
        return null;
      }
      if (seen.some((value, i) => value !== values[i])) return null;
      const last = order[seen.length - 1];
      if (
        countsReads &&
        accesses.slice(place).some((own) => own.type === 'write' && own.key === key && own.value === last?.value)
      ) {
        return null;
      }
      const isFirst = !accesses.slice(0, place).some((earlierOne) => earlierOne.key === key);
      if (
        countsReads &&
        isList(history) &&
        last !== undefined &&
        last.writer !== reader &&
        order.slice(seen.length).some(({ writer }) => writer === last.writer)
      ) {
        return null;
      }
      if (!isFirst || !countsReads) continue;
      if (last !== undefined) add(last.writer, reader, false);
      for (const next of order.slice(seen.length)) add(reader, next.writer, true);
    }
  }
  return edges;
}

function isAllowed(
  edges: readonly Edge[],
  happened: readonly number[],
  before: (a: number, b: number) => boolean,
  history: TransactionHistory,
  level: TransactionLevel,
): boolean {
  if (level === 'causal') return isCausal(edges, happened, before, history);
  const most = level === 'repeatable-read' ? Infinity : level.endsWith('consistent-view') ? 1 : 0;
  const walk = (start: number, node: number, path: readonly number[], rw: number): boolean =>
    edges.some(({ from, to, isRw }) => {
      if (from !== node || rw + Number(isRw) > most) return false;
      if (to === start) return true;
      return !path.includes(to) && walk(start, to, [...path, to], rw + Number(isRw));
    });
  return !happened.some((start) => walk(start, start, [start], 0));
}

/**
 * The writes to each key are in an order that agrees with what each transaction had seen, and so are all transactions
 * together.
 */
function isCausal(
  edges: readonly Edge[],
  happened: readonly number[],
  before: (a: number, b: number) => boolean,
  history: TransactionHistory,
): boolean {
  const seen = edges.filter(({ isRw, from, to }) => !isRw && (before(from, to) || readsFrom(to, from, history)));
  const reach = (from: number, to: number, visited: readonly number[] = []): boolean =>
    seen.some(
      (edge) =>
        edge.from === from &&
        !visited.includes(edge.to) &&
        (edge.to === to || reach(edge.to, to, [...visited, edge.to])),
    );
  if (
    edges.some(({ isRw, from, to }) => isRw && reach(to, from)) ||
    !happened.every((number) => isConsistent(at(history.transactions, number), history))
  ) {
    return false;
  }
  const all = edges.filter(({ isRw }) => !isRw);
  return permutations(happened).some((order) => all.every(({ from, to }) => order.indexOf(from) < order.indexOf(to)));
}

/** Each read of a key but the first returns what the transaction had read or written itself. */
function isConsistent({ accesses }: Transaction, history: TransactionHistory): boolean {
  return ['x', 'y'].every((key) => {
    const own = accesses.filter((access) => access.key === key);
    const [first] = own.filter((access) => access.type !== 'write');
    if (first === undefined) return true;
    const written = own.slice(0, own.indexOf(first)).map((access) => (access.type === 'write' ? access.value : null));
    const seen = [first.seen].flat();
    const start = isList(history)
      ? seen.slice(0, Math.max(0, seen.length - written.length))
      : written.length > 0
        ? [null]
        : seen;
    return (
      execute(
        { process: 0, accesses: own, outcome: 'ok', call: { line: 1, time: null }, answer: null },
        new Map([[key, start]]),
        history,
      ) !== null
    );
  });
}

function readsFrom(reader: number, writer: number, { transactions }: TransactionHistory): boolean {
  const { accesses, outcome } = at(transactions, reader);
  return (
    outcome === 'ok' &&
    accesses.some(
      (access, place) =>
        access.type !== 'write' &&
        !accesses.slice(0, place).some(({ key }) => key === access.key) &&
        at(transactions, writer).accesses.some(
          (write) => write.type === 'write' && write.key === access.key && write.value === [access.seen].flat().at(-1),
        ),
    )
  );
}

function subsets<T>(items: readonly T[]): readonly (readonly T[])[] {
  return items.reduce<readonly (readonly T[])[]>((all, item) => [...all, ...all.map((some) => [...some, item])], [[]]);
}

function permutations<T>(items: readonly T[]): readonly (readonly T[])[] {
  if (items.length === 0) return [[]];
  return items.flatMap((item, place) => permutations(items.toSpliced(place, 1)).map((rest) => [item, ...rest]));
}
