/**
 * Judges transactions by searching for an order. This is for histories that write the same value more than
 * once: their reads do not show which write they saw, so there are no dependencies to follow. It supports
 * only the serializable levels.
 */
import { convertedHistory } from '../judge/converted.ts';
import type { History } from '../judge/history.ts';
import { DEFAULT_BOUNDS, judge } from '../judge/judge.ts';
import type { Judgement, Level } from '../judge/judgement.ts';
import { IMPOSSIBLE, type Model } from '../judge/model.ts';
import type { Bounds } from '../judge/problem.ts';
import { type Access, listText, type Token, tokenText, type TransactionHistory } from './transaction.ts';
import type { TransactionLevel } from './transaction-levels.ts';

type Accesses = readonly Access[];

interface Store {
  readonly values: ReadonlyMap<Token, readonly Token[]>;
  /** Identifies the store. Equal stores have equal texts. */
  readonly text: string;
}

/** The corresponding consistency level of single operations. */
const SEARCHED: { readonly [level in TransactionLevel]?: Level } = {
  'serializable': 'sequential',
  'strong-session-serializable': 'sequential',
  'strict-serializable': 'linearizable',
};

/** Returns null if a search cannot judge this level. */
export function searchOrder(
  history: TransactionHistory,
  level: TransactionLevel,
  bounds: Bounds = DEFAULT_BOUNDS,
): Judgement<Accesses, Accesses> | null {
  const searched = SEARCHED[level];
  return searched === undefined
    ? null
    : judge(operationsOf(history, level === 'serializable'), modelOf(history), searched, bounds);
}

/** `isAlone` puts each transaction into a process of its own. */
function operationsOf({ transactions, events }: TransactionHistory, isAlone: boolean): History<Accesses, Accesses> {
  return convertedHistory(transactions, events, ({ accesses, outcome, process, call, answer }, number) => {
    if (outcome === 'fail') return null;
    const isOpen = outcome === 'open';
    return {
      process: isAlone ? number : process,
      input: accesses,
      output: isOpen ? null : accesses,
      isOpen,
      call,
      answer: isOpen ? null : answer,
    };
  });
}

function modelOf({ type, initialOf }: TransactionHistory): Model<Store, Accesses, Accesses> {
  const valueOf = (store: Store, key: Token): readonly Token[] =>
    store.values.get(key) ?? (type === 'lists' ? [] : [initialOf(key)]);
  return {
    name: type === 'lists' ? 'list-append' : 'rw-register',
    initial: { values: new Map(), text: '' },
    step(store, accesses) {
      const values = new Map(store.values);
      for (const access of accesses) {
        const value = valueOf({ values, text: '' }, access.key);
        if (access.type === 'write') {
          values.set(access.key, type === 'lists' ? [...value, access.value] : [access.value]);
        } else if (!isSame(access.type === 'read' ? [access.seen] : access.seen, value)) return IMPOSSIBLE;
      }
      return accesses.some((access) => access.type === 'write') ? storeOf(values) : store;
    },
    identifyState: ({ text }) => text,
    describe: (accesses) => describeAccesses(accesses, type),
  };
}

function storeOf(values: ReadonlyMap<Token, readonly Token[]>): Store {
  const texts = [...values].map(([key, value]) => JSON.stringify([key, value]));
  return { values, text: texts.sort().join() };
}

function isSame(one: readonly Token[], other: readonly Token[]): boolean {
  return one.length === other.length && one.every((token, place) => token === other[place]);
}

/** Describes accesses as in `append x 1, read y -> [2 3]`. */
export function describeAccesses(accesses: Accesses, type: TransactionHistory['type']): string {
  if (accesses.length === 0) return 'nothing';
  return accesses
    .map((access) => {
      const key = tokenText(access.key);
      switch (access.type) {
        case 'write':
          return `${type === 'lists' ? 'append' : 'write'} ${key} ${tokenText(access.value)}`;
        case 'read':
          return `read ${key} -> ${tokenText(access.seen)}`;
        case 'read-list':
          return `read ${key} -> ${listText(access.seen)}`;
      }
    })
    .join(', ');
}
