/**
 * Judges a history in almost linear time, without searching through the orders of its writes. This is
 * possible if the values show which operation left the state that each operation found. An operation and
 * those that found its state form a cluster. Clusters that are connected by a compare-and-set form a block,
 * whose operations must be consecutive. There is a valid order unless a block contradicts itself or blocks
 * need each other in a cycle (Gibbons & Korach, "Testing shared memories", 1997).
 */
import { at, present } from '../../base/assert.ts';
import { findCycle, type Need, type Step, type Stop } from './block-order.ts';
import type { Operation } from './history.ts';
import { identityOf } from './identity.ts';
import type { Model } from './model.ts';
import type { Precedence } from './problem.ts';
import { BEGINNING, effectsOf, possibleSourcesOf, Sources } from './sources.ts';

export type Decision =
  | { readonly type: 'explained' }
  /**
   * Indexes of operations that have no valid order, even if the results of all others are treated as unknown.
   */
  | { readonly type: 'violation'; readonly operations: readonly number[] };

/**
 * `operations` must be on one key. Operations whose source is ambiguous are ignored, which cannot cause a
 * false violation. If such operations exist and there is no violation, the function returns null, and a
 * search must decide.
 */
export function decideByClusters<State, Input, Output>(
  operations: readonly Operation<Input, Output>[],
  precedence: Precedence,
  model: Model<State, Input, Output>,
): Decision | null {
  const effects = effectsOf(operations, model);
  if (effects === null) return null;
  const sources = new Sources(operations, effects, identityOf(model.initial, model));
  const conflict = sources.contradiction ?? findConflict(sources, precedence);
  if (conflict === null) return sources.areAllKnown ? { type: 'explained' } : null;
  const possibleSources = possibleSourcesOf(sources.statesBehind(conflict), operations, model);
  const involved = new Set([...conflict, ...possibleSources]);
  return { type: 'violation', operations: [...involved].sort((one, other) => one - other) };
}

/** For each line, the largest number of its operations that an operation of the block must come after. */
type Needs = Map<number, Need>;

/** Returns operations that cannot be put in order, or null. */
function findConflict(sources: Sources, precedence: Precedence): readonly number[] | null {
  const places = new Places(sources);
  const { ring, rivals } = places;
  if (ring !== null) return [sources.witnessOf(ring)];
  if (rivals !== null) return rivals.map((number) => sources.witnessOf(number));

  /**
   * Returns the operations that are needed, in addition to `other`, to prove the position of `number` in
   * their block. None are needed if `other` found the state that `number` left.
   */
  const sufficientFor = (number: number, other: number): readonly number[] => {
    const { needs, avoids, leaves } = at(sources.effects, number);
    const witness = sources.witnessOf(number);
    const isBlind = needs === undefined && avoids === undefined;
    const isBehind = other !== BEGINNING && places.rankOf(other) > places.rankOf(number);
    return leaves !== undefined && isBehind && (isBlind || witness !== number) ? [] : [witness];
  };
  const inversion = findInversion(places, precedence);
  if (inversion !== null) return [inversion.member, ...sufficientFor(inversion.entry, inversion.member)];
  const cycle = findCircle(places, precedence);
  return (
    cycle?.flatMap(({ exit, entry }, number) => {
      const after = at(cycle, (number + 1) % cycle.length);
      return [...(exit === BEGINNING ? [] : [exit]), ...sufficientFor(entry, after.exit)];
    }) ?? null
  );
}

/**
 * Finds an operation that must come both before and after another one of the same block. `entry` is the
 * operation that must come after it.
 */
function findInversion(
  places: Places,
  precedence: Precedence,
): { readonly member: number; readonly entry: number } | null {
  const stops = new Map(
    precedence.lines.flatMap((operations, line) =>
      operations.map((operation, index) => [operation, { line, index }] as const),
    ),
  );
  for (const members of places.members) {
    const ahead: Needs = new Map();
    let level: number[] = [];
    for (const member of members) {
      const [first] = level;
      if (first !== undefined && places.rankOf(first) < places.rankOf(member)) {
        level.forEach((number) => addNeed(number, ahead, precedence));
        level = [];
      }
      level.push(member);
      const stop = stops.get(member);
      const need = stop === undefined ? undefined : ahead.get(stop.line);
      if (stop !== undefined && need !== undefined && need.count > stop.index) return { member, entry: need.entry };
    }
  }
  return null;
}

