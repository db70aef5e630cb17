/** Models for transactions. A violation is shown as a cycle of dependencies. */
import { at } from '../../base/assert.ts';
import { tokenOf, transactionHistory } from '../formats/transaction-history.ts';
import type { Bounds } from '../judge/problem.ts';
import { type Token, tokenText, type TransactionHistory } from '../transactions/transaction.ts';
import type { RepeatedWrite } from '../transactions/transaction-facts.ts';
import {
  judgeTransactions,
  type TransactionAnomaly,
  type TransactionVerdict,
} from '../transactions/transaction-judge.ts';
import { TRANSACTION_LEVELS, type TransactionLevel } from '../transactions/transaction-levels.ts';
import { describeAccesses, searchOrder } from '../transactions/transaction-search.ts';
import type { HistoryModel, Initial } from './judged-history.ts';
import {
  type Judged,
  NOT_EMPTY,
  okVerdict,
  type ShownAnomaly,
  shownOperation,
  spansOf,
  unknownVerdict,
  withNote,
} from './verdict.ts';

export function transactionModel(name: string, type: TransactionHistory['type']): HistoryModel {
  return {
    name,
    levels: ['strict-serializable', ...TRANSACTION_LEVELS],
    hasInitial: type === 'registers',
    judge: ({ recording, options: { initial, bounds } }, given) => {
      const parsed = transactionHistory(recording, type, initialTokens(initial));
      if (!parsed.ok) return parsed;
      const level = TRANSACTION_LEVELS.find((each) => each === given) ?? 'strict-serializable';
      const { history } = parsed;
      if (type === 'lists') return judgeLevel(history, level, bounds);
      const anyStart = { ...history, initialOf: firstTokens(history) };
      if (initial.type === 'any') return judgeLevel(anyStart, level, bounds);
      const judged = judgeLevel(history, level, bounds);
      const hasUnwritten = judged.ok && judged.verdict.anomalies.some((anomaly) => anomaly.name === 'unwritten-value');
      return hasUnwritten && judgeTransactions(anyStart, level, bounds.steps).verdict === 'ok'
        ? withNote(judged, NOT_EMPTY)
        : judged;
    },
  };
}

/**
 * Derives the initial value of each register from the reads: it is the first value that no transaction wrote.
 */
function firstTokens({ transactions }: TransactionHistory): TransactionHistory['initialOf'] {
  const accesses = transactions.flatMap((transaction) => transaction.accesses);
  const nameOf = (key: Token, value: Token): string => JSON.stringify([key, value]);
  const written = new Set(
    accesses.flatMap((access) => (access.type === 'write' ? nameOf(access.key, access.value) : [])),
  );
  const first = new Map<Token, Token>();
  for (const access of accesses) {
    if (access.type === 'read' && !first.has(access.key) && !written.has(nameOf(access.key, access.seen))) {
      first.set(access.key, access.seen);
    }
  }
  return (key) => first.get(key) ?? null;
}

function initialTokens(initial: Initial): TransactionHistory['initialOf'] {
  if (initial.type === 'value') return () => tokenOf(initial.value);
  const values = new Map(initial.type === 'keys' ? initial.values : []);
  // The user writes a key such as :x without the colon.
  return (key) => tokenOf(values.get(String(key).replace(/^:|^"|"$/g, '')) ?? null);
}

function judgeLevel(history: TransactionHistory, level: TransactionLevel, bounds: Bounds): Judged {
  const judged = judgeTransactions(history, level, bounds.steps);
  const describe = (number: number): string =>
    describeAccesses(at(history.transactions, number).accesses, history.type);
  if (judged.repeated !== null) return judgeRepeated(history, level, judged.repeated, bounds);
  const count = history.transactions.filter(({ outcome }) => outcome !== 'fail').length;
  if (judged.verdict === 'ok') return okVerdict(count);
  if (judged.verdict === 'unknown') return unknownVerdict(count, 'the search for an order of the writes took too long');
  return shownTransactions(judged, history, describe);
}

/**
 * If values repeat, only the serializable levels can be judged. A history that meets one of them also meets
 * the weaker levels.
 */
