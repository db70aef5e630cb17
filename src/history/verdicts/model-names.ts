/**
 * The names of the models and levels. They are separate from the models, so that the command line can use
 * them without loading the models.
 */
import { type Level, LEVELS } from '../judge/judgement.ts';
import { MODEL_NAMES } from '../judge/models.ts';
import { TRANSACTION_LEVELS, type TransactionLevel } from '../transactions/transaction-levels.ts';

export const HISTORY_MODELS = [
  ...MODEL_NAMES,
  'list-append',
  'rw-register',
  'set',
  'set-full',
  'counter',
  'pn-counter',
  'queue',
  'fifo-queue',
  'total-queue',
  'kafka',
  'bank',
  'mutex',
  'unique-ids',
  'long-fork',
  'etcd',
] as const;
export type HistoryModelName = (typeof HISTORY_MODELS)[number];

export type HistoryLevel = Level | TransactionLevel;
export const HISTORY_LEVELS: readonly HistoryLevel[] = [...LEVELS, ...TRANSACTION_LEVELS];
