/**
 * Judges causal consistency of a key-value store. Each operation is treated as a transaction of its own. The
 * judge must know which write a read saw, so values that were written more than once and appends give less
 * information.
 */
import { at } from '../../base/assert.ts';
import type { History, Operation } from '../judge/history.ts';
import { verdictOf } from '../judge/judge.ts';
import { type Answer, type Call, foundBy, type Value, type ValueModel, writtenBy } from '../judge/models.ts';
import type { Bounds } from '../judge/problem.ts';
import type { Access, Token, Transaction, TransactionHistory } from '../transactions/transaction.ts';
import { judgeTransactions } from '../transactions/transaction-judge.ts';
import { shownTransactions } from './transaction-model.ts';
import { type Judged, okVerdict, unknownVerdict } from './verdict.ts';

export function judgeCausalValues(history: History<Call, Answer>, model: ValueModel, bounds: Bounds): Judged {
  const { transactions, isComplete } = transactionsOf(history, model);
  const judged = judgeTransactions(transactions, 'causal', bounds.steps);
  const count = history.operations.length;
  if (judged.verdict === 'violation') {
    const shown = shownTransactions(judged, transactions, (number) => describe(at(history.operations, number), model));
    // The remaining levels are only for transactions.
    return shown.ok ? { ...shown, verdict: { ...shown.verdict, holds: null } } : shown;
  }
  // Every sequential order is also causal, even if it is not known which write each read saw.
  if (isComplete && judged.verdict === 'ok') return okVerdict(count);
  if (verdictOf(history, model, 'sequential', bounds).verdict === 'ok') return okVerdict(count);
  return unknownVerdict(
    count,
    'The level causal needs to know who wrote what was read. ' +
      'This history writes some values more than once, appends, or has a failed compare-and-set.',
  );
}

function describe({ input, output, isOpen }: Operation<Call, Answer>, model: ValueModel): string {
  return model.describe(input, output, isOpen);
}

function transactionsOf(
  { operations, events }: History<Call, Answer>,
  model: ValueModel,
): { readonly transactions: TransactionHistory; readonly isComplete: boolean } {
  const initialOf = (key: string): Value => model.initialOf?.(key) ?? model.initial;
  const writes = new Map<string, number>();
  for (const { input } of operations) {
    const written = writtenBy(input);
    if (written !== undefined) {
      writes.set(nameOf(input.key, written), (writes.get(nameOf(input.key, written)) ?? 0) + 1);
    }
  }
  const isPlain = (key: string, value: Value): boolean =>
    (writes.get(nameOf(key, value)) ?? 0) + Number(value === initialOf(key)) < 2;
  let isComplete = true;
  const transactions = operations.map((operation, number): Transaction => {
    const { process, input, output, isOpen, call, answer } = operation;
    const { key } = input;
    const accesses: Access[] = [];
    const found = foundBy(operation);
    if (found !== undefined && isPlain(key, found)) accesses.push({ type: 'read', key, seen: tokenOf(found) });
    const written = input.type === 'cas' && !isOpen && output !== true ? undefined : writtenBy(input);
    if (written !== undefined) {
      accesses.push({
        type: 'write',
        key,
        value: isPlain(key, written) ? tokenOf(written) : `${String(tokenOf(written))} (${number})`,
      });
    }
    isComplete &&=
      input.type !== 'append' &&
      !(input.type === 'cas' && output === false) &&
      (found === undefined || isPlain(key, found));
    return { process, accesses, outcome: isOpen ? 'open' : 'ok', call, answer };
  });
  const initialToken = (key: Token): Token => tokenOf(initialOf(String(key)));
  return { transactions: { type: 'registers', transactions, events, initialOf: initialToken }, isComplete };
}

function tokenOf(value: Value): Token {
  return typeof value === 'string' ? JSON.stringify(value) : value;
}

/** Returns equal texts for equal values of the same key. */
export function nameOf(key: string, value: Value): string {
  return JSON.stringify([key, value]);
}
