/**
 * Isolation levels of transactions. They are defined by the cycles and anomalies that they forbid, which have
 * the same names as in Elle. docs/reference/transactions.md explains them.
 */
export const TRANSACTION_LEVELS = [
  'read-uncommitted',
  'read-committed',
  'consistent-view',
  'snapshot-isolation',
  'repeatable-read',
  'serializable',
  'strong-session-read-uncommitted',
  'strong-session-read-committed',
  'causal',
  'strong-session-consistent-view',
  'strong-session-snapshot-isolation',
  'strong-session-serializable',
  'strict-serializable',
] as const;
export type TransactionLevel = (typeof TRANSACTION_LEVELS)[number];

/** Anomalies that are not cycles. They involve one or two transactions. */
export type AnomalyName =
  | 'unwritten-value'
  | 'duplicate-elements'
  | 'G1a'
  | 'G1b'
  | 'dirty-update'
  | 'incompatible-order'
  | 'future-read'
  | 'internal'
  | 'lost-update';

/** The cycles of dependencies that a level forbids, by the number and the position of their rw edges. */
export type ForbiddenCycles = 'without-rw' | 'one-rw' | 'no-adjacent-rw' | 'any';

export interface LevelRules {
  readonly cycles: ForbiddenCycles;
  /** Whether dependencies between a write and its reads count. */
  readonly countsReads: boolean;
  /** The order that the level requires in addition to the dependencies. */
  readonly order: 'none' | 'process' | 'realtime';
  readonly forbids: ReadonlySet<AnomalyName>;
}

const CORRUPT: readonly AnomalyName[] = ['unwritten-value', 'duplicate-elements'];
const UNCOMMITTED: readonly AnomalyName[] = [
  ...CORRUPT,
  'G1a',
  'G1b',
  'dirty-update',
  'incompatible-order',
  'future-read',
];
const TORN: readonly AnomalyName[] = [...UNCOMMITTED, 'lost-update'];
const ALL: readonly AnomalyName[] = [...TORN, 'internal'];

const readUncommitted = rules('without-rw', CORRUPT, false);
const readCommitted = rules('without-rw', UNCOMMITTED);
const consistentView = rules('one-rw', TORN);
const snapshotIsolation = rules('no-adjacent-rw', ALL);
const serializable = rules('any', ALL);

/**
 * `causal.ts` finds the cycles that the level `causal` forbids. Only `forbids` is used from its entry here.
 */
export const LEVEL_RULES: { readonly [level in TransactionLevel]: LevelRules } = {
  'read-uncommitted': readUncommitted,
  'read-committed': readCommitted,
  'causal': { ...rules('without-rw', [...UNCOMMITTED, 'internal']), order: 'process' },
  'consistent-view': consistentView,
  'repeatable-read': rules('any', TORN),
  'snapshot-isolation': snapshotIsolation,
  serializable,
  'strong-session-read-uncommitted': { ...readUncommitted, order: 'process' },
  'strong-session-read-committed': { ...readCommitted, order: 'process' },
  'strong-session-consistent-view': { ...consistentView, order: 'process' },
  'strong-session-snapshot-isolation': { ...snapshotIsolation, order: 'process' },
  'strong-session-serializable': { ...serializable, order: 'process' },
  'strict-serializable': { ...serializable, order: 'realtime' },
};

function rules(cycles: ForbiddenCycles, forbids: readonly AnomalyName[], countsReads = true): LevelRules {
  return { cycles, countsReads, order: 'none', forbids: new Set(forbids) };
}

/** The levels directly below each level. A history that meets a level also meets those below it. */
const BELOW: { readonly [level in TransactionLevel]: readonly TransactionLevel[] } = {
  'read-uncommitted': [],
  'read-committed': ['read-uncommitted'],
  'causal': ['strong-session-read-committed'],
  'consistent-view': ['read-committed'],
  'repeatable-read': ['consistent-view'],
  'snapshot-isolation': ['consistent-view'],
  'serializable': ['snapshot-isolation', 'repeatable-read'],
  'strong-session-read-uncommitted': ['read-uncommitted'],
  'strong-session-read-committed': ['strong-session-read-uncommitted', 'read-committed'],
  'strong-session-consistent-view': ['strong-session-read-committed', 'consistent-view'],
  'strong-session-snapshot-isolation': ['strong-session-consistent-view', 'causal', 'snapshot-isolation'],
  'strong-session-serializable': ['strong-session-snapshot-isolation', 'serializable'],
  'strict-serializable': ['strong-session-serializable'],
};

export function isBelow(lower: TransactionLevel, upper: TransactionLevel): boolean {
  return BELOW[upper].some((level) => level === lower || isBelow(lower, level));
}