function judgeRepeated(
  history: TransactionHistory,
  level: TransactionLevel,
  repeated: RepeatedWrite,
  bounds: Bounds,
): Judged {
  const lines = repeated.transactions.map((number) => at(history.transactions, number).call.line);
  const where =
    lines.length === 1
      ? `${tokenText(repeated.key)} starts with the value ${tokenText(repeated.value)}, ` +
        `which line ${lines.join()} writes again`
      : `${tokenText(repeated.value)} is written ` +
        `to ${tokenText(repeated.key)} more than once (lines ${lines.join(' and ')})`;
  const note = `Values repeat: ${where}. So an order was searched, instead of following dependencies.`;
  const count = history.transactions.filter(({ outcome }) => outcome !== 'fail').length;
  const stronger =
    level.startsWith('strong-session') || level === 'causal' ? 'strong-session-serializable' : 'serializable';
  const own = searchOrder(history, level, bounds);
  const searched = own ?? searchOrder(history, stronger, bounds);
  if (searched?.verdict === 'ok') return okVerdict(count, [note], searched.steps);
  if (searched?.verdict === 'unknown') return unknownVerdict(count, searched.unknown ?? '', [note], searched.steps);
  if (own === null || searched === null) {
    return unknownVerdict(
      count,
      `the level ${level} can only be judged if each value is written once to a key; ${where}`,
    );
  }
  const involved = (searched.counterexample?.operations ?? []).map(({ call }) =>
    history.transactions.findIndex((transaction) => transaction.call === call),
  );
  const anomaly: TransactionAnomaly = {
    name: 'no-order',
    meaning: () => 'no order of all transactions gives these answers',
    transactions: involved,
    cycle: [],
    isCertain: true,
  };
  const shown = shownTransactions(
    { verdict: 'violation', anomalies: [anomaly], holds: [], repeated: null },
    history,
    (number) => describeAccesses(at(history.transactions, number).accesses, history.type),
  );
  return shown.ok
    ? withNote({ ...shown, verdict: { ...shown.verdict, holds: null, steps: searched.steps } }, note)
    : shown;
}

/** The maximum number of anomalies that are shown in addition to the first one. */
const MOST_OTHERS = 4;

export function shownTransactions(
  { anomalies, holds }: TransactionVerdict,
  history: TransactionHistory,
  describe: (number: number) => string,
): Judged {
  const { transactions, events } = history;
  const shown = anomalies.slice(0, MOST_OTHERS + 1);
  const involved = shown.flatMap((anomaly) => [
    ...anomaly.transactions,
    ...anomaly.cycle.flatMap(({ witness }) => witness ?? []),
  ]);
  const numbers = [...new Set(involved)].sort((a, b) => a - b);
  const placeOf = (number: number): number => numbers.indexOf(number);
  const operations = numbers.map((number) => {
    const transaction = at(transactions, number);
    const { outcome } = transaction;
    return shownOperation(
      transaction,
      `${outcome === 'fail' ? 'failed: ' : ''}${describe(number)}`,
      outcome === 'open',
    );
  });
  return {
    ok: true,
    verdict: {
      verdict: 'violation',
      judged: transactions.filter(({ outcome }) => outcome !== 'fail').length,
      unknown: null,
      notes: [],
      steps: 0,
      holds,
      counterexample: { key: null, isMinimal: true, operations },
      anomalies: shown.map((anomaly) => shownAnomaly(anomaly, placeOf)),
    },
    // A failed transaction has ended, but there is no event for its answer.
    spans: spansOf(numbers, events).map(({ from, to }, place) => ({
      from,
      to: at(transactions, at(numbers, place)).outcome === 'fail' ? from + 1 : to,
    })),
  };
}

function shownAnomaly(
  { name, meaning, transactions, cycle, isCertain }: TransactionAnomaly,
  placeOf: (number: number) => number,
): ShownAnomaly {
  const naming = (number: number): string => `T${placeOf(number) + 1}`;
  const doubt = isCertain
    ? ''
    : '. The order of the writes is not certain, but every other order leads to such a cycle too';
  return {
    name,
    text: `${meaning(naming)}${doubt}`,
    operations: transactions.map(placeOf),
    cycle: cycle.map(({ from, to, type, reason }) => ({
      from: placeOf(from),
      to: placeOf(to),
      type,
      reason: reason(naming),
    })),
  };
}
