/**
 * A graph of dependencies, which can be searched for cycles of a forbidden form. If there are no cycles, this
 * takes linear time.
 */
import { at } from '../../base/assert.ts';
import { int, type Ints, ints } from '../../base/ints.ts';
import { type Dependency, type Edges, RW } from './edges.ts';
import type { ForbiddenCycles } from './transaction-levels.ts';

/**
 * Defines which dependencies can follow each other in a cycle. A walk along the edges is in one of two
 * states. `afterRw[state]` is its state after an rw edge, or -1 if no such edge may follow.
 * `afterOther[state]` is its state after any other edge.
 */
interface Form {
  readonly start: number;
  readonly afterRw: readonly [number, number];
  readonly afterOther: readonly [number, number];
}

const FORMS: { readonly [name in ForbiddenCycles]: Form } = {
  'without-rw': { start: 0, afterRw: [-1, -1], afterOther: [0, 0] },
  /** State 1 means that the cycle already contains an rw edge. */
  'one-rw': { start: 0, afterRw: [1, -1], afterOther: [0, 1] },
  /**
   * State 1 means that the last edge was an rw edge. Every such cycle also has another edge, so that it can
   * start after that one.
   */
  'no-adjacent-rw': { start: 1, afterRw: [1, -1], afterOther: [0, 0] },
  'any': { start: 0, afterRw: [0, 0], afterOther: [0, 0] },
};

export class Graph {
  readonly edges: Edges;
  /**
   * Nodes with this number or a higher one are not transactions. They only represent the order of real time.
   */
  readonly transactions: number;
  readonly nodes: number;
  /** The outgoing edges of node n are `order[first[n]]` up to, but not including, `order[first[n + 1]]`. */
  readonly first: Ints;
  readonly order: Ints;

  constructor(transactions: number, nodes: number, edges: Edges) {
    this.transactions = transactions;
    this.nodes = nodes;
    this.edges = edges;
    const { sources } = edges;
    const first = ints(nodes + 1);
    for (let edge = 0; edge < sources.length; edge++) {
      const place = int(sources, edge) + 1;
      first[place] = int(first, place) + 1;
    }
    for (let node = 0; node < nodes; node++) first[node + 1] = int(first, node + 1) + int(first, node);
    const next = first.slice();
    const order = ints(edges.length);
    for (let edge = 0; edge < sources.length; edge++) {
      const from = int(sources, edge);
      const place = int(next, from);
      order[place] = edge;
      next[from] = place + 1;
    }
    this.first = first;
    this.order = order;
  }

  targetsOf(node: number, visit: (target: number) => void): void {
    const end = int(this.first, node + 1);
    for (let place = int(this.first, node); place < end; place++) {
      visit(int(this.edges.targets, int(this.order, place)));
    }
  }

  /**
   * Returns short cycles of the given form. They are the shortest ones if only a few transactions are
   * involved. Returns null if the search needs more than `steps`. There is no cycle only if the list is
   * empty.
   */
  findCycles(cycles: ForbiddenCycles, steps: number): readonly (readonly Dependency[])[] | null {
    // A cycle with a single rw edge has no two adjacent ones. The components must be computed with that form,
    // because the state of `one-rw` never returns to 0.
    const knots = knotsIn(this, FORMS[cycles === 'one-rw' ? 'no-adjacent-rw' : cycles]);
    if (knots.length === 0) return [];
    const cyclesIn = cycleSearch(this, FORMS[cycles], steps);
    const found: (readonly Dependency[])[] = [];
    for (const knot of knots) {
      const some = cyclesIn(knot);
      if (some === null) return found.length > 0 ? found : null;
      found.push(...some);
    }
    return found;
  }
}

/**
 * Returns the target node and the state of the walk there as one number, or -1 if the edge may not follow.
 */
function placeBehind({ edges }: Graph, edge: number, state: number, form: Form): number {
  const rules = int(edges.types, edge) === RW ? form.afterRw : form.afterOther;
  const next = state === 0 ? rules[0] : rules[1];
  return next === -1 ? -1 : 2 * int(edges.targets, edge) + next;
}

/**
 * Finds sets of nodes that are on a common cyclic walk of this form, with Tarjan's algorithm for strongly
 * connected components.
 */
