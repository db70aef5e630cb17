/**
 * Judges a bank. Clients transfer money between accounts and read all balances. The total must never change,
 * and no account may be overdrawn.
 */
import { at } from '../../base/assert.ts';
import { type Data, dataText, entriesOf, isMap, keyText } from '../formats/data.ts';
import { historyProblem } from '../formats/history-problem.ts';
import type { Recording } from '../formats/recording.ts';
import {
  enumeratedWith,
  type Finding,
  HAS,
  IS,
  numbersOf,
  WAS,
  wasAnswered,
  type Workload,
  type WorkloadOptions,
  type WorkloadVerdict,
} from './workload.ts';

export const bank: Workload = { operations: ['transfer', 'read'], judge: judgeBank };

type Balances = ReadonlyMap<string, Data>;

function judgeBank(recording: Recording, options: WorkloadOptions): WorkloadVerdict {
  const findings: Finding[] = [];
  let accounts: readonly string[] | null = null;
  /** The first read, which determines the total if the user did not set it. */
  let first: number | null = null;
  let { total } = options;
  for (const number of numbersOf(recording, 'read', wasAnswered)) {
    const { returned, answer } = at(recording.operations, number);
    if (!isMap(returned)) {
      return {
        type: 'refused',
        problem: historyProblem(
          answer?.line ?? 0,
          'a read of a bank must return a map of accounts and balances',
          dataText(returned ?? null),
        ),
      };
    }
    const balances: Balances = new Map(entriesOf(returned).map(([account, balance]) => [keyText(account), balance]));
    accounts ??= [...balances.keys()];
    first ??= number;
    const sum = sumOf(balances);
    total ??= sum;
    findings.push(...wrongBalances(balances, accounts, options.allowsNegativeBalances, number));
    if (sum !== total) {
      findings.push({
        name: 'wrong total',
        text: `the accounts hold ${sum} together, not ${total}`,
        operations: options.total === undefined ? [first, number] : [number],
      });
    }
  }
  return accounts === null ? { type: 'unknown', reason: 'the accounts were never read' } : { type: 'judged', findings };
}

function sumOf(balances: Balances): number {
  let sum = 0;
  for (const balance of balances.values()) sum += typeof balance === 'number' ? balance : 0;
  return sum;
}

function wrongBalances(
  balances: Balances,
  accounts: readonly string[],
  allowsNegative: boolean,
  number: number,
): readonly Finding[] {
  const findings: Finding[] = [];
  const add = (name: string, wrong: readonly string[], verb: readonly [string, string], what: string): void => {
    if (wrong.length > 0) {
      findings.push({
        name,
        text: `${enumeratedWith(verb, wrong, 'account', 'accounts')} ${what}`,
        operations: [number],
      });
    }
  };
  const entries = [...balances];
  add(
    'unexpected account',
    entries.filter(([account]) => !accounts.includes(account)).map(([account]) => account),
    WAS,
    'not there before',
  );
  add(
    'missing account',
    accounts.filter((account) => !balances.has(account)),
    IS,
    'missing',
  );
  add(
    'no balance',
    entries.filter(([, balance]) => typeof balance !== 'number').map(([account]) => account),
    HAS,
    'no balance',
  );
  const overdrawn = entries
    .filter(([, balance]) => typeof balance === 'number' && balance < 0)
    .map(([account]) => account);
  if (!allowsNegative) add('negative balance', overdrawn, IS, 'overdrawn (--allow-negative-balances permits that)');
  return findings;
}
