/**
 * Searches for an order of the versions of each key that closes no forbidden cycle. If the order is not
 * known, it assumes one that fits the times of the transactions. Each cycle that results is a combination of
 * assumptions that cannot all hold. The search ends when an order without cycles is found, or when none is
 * left.
 */
import { at } from '../../base/assert.ts';
import { int, type Ints } from '../../base/ints.ts';
import { addTo, getOrAdd } from '../../base/maps.ts';
import { Clauses, type Pair } from './clauses.ts';
import { graphOf, isKnownOrder, type Part, partOf, shortened, wholeOf } from './dependencies.ts';
import type { Dependency } from './edges.ts';
import type { Guess } from './sequence.ts';
import { type Facts, INITIAL } from './transaction-facts.ts';
import type { LevelRules } from './transaction-levels.ts';

export type Ordered =
  | { readonly type: 'possible' }
  /**
   * `isCertain` means that no other order of the writes would remove the cycle. Otherwise, every order leads
   * to some cycle of this kind.
   */
  | { readonly type: 'cycle'; readonly steps: readonly Dependency[]; readonly isCertain: boolean }
  | { readonly type: 'unknown' };

interface AssumedCycle {
  readonly steps: readonly Dependency[];
  /** The assumed orders that lead to the cycle if all of them hold. */
  readonly assumptions: readonly Pair[];
}

/** The maximum number of times that the assumptions are corrected. */
const MOST_ROUNDS = 1000;

/** Starts from a guess and improves it. The transactions in `excluded` are ignored. */
export function orderVersions(
  facts: Facts,
  rules: LevelRules,
  guess: Guess,
  steps: number,
  excluded: ReadonlySet<number> = new Set(),
): Ordered {
  if (guess.isRight) return { type: 'possible' };
  const orders = [...guess.orders];
  const result = correctOrders(orders, facts, rules, steps, wholeOf(facts, excluded));
  guess.orders = orders;
  // A history that meets this level also meets all others.
  guess.isRight = result.type === 'possible' && rules.order === 'realtime' && excluded.size === 0;
  return result;
}

/** The assumed order of the versions of each key. */
type Orders = (readonly number[])[];

/** Changes `orders` until they close no forbidden cycle. */
function correctOrders(orders: Orders, facts: Facts, rules: LevelRules, mostSteps: number, whole: Part): Ordered {
  /**
   * Transactions that were in a cycle. The orders are first corrected for these transactions alone, which is
   * faster than for the whole history.
   */
  const suspects = new Set<number>();
  const clauses = new Clauses();
  /** The cycle that led to each clause. */
  const forbidden: (readonly Dependency[])[] = [];
  const forbid = (pairs: readonly Pair[], steps: readonly Dependency[]): void => {
    clauses.forbid(pairs);
    forbidden.push(steps);
  };
  /**
   * Finds pairs that contradict neither a clause nor each other, and changes the orders accordingly. Returns
   * null if there are none.
   */
  const solve = (steps: readonly Dependency[]): readonly Pair[] | 'unknown' | null => {
    for (;;) {
      const solved = clauses.solve(usuallyIn(orders));
      if (solved === null || solved === 'unknown') return solved;
      const circles = rearrange(orders, solved);
      if (circles.length === 0) return solved;
      for (const circle of circles) forbid(circle, steps);
    }
  };

  let assumed: readonly Dependency[] = [];
  let part = whole;
  for (let round = 0; round < MOST_ROUNDS; round++) {
    const found = graphOf(facts, part, orders, rules, assumed).findCycles(rules.cycles, mostSteps);
    if (found === null) return { type: 'unknown' };
    if (found.length === 0 && part === whole) return { type: 'possible' };
    if (found.length === 0) {
      part = whole;
      continue;
    }
    const cycles = assumedCycles(found, part, facts);
    for (const { from } of cycles.flatMap(({ steps }) => steps)) suspects.add(from);
    const certain = cycles.find(({ assumptions }) => assumptions.length === 0);
    if (certain !== undefined) return { type: 'cycle', steps: certain.steps, isCertain: true };
    for (const { assumptions, steps } of cycles) forbid(assumptions, steps);
    const solved = solve(at(cycles, 0).steps);
    if (solved === 'unknown') return { type: 'unknown' };
    if (solved === null) return { type: 'cycle', steps: at(forbidden, clauses.conflict), isCertain: false };
    assumed = solved.map((pair) => edgeOf(pair, facts));
    if (part === whole) part = partOf(facts, suspects);
  }
  return { type: 'unknown' };
}