function knotsIn(graph: Graph, form: Form): readonly (readonly number[])[] {
  const { nodes, first, order } = graph;
  const index = ints(2 * nodes);
  const low = ints(2 * nodes);
  const next = ints(2 * nodes);
  const isOnStack = new Uint8Array(2 * nodes);
  const stack: number[] = [];
  const path: number[] = [];
  const knots: (readonly number[])[] = [];
  let count = 0;
  const enter = (place: number): void => {
    count += 1;
    index[place] = count;
    low[place] = count;
    next[place] = int(first, place >> 1);
    isOnStack[place] = 1;
    stack.push(place);
    path.push(place);
  };
  for (let node = 0; node < nodes; node++) {
    if (int(index, 2 * node + form.start) === 0) enter(2 * node + form.start);
    while (path.length > 0) {
      const place = at(path, path.length - 1);
      const position = int(next, place);
      if (position < int(first, (place >> 1) + 1)) {
        next[place] = position + 1;
        const target = placeBehind(graph, int(order, position), place & 1, form);
        if (target === -1) continue;
        if (int(index, target) === 0) enter(target);
        else if (isOnStack[target] === 1) low[place] = Math.min(int(low, place), int(index, target));
        continue;
      }
      path.pop();
      const before = path.at(-1);
      if (before !== undefined) low[before] = Math.min(int(low, before), int(low, place));
      if (int(low, place) !== int(index, place)) continue;
      let member = stack.pop();
      isOnStack[place] = 0;
      if (member === place) continue;
      const knot = new Set([place >> 1]);
      for (; member !== undefined && member !== place; member = stack.pop()) {
        isOnStack[member] = 0;
        knot.add(member >> 1);
      }
      knots.push([...knot]);
    }
  }
  return knots;
}

/** The maximum number of cycles that are collected in each of these sets. */
const MOST_CYCLES = 200;

/**
 * Returns a function that finds the shortest cycle from each transaction of a set. It returns null if the
 * steps are used up and no cycle was found.
 */
function cycleSearch(
  graph: Graph,
  form: Form,
  mostSteps: number,
): (knot: readonly number[]) => readonly (readonly Dependency[])[] | null {
  const { first, order, edges, transactions, nodes } = graph;
  let steps = mostSteps;
  /** The number of the set that contains each node. */
  const knotOf = ints(nodes);
  let knots = 0;
  /** For each place, the last search that reached it, the previous place, and the edge between them. */
  const reachedBy = ints(2 * nodes);
  const previous = ints(2 * nodes);
  const via = ints(2 * nodes);
  let searches = 0;

  const pathTo = (origin: number): readonly Dependency[] => {
    const path: Dependency[] = [];
    let place = origin;
    do {
      path.push(edges.at(int(via, place)));
      place = int(previous, place);
    } while (place !== origin);
    return path.reverse();
  };
  /**
   * A breadth-first search. Edges to nodes that only represent real time do not count as a step, so they are
   * followed immediately.
   */
  const shortestFrom = (start: number): readonly Dependency[] | null => {
    searches += 1;
    const origin = 2 * start + form.start;
    const soon = [origin];
    const later: number[] = [];
    let next = 0;
    for (let place = soon.pop(); place !== undefined; place = soon.pop() ?? later[next++]) {
      const node = place >> 1;
      const end = int(first, node + 1);
      steps -= end - int(first, node);
      for (let position = int(first, node); position < end; position++) {
        const edge = int(order, position);
        const target = int(edges.targets, edge);
        const reached = int(knotOf, target) === knots ? placeBehind(graph, edge, place & 1, form) : -1;
        if (reached === -1) continue;
        if (target !== start && int(reachedBy, reached) === searches) continue;
        const to = target === start ? origin : reached;
        previous[to] = place;
        via[to] = edge;
        if (target === start) return pathTo(origin);
        reachedBy[reached] = searches;
        (node >= transactions ? soon : later).push(reached);
      }
    }
    return null;
  };
  return (knot) => {
    knots += 1;
    for (const node of knot) knotOf[node] = knots;
    const found: (readonly Dependency[])[] = [];
    for (const start of knot) {
      if (start >= transactions) continue;
      if (found.length >= MOST_CYCLES) break;
      if (steps <= 0) return found.length > 0 ? found : null;
      const cycle = shortestFrom(start);
      if (cycle !== null) found.push(cycle);
    }
    return found;
  };
}
