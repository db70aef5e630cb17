/**
 * Finds an order for pairs of writes that contains none of the forbidden combinations. Each combination would
 * close a cycle. This is a small SAT solver with unit propagation and chronological backtracking.
 */
import { at } from '../../base/assert.ts';
import { int, type Ints } from '../../base/ints.ts';
import type { Dependency } from './edges.ts';

/** Two versions of a key. `before` comes first. */
export type Pair = Pick<Dependency, 'key' | 'before' | 'after'>;

/** The number of assignments that are tried before the solver gives up. */
const MOST_TRIES = 200_000;

export class Clauses {
  private readonly pairs: Pair[] = [];
  private readonly numbers = new Map<string, number>();
  /**
   * Each clause is a list of literals that must not all be true. Literal 2n means that pair n has the order
   * in which it was given, and literal 2n + 1 means the reverse order.
   */
  private readonly clauses: Ints[] = [];
  /** For each literal, the clauses that contain it. */
  private readonly uses: Ints[] = [];
  /** For each pair, the literal that is true, or -1. */
  private values: Ints = [];
  private trail: Ints = [];
  /** The number of the last clause whose literals were all forced to be true. */
  conflict = 0;

  /** Forbids that all these orders hold together. Clauses are numbered from 0. */
  forbid(pairs: readonly Pair[]): void {
    const literals = [...new Set(pairs.map((pair) => this.literalOf(pair)))];
    const number = this.clauses.push(literals) - 1;
    for (const literal of literals) at(this.uses, literal).push(number);
  }

  /**
   * Returns an order for every pair that occurs in a clause, or null if there is none. `usually` returns the
   * preferred order.
   */
  solve(usually: (pair: Pair) => boolean): readonly Pair[] | 'unknown' | null {
    this.values = new Array<number>(this.pairs.length).fill(-1);
    this.trail = [];
    /**
     * `length` is the length of the trail before the decision. `isFlipped` means that the reverse order was
     * already found to be impossible.
     */
    const decisions: { readonly length: number; readonly literal: number; readonly isFlipped: boolean }[] = [];
    let isPossible =
      this.clauses.every((clause, number) => clause.length !== 1 || this.check(number)) && this.propagate(0);
    let next = 0;
    for (let tries = 0; tries < MOST_TRIES; tries++) {
      if (isPossible) {
        while (next < this.pairs.length && int(this.values, next) !== -1) next += 1;
        if (next === this.pairs.length) return this.values.map((literal) => this.pairOf(literal));
        const literal = 2 * next + (usually(at(this.pairs, next)) ? 0 : 1);
        decisions.push({ length: this.trail.length, literal, isFlipped: false });
        isPossible = this.decide(literal);
        continue;
      }
      let last = decisions.pop();
      while (last?.isFlipped === true) last = decisions.pop();
      if (last === undefined) return null;
      for (const literal of this.trail.splice(last.length)) this.values[literal >> 1] = -1;
      next = 0;
      decisions.push({ length: last.length, literal: last.literal ^ 1, isFlipped: true });
      isPossible = this.decide(last.literal ^ 1);
    }
    return 'unknown';
  }

  private decide(literal: number): boolean {
    const start = this.trail.length;
    this.set(literal);
    return this.propagate(start);
  }

  private set(literal: number): void {
    this.values[literal >> 1] = literal;
    this.trail.push(literal);
  }

  private propagate(start: number): boolean {
    for (let place = start; place < this.trail.length; place++) {
      if (!at(this.uses, int(this.trail, place)).every((clause) => this.check(clause))) return false;
    }
    return true;
  }

  /**
   * If all literals of a clause except one are true, makes the last one false. Returns false if all are true.
   */
  private check(number: number): boolean {
    let free = -1;
    for (const literal of at(this.clauses, number)) {
      const value = int(this.values, literal >> 1);
      if (value === (literal ^ 1)) return true;
      if (value !== -1) continue;
      if (free !== -1) return true;
      free = literal;
    }
    if (free === -1) {
      this.conflict = number;
      return false;
    }
    this.set(free ^ 1);
    return true;
  }

  private literalOf({ key, before, after }: Pair): number {
    const [low, high] = before < after ? [before, after] : [after, before];
    const name = `${key} ${low} ${high}`;
    let number = this.numbers.get(name);
    if (number === undefined) {
      number = this.pairs.push({ key, before: low, after: high }) - 1;
      this.numbers.set(name, number);
      this.uses.push([], []);
    }
    return 2 * number + (before < after ? 0 : 1);
  }

  private pairOf(literal: number): Pair {
    const pair = at(this.pairs, literal >> 1);
    return literal % 2 === 0 ? pair : { key: pair.key, before: pair.after, after: pair.before };
  }
}
