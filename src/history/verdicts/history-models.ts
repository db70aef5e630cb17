/** All models for recorded histories. */
import { etcd, etcdMistake } from '../machines/etcd.ts';
import { fifoQueue } from '../machines/fifo-queue.ts';
import { mutex } from '../machines/mutex.ts';
import { bank } from '../workloads/bank.ts';
import { counter, pnCounter } from '../workloads/counters.ts';
import { kafka } from '../workloads/kafka.ts';
import { longFork } from '../workloads/long-fork.ts';
import { queue, totalQueue } from '../workloads/queues.ts';
import { set, setFull } from '../workloads/sets.ts';
import { uniqueIds } from '../workloads/unique-ids.ts';
import { countedModel } from './counted-model.ts';
import type { HistoryModel } from './judged-history.ts';
import type { HistoryModelName } from './model-names.ts';
import { registerModel } from './register-model.ts';
import { searchedModel } from './searched-model.ts';
import { transactionModel } from './transaction-model.ts';

export const MODELS: { readonly [name in HistoryModelName]: HistoryModel } = {
  'register': registerModel('register'),
  'cas-register': registerModel('cas-register'),
  'kv': registerModel('kv'),
  'list-append': transactionModel('list-append', 'lists'),
  'rw-register': transactionModel('rw-register', 'registers'),
  'set': countedModel('set', set),
  'set-full': countedModel('set-full', setFull, ['eventual', 'linearizable']),
  'counter': countedModel('counter', counter),
  'pn-counter': countedModel('pn-counter', pnCounter),
  'queue': countedModel('queue', queue),
  'fifo-queue': searchedModel(fifoQueue, ['enqueue', 'dequeue']),
  'total-queue': countedModel('total-queue', totalQueue),
  'kafka': countedModel('kafka', kafka),
  'bank': countedModel('bank', bank),
  'mutex': searchedModel(mutex, ['acquire', 'release']),
  'unique-ids': countedModel('unique-ids', uniqueIds),
  'long-fork': countedModel('long-fork', longFork),
  'etcd': searchedModel(etcd, ['etcd'], etcdMistake),
};