function addNeed(entry: number, needs: Needs, { behind }: Precedence): void {
  const { line, count } = at(behind, entry);
  if (count > (needs.get(line)?.count ?? 0)) needs.set(line, { line, count, entry });
}

/** Finds blocks that need each other in a cycle. */
function findCircle(places: Places, precedence: Precedence): readonly Step[] | null {
  const stop = (operation: number): Stop => ({ operation, block: places.of(operation)?.block ?? null });
  const lines = precedence.lines.map((operations) => operations.map(stop));
  const needs = places.members.map((members) => {
    const ofBlock: Needs = new Map();
    members.forEach((number) => addNeed(number, ofBlock, precedence));
    return [...ofBlock.values(), { line: lines.length, count: 1, entry: at(members, 0) }];
  });
  // An additional line contains only the initial state, after which every block must come.
  return findCycle(needs, [...lines, [stop(BEGINNING)]]);
}

/**
 * The position of an operation in its block. It comes after all operations with a lower rank, and before all
 * with a higher one.
 */
interface Place {
  readonly block: number;
  readonly rank: number;
}

/**
 * The positions of the operations whose sources are known. The other operations can be anywhere, even in the
 * middle of a block.
 */
class Places {
  /** The operations of each block, sorted by rank. */
  readonly members: readonly (readonly number[])[];
  /**
   * An operation from a cycle in which each operation found the state that another one left. Null if there is
   * no such cycle.
   */
  readonly ring: number | null;
  /** Two operations that both found and changed the same state, or null. */
  readonly rivals: readonly number[] | null;
  private readonly sources: Sources;
  private readonly places = new Map<number, Place>();
  private blocks = 0;

  constructor(sources: Sources) {
    this.sources = sources;
    const numbers = [...sources.effects.keys()].filter((number) => this.isBound(number));
    this.ring = numbers.find((number) => !this.findPlace(number)) ?? null;
    this.members = this.ring === null ? this.gatherMembers(numbers) : [];
    this.rivals = this.findRivals();
  }

  of(number: number): Place | null {
    return this.places.get(number) ?? null;
  }

  rankOf(number: number): number {
    return present(this.places.get(number), 'an operation with a place').rank;
  }

  private isBound(number: number): boolean {
    const changes = at(this.sources.effects, number).leaves !== undefined;
    return this.sources.hasHappened(number) && (changes || this.sources.sourceOf(number) !== null);
  }

  /**
   * Determines the position of an operation and of all operations before it in its block. Returns false if
   * the operation would have to come before itself.
   */
  private findPlace(number: number): boolean {
    const walk = new Set<number>();
    let operation: number | null = number;
    while (operation !== null && !this.places.has(operation)) {
      if (walk.has(operation)) return false;
      walk.add(operation);
      operation = this.sourceOf(operation);
    }
    for (const next of [...walk].reverse()) {
      this.places.set(next, this.placeBehind(this.sourceOf(next), next));
    }
    return true;
  }

  private placeBehind(source: number | null, number: number): Place {
    if (source === null) {
      this.blocks += 1;
      return { block: this.blocks - 1, rank: 0 };
    }
    const { block, rank } = present(this.places.get(source), 'a source with a place');
    return { block, rank: rank + (at(this.sources.effects, number).leaves === undefined ? 1 : 2) };
  }

  private sourceOf(number: number): number | null {
    return number === BEGINNING ? null : this.sources.sourceOf(number);
  }

  private gatherMembers(numbers: readonly number[]): number[][] {
    const members = Array.from({ length: this.blocks }, (): number[] => []);
    const byRank = [...numbers].sort((one, other) => this.rankOf(one) - this.rankOf(other) || one - other);
    for (const number of byRank) {
      at(members, present(this.places.get(number), 'an operation with a place').block).push(number);
    }
    return members;
  }

  private findRivals(): number[] | null {
    const changes = (number: number) => at(this.sources.effects, number).leaves !== undefined;
    for (const numbers of this.members) {
      const rival = numbers.find((number, place) => {
        const before = numbers[place - 1];
        return before !== undefined && changes(number) && this.rankOf(before) === this.rankOf(number);
      });
      if (rival !== undefined) return [at(numbers, numbers.indexOf(rival) - 1), rival];
    }
    return null;
  }
}
