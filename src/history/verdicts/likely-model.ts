/** Guesses the model for a recorded history. */
import { type Data, isList } from '../formats/data.ts';
import { type HistoryProblem, historyProblem } from '../formats/history-problem.ts';
import { isAccess, type Keying } from '../formats/keys.ts';
import type { RecordedOperation, Recording } from '../formats/recording.ts';
import { transactionType } from '../formats/transaction-history.ts';
import { registerOperation } from '../formats/value-history.ts';
import type { HistoryModelName } from './model-names.ts';

/** Operations that occur in only one model. */
const MODEL_BY_OPERATION: ReadonlyMap<string, HistoryModelName> = new Map([
  ['acquire', 'mutex'],
  ['release', 'mutex'],
  ['transfer', 'bank'],
  ['generate', 'unique-ids'],
  ['drain', 'total-queue'],
  ['etcd', 'etcd'],
  ['send', 'kafka'],
  ['poll', 'kafka'],
]);
/** Operations that several models have, but judge differently. */
const AMBIGUOUS: ReadonlyMap<string, string> = new Map([
  ['add', 'set, set-full, counter or pn-counter'],
  ['enqueue', 'queue, fifo-queue or total-queue'],
  ['dequeue', 'queue, fifo-queue or total-queue'],
]);

/**
 * Uses the names of the operations and the form of their values. Returns a problem if several models are
 * possible.
 */
export function likelyModel(recording: Recording, keying: Keying): HistoryModelName | HistoryProblem {
  const { operations } = recording;
  const names = new Set(operations.map(({ name }) => name));
  for (const name of names) {
    const model = MODEL_BY_OPERATION.get(name);
    if (model !== undefined) return model;
  }
  if (names.has('txn')) return transactionType(recording) === 'lists' ? 'list-append' : 'rw-register';
  const withSteps = operations.find(({ asked, returned }) => isSteps(asked) || isSteps(returned));
  if (withSteps !== undefined) return ambiguous(withSteps, 'rw-register or long-fork');
  const foreign = operations.find(({ name }) => registerOperation(name) === undefined);
  if (foreign === undefined) {
    return keying === 'none' && !names.has('append') && !names.has('delete') ? 'cas-register' : 'kv';
  }
  const models = AMBIGUOUS.get(foreign.name);
  return models === undefined
    ? historyProblem(
        foreign.call.line,
        'no built-in model has this operation; add --model FILE.js with a model of your own',
        foreign.name,
      )
    : ambiguous(foreign, models);
}

function ambiguous({ call, name }: RecordedOperation, models: string): HistoryProblem {
  return historyProblem(call.line, `several models have this operation; add --model ${models}`, name);
}

function isSteps(value: Data | undefined): boolean {
  return isList(value) && value.length > 0 && value.every(isAccess);
}
