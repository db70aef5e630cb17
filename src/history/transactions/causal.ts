/**
 * Checks causal consistency (Biswas & Enea 2019). A transaction has seen the earlier transactions of its
 * process, the transactions whose writes it read, and everything that these had seen. If it has seen a write
 * of a key and reads another one, the seen write came first. These orders must not form a cycle.
 */
import { at } from '../../base/assert.ts';
import { int, int32, type Ints, ints, lastUpTo } from '../../base/ints.ts';
import { addTo, getOrAdd } from '../../base/maps.ts';
import { addTimeOrder, shortened, wholeOf } from './dependencies.ts';
import { Edges } from './edges.ts';
import { Graph } from './graph.ts';
import type { Ordered } from './orders.ts';
import { type Facts, INITIAL } from './transaction-facts.ts';

/** The number of chains whose clocks are computed at the same time. */
const CHAINS_AT_ONCE = 32;

export function causalCycle(facts: Facts, steps: number): Ordered {
  const count = facts.history.transactions.length;
  const seen = new Edges();
  addTimeOrder(facts, wholeOf(facts), 'process', seen);
  addReads(facts, seen);
  const direct = new Graph(count, count, seen);
  const first = cycleIn(direct, steps);
  if (first.type !== 'possible') return first;
  // Adds the known orders of lists, and the orders that follow from what each transaction had seen.
  const all = new Edges();
  for (let edge = 0; edge < seen.length; edge++) all.copy(seen, edge);
  addKnownOrders(facts, all);
  addSeenOrders(facts, direct, all);
  return cycleIn(new Graph(count, count, all), steps);
}

function cycleIn(graph: Graph, steps: number): Ordered {
  const cycles = graph.findCycles('one-rw', steps);
  if (cycles === null) return { type: 'unknown' };
  const [shortest] = cycles.map((cycle) => shortened(cycle, graph.transactions)).sort((a, b) => a.length - b.length);
  return shortest === undefined ? { type: 'possible' } : { type: 'cycle', steps: shortest, isCertain: true };
}

function addReads({ keys }: Facts, edges: Edges): void {
  for (const [key, { writers, reads }] of keys.entries()) {
    for (const { reader, version } of reads) {
      if (version !== INITIAL) edges.add(at(writers, version), reader, 'wr', key, version, version);
    }
  }
}

/**
 * Adds the known orders of lists: appends that were read are in the order of the list, and come before all
 * others.
 */
function addKnownOrders({ keys }: Facts, edges: Edges): void {
  for (const [key, { writers, ordered }] of keys.entries()) {
    for (const [after, to] of writers.entries()) {
      const before = Math.min(after, ordered) - 1;
      if (before >= 0) edges.add(at(writers, before), to, 'ww', key, before, after);
    }
  }
}

/** The writes of one key in one chain. A chain is a process, or a single transaction without an answer. */
interface ChainWrites {
  readonly chain: number;
  /** In ascending order. */
  readonly places: Ints;
  readonly versions: Ints;
}

/**
 * Adds the orders that follow from what was seen: each write that a transaction had seen comes before the one
 * that it read. For this, it computes how many transactions of each chain every transaction had seen.
 */
function addSeenOrders(facts: Facts, seen: Graph, edges: Edges): void {
  const chained = chainsOf(facts);
  const order = topologicalOrder(seen);
  const readsOf = readsByReader(facts);
  const writesOf = facts.keys.map(({ writers }) => writesByChain(writers, chained));
  for (let first = 0; first < chained.count; first += CHAINS_AT_ONCE) {
    const clocks = new Int32Array(order.length * CHAINS_AT_ONCE);
    for (const transaction of order) {
      const own = transaction * CHAINS_AT_ONCE;
      for (const { key, version } of readsOf.get(transaction) ?? []) {
        for (const { chain, places, versions } of at(writesOf, key)) {
          if (chain < first || chain >= first + CHAINS_AT_ONCE) continue;
          const last = lastUpTo(places, int32(clocks, own + chain - first));
          if (last !== -1) addOrder(edges, at(facts.keys, key).writers, key, int(versions, last), version, transaction);
        }
      }
      const chain = int(chained.chains, transaction) - first;
      if (chain >= 0 && chain < CHAINS_AT_ONCE) clocks[own + chain] = int(chained.places, transaction);
      seen.targetsOf(transaction, (to) => {
        const other = to * CHAINS_AT_ONCE;
        for (let i = 0; i < CHAINS_AT_ONCE; i++) {
          if (int32(clocks, own + i) > int32(clocks, other + i)) clocks[other + i] = int32(clocks, own + i);
        }
      });
    }
  }
}

function addOrder(
  edges: Edges,
  writers: readonly number[],
  key: number,
  before: number,
  after: number,
  witness: number,
): void {
  const from = at(writers, before);
  // No write comes before the initial state. A transaction that read the initial state has therefore missed
  // the write.
  if (after === INITIAL) edges.add(witness, from, 'rw', key, INITIAL, before);
  else edges.add(from, at(writers, after), 'ww', key, before, after, witness);
}

/** The chain of each transaction, its place in this chain, from 1, and the number of chains. */
interface Chained {
  readonly chains: Ints;
  readonly places: Ints;
  readonly count: number;
}

function chainsOf({ history: { transactions }, hasHappened }: Facts): Chained {
  const chains = ints(transactions.length, -1);
  const places = ints(transactions.length);
  let count = 0;
  const processes = new Map<number, { readonly chain: number; length: number }>();
  for (const [number, { process, outcome }] of transactions.entries()) {
    if (hasHappened[number] !== true) continue;
    const line = (outcome === 'ok' ? processes.get(process) : undefined) ?? { chain: count++, length: 0 };
    if (outcome === 'ok') processes.set(process, line);
    line.length += 1;
    chains[number] = line.chain;
    places[number] = line.length;
  }
  return { chains, places, count };
}

function writesByChain(writers: readonly number[], { chains, places }: Chained): readonly ChainWrites[] {
  const byChain = new Map<number, ChainWrites>();
  const versions = [...writers.keys()].sort(
    (a, b) => int(places, at(writers, a)) - int(places, at(writers, b)) || a - b,
  );
  for (const version of versions) {
    const writer = at(writers, version);
    const chain = int(chains, writer);
    const writes = getOrAdd(byChain, chain, () => ({ chain, places: [], versions: [] }));
    writes.places.push(int(places, writer));
    writes.versions.push(version);
  }
  return [...byChain.values()];
}

function readsByReader({
  keys,
}: Facts): ReadonlyMap<number, readonly { readonly key: number; readonly version: number }[]> {
  const byReader = new Map<number, { readonly key: number; readonly version: number }[]>();
  for (const [key, { reads }] of keys.entries()) {
    for (const { reader, version } of reads) addTo(byReader, reader, { key, version });
  }
  return byReader;
}

function topologicalOrder(graph: Graph): readonly number[] {
  const missing = ints(graph.nodes);
  for (const to of graph.edges.targets) missing[to] = int(missing, to) + 1;
  const order = [...missing.keys()].filter((node) => missing[node] === 0);
  for (const node of order) {
    graph.targetsOf(node, (to) => {
      missing[to] = int(missing, to) - 1;
      if (missing[to] === 0) order.push(to);
    });
  }
  return order;
}