/** Returns the cycles with the assumptions that lead to them, the shortest first. */
function assumedCycles(
  cycles: readonly (readonly Dependency[])[],
  { transactions }: Part,
  { keys }: Facts,
): readonly AssumedCycle[] {
  return cycles
    .map((cycle) => {
      const steps = shortened(cycle, transactions.length).map((step) => ({
        ...step,
        from: int(transactions, step.from),
        to: int(transactions, step.to),
      }));
      const assumptions = steps.filter(
        ({ key, type, before, after }) =>
          key !== -1 && type !== 'wr' && before !== INITIAL && !isKnownOrder(at(keys, key), before, after),
      );
      return { steps, assumptions };
    })
    .sort((one, other) => one.steps.length - other.steps.length);
}

function edgeOf({ key, before, after }: Pair, { keys }: Facts): Dependency {
  const { writers } = at(keys, key);
  return { from: at(writers, before), to: at(writers, after), type: 'ww', key, before, after, witness: -1 };
}

/** Returns a function that tells whether a pair has the assumed order. */
function usuallyIn(orders: Orders): (pair: Pair) => boolean {
  const places = new Map<number, Ints>();
  return ({ key, before, after }) => {
    const found = getOrAdd(places, key, () => {
      const ofKey: Ints = [];
      for (const [place, version] of at(orders, key).entries()) ofKey[version] = place;
      return ofKey;
    });
    return int(found, before) < int(found, after);
  };
}

/**
 * Changes the orders only as far as these pairs require. Returns groups of pairs that contradict each
 * other.
 */
function rearrange(orders: Orders, pairs: readonly Pair[]): readonly (readonly Pair[])[] {
  const usually = usuallyIn(orders);
  const changed = new Set(pairs.filter((pair) => !usually(pair)).map(({ key }) => key));
  const byKey = new Map([...changed].map((key) => [key, new Map<number, Pair[]>()]));
  for (const pair of pairs) {
    const earlier = byKey.get(pair.key);
    if (earlier !== undefined) addTo(earlier, pair.after, pair);
  }
  return [...byKey].flatMap(([key, earlier]) => {
    const { order, circle } = withEarlier(at(orders, key), earlier);
    if (circle === null) orders[key] = order;
    return circle === null ? [] : [circle];
  });
}

/**
 * Returns the same versions, each after those that must come earlier. If this is impossible, `circle`
 * contains the pairs that form a cycle.
 */
function withEarlier(
  versions: readonly number[],
  earlier: ReadonlyMap<number, readonly Pair[]>,
): { readonly order: readonly number[]; readonly circle: readonly Pair[] | null } {
  const order: number[] = [];
  /** True if the version is in the order, false if it waits for earlier ones. */
  const isPlaced = new Map<number, boolean>();
  for (const start of versions) {
    const path: Pair[] = [];
    let version: number | undefined = start;
    while (version !== undefined && isPlaced.get(version) !== true) {
      isPlaced.set(version, false);
      const next: Pair | undefined = earlier.get(version)?.find(({ before }) => isPlaced.get(before) !== true);
      if (next === undefined) {
        isPlaced.set(version, true);
        order.push(version);
        version = path.pop()?.after;
      } else {
        path.push(next);
        if (isPlaced.get(next.before) === false) {
          return { order, circle: path.slice(path.findIndex(({ after }) => after === next.before)) };
        }
        version = next.before;
      }
    }
  }
  return { order, circle: null };
}
