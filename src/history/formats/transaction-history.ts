/**
 * Converts a recording to transactions, which are lists of steps such as `[:append 5 1]`, `[:w 5 1]` and
 * `[:r 5 nil]`.
 */
import type { Access, Token, Transaction, TransactionHistory } from '../transactions/transaction.ts';
import { type Data, dataText, isList, wordOf } from './data.ts';
import { type HistoryProblem, historyProblem, type Readable } from './history-problem.ts';
import { isAccess } from './keys.ts';
import type { RecordedOperation, Recording } from './recording.ts';

export type ParsedTransactions = Readable<{ readonly history: TransactionHistory }>;

/** The names of writes to lists and to registers. */
const WRITES: { readonly [type in TransactionHistory['type']]: ReadonlySet<string> } = {
  lists: new Set(['append']),
  registers: new Set(['w', 'write']),
};

export function transactionHistory(
  { operations, events }: Recording,
  type: TransactionHistory['type'],
  initialOf: (key: Token) => Token,
): ParsedTransactions {
  const transactions: Transaction[] = [];
  for (const operation of operations) {
    const accesses = accessesOf(operation, type);
    if ('message' in accesses) return { ok: false, problem: accesses };
    const { process, result, call, answer } = operation;
    transactions.push({
      process,
      accesses,
      outcome: result === 'ok' || result === 'fail' ? result : 'open',
      call,
      answer,
    });
  }
  return { ok: true, history: { type, transactions, events, initialOf } };
}

/** Returns equal tokens for equal values. Strings get quotation marks, so that they differ from names. */
export function tokenOf(data: Data): Token {
  if (typeof data === 'string') return `"${data}"`;
  return typeof data === 'object' && data !== null ? dataText(data) : data;
}

/** Returns `lists` if any step appends to a list or reads one, otherwise `registers`. */
export function transactionType({ operations }: Recording): TransactionHistory['type'] {
  const hasLists = (value: Data | undefined): boolean =>
    isList(value) && value.some((step) => isAccess(step) && (isList(step[2]) || wordOf(step[0]) === 'append'));
  return operations.some(({ asked, returned }) => hasLists(asked) || hasLists(returned)) ? 'lists' : 'registers';
}

/**
 * Returns the steps of a transaction. Reads are included only if it was answered, because only the result
 * contains their values.
 */
function accessesOf(
  { asked, returned, result, call, answer }: RecordedOperation,
  type: TransactionHistory['type'],
): readonly Access[] | HistoryProblem {
  const wasAnswered = result === 'ok';
  const steps = wasAnswered ? returned : asked;
  const line = (wasAnswered ? answer?.line : undefined) ?? call.line;
  // A transaction without steps can be written as nil.
  if (steps === null || steps === undefined) {
    return steps === null && !(isList(asked) && asked.length > 0)
      ? []
      : historyProblem(line, 'a transaction must have a value such as [[:r 1 nil] [:append 2 3]]');
  }
  if (!isList(steps)) {
    return historyProblem(line, 'a transaction must be a list of steps such as [:r 1 nil]', dataText(steps));
  }
  const accesses: Access[] = [];
  for (const step of steps) {
    if (!isList(step) || step.length < 2 || step.length > 3) {
      return historyProblem(line, 'a step of a transaction must look like [:r 1 nil]', dataText(step));
    }
    const [name, key = null, value = null] = step;
    const word = wordOf(name) ?? '';
    if (WRITES[type].has(word)) accesses.push({ type: 'write', key: tokenOf(key), value: tokenOf(value) });
    else if (word !== 'r' && word !== 'read') {
      return historyProblem(
        line,
        `a step of a transaction on ${type} must be ${type === 'lists' ? ':r or :append' : ':r or :w'}`,
        dataText(step),
      );
    } else if (!wasAnswered) continue;
    else if (type === 'registers') accesses.push({ type: 'read', key: tokenOf(key), seen: tokenOf(value) });
    else if (value === null || isList(value)) {
      accesses.push({ type: 'read-list', key: tokenOf(key), seen: value === null ? [] : value.map(tokenOf) });
    } else return historyProblem(line, 'a read must return a list', dataText(step));
  }
  return accesses;
}
