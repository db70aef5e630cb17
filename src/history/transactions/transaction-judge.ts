/**
 * Judges transactions by their dependencies. Decides whether the answers are possible at an isolation level.
 * If not, it finds the anomalies and the levels that the history still meets.
 */
import { at } from '../../base/assert.ts';
import { causalCycle } from './causal.ts';
import type { Dependency } from './edges.ts';
import { observeLists } from './lists.ts';
import { type Ordered, orderVersions } from './orders.ts';
import { observeRegisters } from './registers.ts';
import { type Guess, guessOrders } from './sequence.ts';
import { tokenText, type TransactionHistory } from './transaction.ts';
import { type CycleStep, cycleMeaning, cycleName, explainedCycle } from './transaction-explain.ts';
import { Anomalies, type Anomaly, type Facts, type Naming, type RepeatedWrite } from './transaction-facts.ts';
import { isBelow, LEVEL_RULES, TRANSACTION_LEVELS, type TransactionLevel } from './transaction-levels.ts';

export interface TransactionAnomaly {
  /** The name of the anomaly, such as `G-single` or `lost-update`. */
  readonly name: string;
  /** What happened, as a sentence without a full stop. */
  readonly meaning: (name: Naming) => string;
  /** The transactions that are involved, in the order of the cycle if there is one. */
  readonly transactions: readonly number[];
  /** Empty if the anomaly is not a cycle. */
  readonly cycle: readonly CycleStep[];
  /**
   * Whether the order of the writes in the cycle is known. If not, every other order leads to such a cycle
   * too.
   */
  readonly isCertain: boolean;
}

export interface TransactionVerdict {
  readonly verdict: 'ok' | 'violation' | 'unknown';
  /** The anomalies of a violation, the most informative first. */
  readonly anomalies: readonly TransactionAnomaly[];
  /**
   * For a violation, the strongest levels that the history still meets. Levels that these include are
   * omitted.
   */
  readonly holds: readonly TransactionLevel[];
  /**
   * A value that was written more than once, so that reads do not show which write they saw. Null if there is
   * none.
   */
  readonly repeated: RepeatedWrite | null;
}

/** The maximum number of dependencies that are followed for one level. */
const STEPS = 200_000_000;

export function judgeTransactions(
  history: TransactionHistory,
  level: TransactionLevel,
  steps = STEPS,
): TransactionVerdict {
  const observed = history.type === 'lists' ? observeLists(history) : observeRegisters(history);
  if (!observed.ok) return { verdict: 'unknown', anomalies: [], holds: [], repeated: observed.repeated };
  const facts = { ...observed.facts, anomalies: [...observed.facts.anomalies, ...lostUpdates(observed.facts)] };
  const guess = guessOrders(facts);
  // Most stores meet the strictest level. It can be checked fastest, because the times leave few orders to
  // try. The result also improves the guess for the other levels.
  const strict =
    history.type === 'registers' ? orderVersions(facts, LEVEL_RULES['strict-serializable'], guess, steps) : null;
  const ordered = strict !== null && level === 'strict-serializable' ? strict : orderFor(facts, level, guess, steps);
  const single = facts.anomalies.filter(({ type }) => LEVEL_RULES[level].forbids.has(type));
  if (single.length === 0 && ordered.type !== 'cycle') {
    return { verdict: ordered.type === 'possible' ? 'ok' : 'unknown', anomalies: [], holds: [], repeated: null };
  }
  if (history.type === 'registers') improveGuess(facts, guess, steps);
  const { holds, weakest } = weakerLevels(facts, level, guess, steps);
  const cycle = weakest ?? (ordered.type === 'cycle' ? ordered : null);
  const cycles = cycle === null ? [] : [cycleAnomaly(cycle.steps, cycle.isCertain, facts)];
  const rest = single.filter(
    ({ type }) => type !== 'lost-update' || !cycles.some(({ name }) => name === 'lost-update'),
  );
  return { verdict: 'violation', anomalies: [...cycles, ...rest.map(singleAnomaly)], holds, repeated: null };
}

function orderFor(facts: Facts, level: TransactionLevel, guess: Guess, steps: number): Ordered {
  return level === 'causal' && !guess.isRight
    ? causalCycle(facts, steps)
    : orderVersions(facts, LEVEL_RULES[level], guess, steps);
}

function cycleAnomaly(steps: readonly Dependency[], isCertain: boolean, facts: Facts): TransactionAnomaly {
  const name = cycleName(steps);
  return {
    name,
    meaning: () => cycleMeaning(name),
    transactions: steps.map(({ from }) => from),
    cycle: explainedCycle(steps, facts),
    isCertain,
  };
}

function singleAnomaly({ type, transactions, reason }: Anomaly): TransactionAnomaly {
  return { name: type, meaning: reason, transactions, cycle: [], isCertain: true };
}

/** The maximum number of cycles whose transactions are excluded from the improved guess. */
const MOST_EXCLUSIONS = 30;

/**
 * Finds orders of the writes that meet the strictest level except for a few transactions. The weaker levels
 * then need few corrections. Without the order of time, they would have to try many more orders.
 */
function improveGuess(facts: Facts, guess: Guess, steps: number): void {
  const excluded = new Set<number>();
  for (let i = 0; i < MOST_EXCLUSIONS; i++) {
    const ordered = orderVersions(facts, LEVEL_RULES['strict-serializable'], guess, steps, excluded);
    if (ordered.type !== 'cycle') return;
    for (const { from } of ordered.steps) excluded.add(from);
  }
}

interface Weaker {
  readonly holds: readonly TransactionLevel[];
  /**
   * A cycle that violates the weakest level, because it is the most informative. Null if there are only
   * anomalies without a cycle.
   */
  readonly weakest: Extract<Ordered, { type: 'cycle' }> | null;
}

/** Judges the levels below a violated one, the weakest first. */
function weakerLevels(facts: Facts, level: TransactionLevel, guess: Guess, steps: number): Weaker {
  const holds: TransactionLevel[] = [];
  const violated: TransactionLevel[] = [level];
  let weakest: Weaker['weakest'] = null;
  for (const lower of TRANSACTION_LEVELS) {
    if (lower === level || violated.some((other) => isBelow(other, lower))) continue;
    const ordered = orderFor(facts, lower, guess, steps);
    if (ordered.type === 'cycle' && lower !== 'causal' && isBelow(lower, level)) weakest ??= ordered;
    const isFree = !facts.anomalies.some(({ type }) => LEVEL_RULES[lower].forbids.has(type));
    if (ordered.type === 'possible' && isFree) holds.push(lower);
    else violated.push(lower);
  }
  return { holds: holds.filter((one) => !holds.some((other) => isBelow(one, other))), weakest };
}

/** Finds transactions that read the same version of a key and both wrote the key. */
function lostUpdates({ keys, history: { transactions } }: Facts): readonly Anomaly[] {
  const anomalies = new Anomalies();
  for (const { key, values, writers, reads } of keys) {
    const writes = new Set(writers);
    const updates = new Map<number, number>();
    for (const { reader, version } of reads) {
      if (!writes.has(reader) || at(transactions, reader).outcome !== 'ok') continue;
      const other = updates.get(version);
      updates.set(version, reader);
      const seen = version === -1 ? 'the first state' : tokenText(values[version] ?? null);
      if (other !== undefined && other !== reader) {
        anomalies.add(
          'lost-update',
          [other, reader],
          (name) =>
            `${name(other)} and ${name(reader)} read ${seen} of ${tokenText(key)}, and both wrote it, ` +
            'so one of them overwrote what it had not seen',
        );
      }
    }
  }
  return anomalies.all();
}
