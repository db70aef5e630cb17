/**
 * How many seeds and events it takes to find a mutant. A trial runs its own seeds in ascending order. For
 * each class of checkers, it notes the first violation.
 */
import { ascending, medianInterval } from '../../base/statistics.ts';
import type { CheckerClass, Violation } from '../../facts/checker.ts';
import type { ClassFigures, MutantFigures, Spread } from './kill-figures.ts';

/** The first violation of a class in one trial. */
export interface Kill {
  /** The number of seeds up to this violation, including its own. */
  readonly seeds: number;
  /** The number of events in the runs of all these seeds. */
  readonly events: number;
  readonly seed: number;
  /** The checker that reported it. */
  readonly by: string;
}

export type Trial = { readonly [name in CheckerClass]: Kill | null };

/** `sought` is the class at which a trial ends. */
export function figuresOf(trials: readonly Trial[], sought: CheckerClass = 'outcome'): MutantFigures {
  const [rule, outcome, client] = [
    classFigures(trials, 'rule'),
    classFigures(trials, 'outcome'),
    classFigures(trials, 'client'),
  ];
  const found = { rule, outcome, client }[sought];
  const killed = trials.length > 0 && found.seedsToKill.kills === trials.length;
  return { killed, by: found.by, rule, outcome, client };
}

/** The first violation that counts for this class. Violations of class `client` also count as `outcome`. */
export function firstOf(violations: readonly Violation[], name: CheckerClass): Violation | undefined {
  return violations.find(
    (violation) => violation.class === name || (name === 'outcome' && violation.class === 'client'),
  );
}

function classFigures(trials: readonly Trial[], name: CheckerClass): ClassFigures {
  const kills = trials.map((trial) => trial[name]).filter((kill) => kill !== null);
  const first = byFrequency(kills.map((kill) => kill.by));
  return {
    seedsToKill: spread(
      kills.map(({ seeds }) => seeds),
      trials.length,
    ),
    eventsToKill: spread(
      kills.map(({ events }) => events),
      trials.length,
    ),
    by: first[0]?.[0] ?? null,
    first,
  };
}

/** Statistics of `trials` values, of which only some are known. The others are higher than all known ones. */
function spread(known: readonly number[], trials: number): Spread {
  const values = ascending(known);
  const ranked = (rank: number): number | null => values[rank - 1] ?? null;
  const { low, high, confidence } = medianInterval(trials);
  return {
    median: ranked(Math.ceil(trials / 2)),
    low: ranked(low),
    high: ranked(high),
    confidence,
    max: ranked(trials),
    trials,
    kills: values.length,
    values,
  };
}

/**
 * The names with their numbers of occurrences, the most frequent first. Names with equal numbers remain in
 * order.
 */
function byFrequency(names: readonly string[]): readonly (readonly [string, number])[] {
  const counts = new Map<string, number>();
  for (const name of names) counts.set(name, (counts.get(name) ?? 0) + 1);
  return [...counts].sort(([, one], [, other]) => other - one);
}
