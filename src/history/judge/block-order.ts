/**
 * Decides whether blocks can be put in order. A block is a group of operations that must be consecutive. The
 * requirements are given by lines of operations: a block must come after the first operations of a line,
 * except for its own ones. A list of all pairs would be too long.
 */
import { at } from '../../base/assert.ts';
import { getOrAdd } from '../../base/maps.ts';

export interface Stop {
  readonly operation: number;
  /** The block of the operation, or null if it is in none. */
  readonly block: number | null;
}

/** Operation `entry` of a block must come after the first `count` stops of the line. */
export interface Need {
  readonly line: number;
  readonly count: number;
  readonly entry: number;
}

/** Operation `exit` of block `from` must come before operation `entry` of another block `to`. */
export interface Step {
  readonly from: number;
  readonly exit: number;
  readonly to: number;
  readonly entry: number;
}

/**
 * Returns a short cycle of steps that makes an order impossible, or null if the blocks can be put in order.
 * `needs` contains the needs of each block.
 */
export function findCycle(needs: readonly (readonly Need[])[], lines: readonly (readonly Stop[])[]): Step[] | null {
  const onCycle = blockOnCycle(needs, lines);
  if (onCycle === null) return null;
  const cycleThrough = cycleFinder(needs, lines);
  let shortest = cycleThrough(onCycle);
  for (const { to } of shortest) {
    const cycle = cycleThrough(to);
    if (cycle.length < shortest.length) shortest = cycle;
  }
  return shortest;
}

/**
 * Places the blocks one after the other. Each block is placed after all blocks that it needs. Ends when all
 * blocks are placed, or when none of the remaining ones can be. Returns a block that is on a cycle, or null if
 * all blocks were placed.
 */
function blockOnCycle(needs: readonly (readonly Need[])[], lines: readonly (readonly Stop[])[]): number | null {
  const linesOf = needs.map(() => new Set<number>());
  lines.forEach((stops, line) =>
    stops.forEach(({ block }) => {
      if (block !== null) at(linesOf, block).add(line);
    }),
  );
  const needsOfLines = lines.map((): [block: number, count: number][] => []);
  needs.forEach((needsOfBlock, block) =>
    needsOfBlock.forEach(({ line, count }) => {
      at(needsOfLines, line).push([block, count]);
    }),
  );
  const watches = lines.map((stops, line) => new Watch(stops, at(needsOfLines, line)));
  const isPlaced = needs.map(() => false);
  const needsLeft = needs.map(({ length }) => length);
  const ready = [...needsLeft.keys()].filter((block) => needsLeft[block] === 0);
  const isLeft = ({ block }: Stop): boolean => block !== null && !at(isPlaced, block);

  const advance = (line: number): void => {
    for (const block of at(watches, line).advance(isLeft)) {
      const left = at(needsLeft, block) - 1;
      needsLeft[block] = left;
      if (left === 0) ready.push(block);
    }
  };
  for (const line of lines.keys()) advance(line);
  for (let block = ready.pop(); block !== undefined; block = ready.pop()) {
    isPlaced[block] = true;
    for (const line of at(linesOf, block)) advance(line);
  }

  const anyNeeded = (block: number): number => {
    for (const { line, count } of at(needs, block)) {
      for (let index = at(watches, line).head; index < count; index += 1) {
        const stop = at(at(lines, line), index);
        if (stop.block !== null && stop.block !== block && isLeft(stop)) return stop.block;
      }
    }
    return block;
  };
  // Every remaining block needs another remaining block, so following the needs finally leads into a cycle.
  const seen = new Set<number>();
  let block = isPlaced.indexOf(false);
  if (block < 0) return null;
  for (; !seen.has(block); block = anyNeeded(block)) seen.add(block);
  return block;
}

/**
 * Tracks how far the stops of one line have been placed, and which blocks have what they need from this line.
 */
class Watch {
  /** The index of the first stop that is not placed yet. */
  head = 0;
  /** The index of the first such stop that belongs to a different block than the one at `head`. */
  private second = 0;
  private readonly stops: readonly Stop[];
  private readonly needs: readonly (readonly [block: number, count: number])[];
  private readonly countOf: ReadonlyMap<number, number>;
  private readonly met = new Set<number>();
  private next = 0;

  constructor(stops: readonly Stop[], needs: readonly (readonly [block: number, count: number])[]) {
    this.stops = stops;
    this.needs = [...needs].sort((one, other) => one[1] - other[1] || one[0] - other[0]);
    this.countOf = new Map(needs);
  }

  /** Returns the blocks whose need in this line has been met since the last call. */
  advance(isLeft: (stop: Stop) => boolean): number[] {
    while (this.head < this.stops.length && !isLeft(at(this.stops, this.head))) this.head += 1;
    const released: number[] = [];
    const release = (block: number) => {
      if (this.met.has(block)) return;
      this.met.add(block);
      released.push(block);
    };
    for (; this.next < this.needs.length; this.next += 1) {
      const [block, count] = at(this.needs, this.next);
      if (count > this.head) break;
      release(block);
    }
    const owner = this.stops[this.head]?.block ?? null;
    if (owner === null) return released;
    // A block does not have to wait for its own stops. The block at `head` may therefore already have what it
    // needs.
    this.second = Math.max(this.second, this.head);
    const isOther = (stop: Stop) => stop.block !== owner && isLeft(stop);
    while (this.second < this.stops.length && !isOther(at(this.stops, this.second))) this.second += 1;
    const count = this.countOf.get(owner);
    if (count !== undefined && count <= this.second) release(owner);
    return released;
  }
}

/** Returns a function that finds one of the shortest cycles through a block, which must be on a cycle. */
function cycleFinder(
  needs: readonly (readonly Need[])[],
  lines: readonly (readonly Stop[])[],
): (start: number) => Step[] {
  /** For each block, the index of its first stop in each line. */
  const firstStops = needs.map(() => new Map<number, number>());
  lines.forEach((stops, line) =>
    stops.forEach(({ block }, index) => {
      if (block !== null) getOrAdd(at(firstStops, block), line, () => index);
    }),
  );
  const stepBetween = (from: number, to: number): Step | null => {
    if (from === to) return null;
    for (const { line, count, entry } of at(needs, to)) {
      const index = at(firstStops, from).get(line);
      if (index === undefined || index >= count) continue;
      return { from, exit: at(at(lines, line), index).operation, to, entry };
    }
    return null;
  };
  return (start) => {
    const stepFrom = new Map<number, Step>();
    const queue = [start];
    const passed = lines.map(() => 0);
    for (const to of queue) {
      const closing = stepBetween(start, to);
      if (closing !== null) return pathFrom(closing, start, stepFrom);
      for (const { line, count, entry } of at(needs, to)) {
        const stops = at(lines, line);
        // The stops before this index have been visited already.
        for (let index = at(passed, line); index < count; index += 1) {
          const { block: from, operation: exit } = at(stops, index);
          if (from === null || from === start || from === to || stepFrom.has(from)) continue;
          stepFrom.set(from, { from, exit, to, entry });
          queue.push(from);
        }
        passed[line] = Math.max(at(passed, line), count);
      }
    }
    return [];
  };
}

function pathFrom(first: Step, end: number, stepFrom: ReadonlyMap<number, Step>): Step[] {
  const path = [first];
  for (let { to } = first; to !== end;) {
    const next = stepFrom.get(to);
    if (next === undefined) break;
    path.push(next);
    to = next.to;
  }
  return path;
}
