/** Dependencies between transactions. There can be millions, so they are stored as columns of numbers. */
import { at } from '../../base/assert.ts';
import { int, type Ints } from '../../base/ints.ts';

export const DEPENDENCY_TYPES = ['ww', 'wr', 'rw', 'process', 'realtime'] as const;
/**
 * The reason why one transaction comes before another.
 * - `ww`: `to` overwrote what `from` wrote
 * - `wr`: `to` read what `from` wrote
 * - `rw`: `to` overwrote what `from` read
 * - `process`: `to` came later in the same process
 * - `realtime`: `to` was called after `from` was answered
 */
export type DependencyType = (typeof DEPENDENCY_TYPES)[number];
/** The index of the type `rw`. */
export const RW = 2;

export interface Dependency {
  readonly from: number;
  readonly to: number;
  readonly type: DependencyType;
  /** The number of the key, or -1 for the types `process` and `realtime`. */
  readonly key: number;
  /** The version that was overwritten or read. */
  readonly before: number;
  /** For `ww` and `rw`, the version that replaced it. */
  readonly after: number;
  /**
   * For `ww`, a transaction that proves the order, because it had seen the one write and read the other one.
   * -1 if there is none.
   */
  readonly witness: number;
}

export class Edges {
  readonly sources: Ints = [];
  readonly targets: Ints = [];
  /** Indexes of `DEPENDENCY_TYPES`. */
  readonly types: Ints = [];
  private readonly keys: Ints = [];
  private readonly befores: Ints = [];
  private readonly afters: Ints = [];
  private readonly witnesses = new Map<number, number>();

  get length(): number {
    return this.sources.length;
  }

  /** Ignores edges from a transaction to itself. */
  add(from: number, to: number, type: DependencyType, key = -1, before = 0, after = 0, witness = -1): void {
    if (from === to) return;
    if (witness !== -1) this.witnesses.set(this.length, witness);
    this.sources.push(from);
    this.targets.push(to);
    this.types.push(DEPENDENCY_TYPES.indexOf(type));
    this.keys.push(key);
    this.befores.push(before);
    this.afters.push(after);
  }

  copy(other: Edges, edge: number): void {
    const { from, to, type, key, before, after, witness } = other.at(edge);
    this.add(from, to, type, key, before, after, witness);
  }

  at(edge: number): Dependency {
    return {
      from: int(this.sources, edge),
      to: int(this.targets, edge),
      type: at(DEPENDENCY_TYPES, int(this.types, edge)),
      key: int(this.keys, edge),
      before: int(this.befores, edge),
      after: int(this.afters, edge),
      witness: this.witnesses.get(edge) ?? -1,
    };
  }
}
