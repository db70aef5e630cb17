/** Collects the dependencies between transactions for a given order of the versions of each key. */
import { at } from '../../base/assert.ts';
import { int, type Ints, ints } from '../../base/ints.ts';
import { type Dependency, Edges } from './edges.ts';
import { Graph } from './graph.ts';
import { type Facts, INITIAL, type KeyFacts } from './transaction-facts.ts';
import type { LevelRules } from './transaction-levels.ts';

/** Some transactions of a history, with new numbers. */
export interface Part {
  readonly transactions: Ints;
  /** For each transaction of the history, its number in the part, or -1 if it is not in the part. */
  readonly numbers: Ints;
  /** The keys that these transactions access. */
  readonly keys: Ints;
}

/** Returns the whole history as a part, without the transactions in `excluded`. */
export function wholeOf(facts: Facts, excluded: ReadonlySet<number> = new Set()): Part {
  const transactions = [...facts.hasHappened.keys()];
  if (excluded.size > 0) {
    return partOf(facts, new Set(transactions.filter((transaction) => !excluded.has(transaction))));
  }
  return { transactions, numbers: transactions, keys: [...facts.keys.keys()] };
}

export function partOf({ hasHappened, keys }: Facts, chosen: ReadonlySet<number>): Part {
  const transactions = [...chosen].sort((a, b) => a - b);
  const numbers = ints(hasHappened.length, -1);
  for (const [number, transaction] of transactions.entries()) numbers[transaction] = number;
  const isTouched = ({ writers, reads }: KeyFacts): boolean =>
    writers.some((writer) => chosen.has(writer)) &&
    (writers.length > 1 || reads.some(({ reader }) => chosen.has(reader)));
  return { transactions, numbers, keys: [...keys.keys()].filter((key) => isTouched(at(keys, key))) };
}

/**
 * Returns the graph of all dependencies between transactions of the part. `orders` contains the versions of
 * each key in their order.
 */
export function graphOf(
  facts: Facts,
  part: Part,
  orders: readonly (readonly number[])[],
  rules: LevelRules,
  assumed: readonly Dependency[],
): Graph {
  const edges = new Edges();
  const nodes = addTimeOrder(facts, part, rules.order, edges);
  for (const { from, to, type, key, before, after } of assumed) {
    const [one, other] = [int(part.numbers, from), int(part.numbers, to)];
    if (one !== -1 && other !== -1) edges.add(one, other, type, key, before, after);
  }
  for (const key of part.keys) {
    addVersions(at(facts.keys, key), key, at(orders, key), part.numbers, rules.countsReads, edges);
  }
  return new Graph(part.transactions.length, nodes, edges);
}

function addVersions(
  { writers, reads }: KeyFacts,
  key: number,
  order: readonly number[],
  numbers: Ints,
  countsReads: boolean,
  edges: Edges,
): void {
  // For each version, the next version that a transaction of the part wrote. The last element is for the
  // initial version.
  const next = ints(writers.length + 1, INITIAL);
  let following = INITIAL;
  for (let place = order.length - 1; place >= 0; place--) {
    const version = int(order, place);
    next[version] = following;
    const writer = int(numbers, int(writers, version));
    if (writer === -1) continue;
    if (following !== INITIAL) edges.add(writer, int(numbers, int(writers, following)), 'ww', key, version, following);
    following = version;
  }
  if (!countsReads) return;
  next[writers.length] = following;
  for (const { reader, version } of reads) {
    const number = int(numbers, reader);
    if (number === -1) continue;
    const writer = version === INITIAL ? -1 : int(numbers, int(writers, version));
    if (writer !== -1) edges.add(writer, number, 'wr', key, version, version);
    const overwriting = int(next, version === INITIAL ? writers.length : version);
    if (overwriting !== INITIAL) {
      edges.add(number, int(numbers, int(writers, overwriting)), 'rw', key, version, overwriting);
    }
  }
}

/**
 * Adds the dependencies that follow from processes or from real time. A transaction without an answer does
 * not come before any other. Returns the number of nodes.
 */
export function addTimeOrder(
  { history: { transactions, events }, hasHappened }: Facts,
  { numbers, transactions: { length } }: Part,
  order: LevelRules['order'],
  edges: Edges,
): number {
  if (order === 'process') {
    const last = new Map<number, number>();
    for (const [transaction, { process, outcome }] of transactions.entries()) {
      const number = int(numbers, transaction);
      if (number === -1 || hasHappened[transaction] !== true) continue;
      const before = last.get(process);
      if (before !== undefined) edges.add(before, number, 'process');
      if (outcome === 'ok') last.set(process, number);
    }
  }
  let nodes = length;
  if (order !== 'realtime') return nodes;
  // Consecutive answers without a call between them share an additional node, which comes after the previous
  // such node. A call then needs only one edge in order to come after all earlier answers.
  let isCalled = true;
  for (const event of events) {
    const transaction = event < 0 ? ~event : event;
    const number = int(numbers, transaction);
    if (number === -1 || hasHappened[transaction] !== true) continue;
    if (event >= 0) {
      if (nodes > length) edges.add(nodes - 1, number, 'realtime');
      isCalled = true;
      continue;
    }
    if (isCalled) {
      if (nodes > length) edges.add(nodes - 1, nodes, 'realtime');
      nodes += 1;
      isCalled = false;
    }
    edges.add(number, nodes - 1, 'realtime');
  }
  return nodes;
}

/** Whether the order of two versions is known, and not only assumed. */
export function isKnownOrder({ ordered }: KeyFacts, before: number, after: number): boolean {
  return before < ordered || before === after || after === INITIAL;
}

/**
 * Returns the same cycle with fewer steps. If a transaction overwrote a version that had overwritten another
 * one, the two steps become one. Several steps in real time also become one.
 */
export function shortened(cycle: readonly Dependency[], transactions: number): readonly Dependency[] {
  const start = cycle.findIndex(({ from }) => from < transactions);
  let steps: Dependency[] = [];
  for (const edge of [...cycle.slice(start), ...cycle.slice(0, start)]) {
    const last = steps.at(-1);
    const joined = last === undefined ? null : joinedSteps(last, edge, transactions);
    if (joined === null) steps.push(edge);
    else steps[steps.length - 1] = joined;
  }
  for (
    let last = steps.at(-1), first = steps[0];
    steps.length > 2 && last !== undefined && first !== undefined;
    last = steps.at(-1), first = steps[0]
  ) {
    const joined = joinedSteps(last, first, transactions);
    if (joined === null) break;
    steps = [joined, ...steps.slice(1, -1)];
  }
  return steps;
}

function joinedSteps(one: Dependency, next: Dependency, transactions: number): Dependency | null {
  if (one.to >= transactions) return { ...one, to: next.to };
  const isOverwritten =
    next.type === 'ww' && one.type !== 'wr' && one.key === next.key && one.key !== -1 && one.after === next.before;
  return isOverwritten && one.witness === -1 && next.witness === -1 && one.from !== next.to
    ? { ...one, to: next.to, after: next.after }
    : null;
}
