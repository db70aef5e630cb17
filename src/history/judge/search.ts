/**
 * Searches for an order of all operations that is valid for the model and meets the constraints (Wing & Gong
 * 1993, with the memory of Lowe 2017). An operation is placed as late as possible: the search follows the
 * events, and chooses what comes next only when it reaches the answer of an operation that is not placed yet.
 * These rules shorten the search:
 *
 * - A read that fits the current state is placed immediately. It changes nothing, so it cannot prevent other
 *   operations.
 * - Interchangeable open operations are used in the order of their calls.
 * - An open operation is not used if its effect would be overwritten before any operation sees it.
 * - Of interchangeable answered operations, only the one that was answered first is tried (`twins.ts`).
 * - A situation that was searched before is not searched again (`visited.ts`).
 */
import { at } from '../../base/assert.ts';
import { int } from '../../base/ints.ts';
import { type CompiledModel, NONE } from './compiled-model.ts';
import { Course, type Mark } from './course.ts';
import { OPTIONAL } from './open-operations.ts';
import type { Bounds, Problem } from './problem.ts';
import { Twins } from './twins.ts';
import { Visited } from './visited.ts';

export type SearchResult =
  /** A valid order of all operations, without open operations that did not take effect. */
  | { readonly verdict: 'ok'; readonly order: readonly number[]; readonly steps: number }
  /** There is no valid order. */
  | { readonly verdict: 'violation'; readonly steps: number }
  | { readonly verdict: 'unknown'; readonly reason: 'steps' | 'memory'; readonly steps: number };

export function findOrder(problem: Problem, bounds: Bounds): SearchResult {
  return new Search(problem, bounds).run();
}

/**
 * What is tried at a junction, in this order: continuing without the blocked operation if it is optional,
 * placing the blocked operation, placing an operation after which the blocked one is possible, and placing
 * any other operation.
 */
const LETTING_GO = 0;
const BLOCKED_ONE = 1;
const CLOSED_THAT_HELP = 2;
const OPTIONAL_THAT_HELP = 3;
const OPEN_THAT_HELP = 4;
const OTHER_CLOSED = 5;
const OTHER_OPTIONAL = 6;
const OTHER_OPEN = 7;
const EXHAUSTED = 8;

/** A point at which the search must choose, with the state of the search at this point. */
interface Junction extends Mark {
  /**
   * If an optional operation was just placed and no other operation has seen its effect, the state before it.
   * Otherwise `NONE`.
   */
  before: number;
  phase: number;
  /** The candidate to try next: an operation, or a group of open operations. */
  next: number;
}

class Search {
  private readonly problem: Problem;
  private readonly machine: CompiledModel;
  private readonly bounds: Bounds;
  private readonly course: Course;
  private readonly visited: Visited;
  /** Created on first use. */
  private twins: Twins | null = null;
  private readonly junctions: Junction[] = [];
  private depth = 0;

  constructor(problem: Problem, bounds: Bounds) {
    this.problem = problem;
    this.machine = problem.machine;
    this.bounds = bounds;
    this.course = new Course(problem);
    this.visited = new Visited(this.course.slots.words, this.course.bags, bounds.bytes / 2);
  }

  run(): SearchResult {
    let isThere = this.course.follow();
    if (!isThere) this.arrive(NONE);
    while (!isThere) {
      const { steps } = this;
      if (steps > this.bounds.steps) return { verdict: 'unknown', reason: 'steps', steps };
      if (this.isFull()) return { verdict: 'unknown', reason: 'memory', steps };
      if (this.depth === 0) return { verdict: 'violation', steps };
      isThere = this.tryNext();
    }
    return { verdict: 'ok', order: this.course.order(), steps: this.steps };
  }

  private get steps(): number {
    return this.course.steps + this.visited.probes;
  }

  /** Half of the memory is reserved for `visited`, which enforces this limit itself. */
  private isFull(): boolean {
    return this.course.bags.bytes + this.machine.bytes > this.bounds.bytes / 2;
  }

  /**
   * Creates a junction, because the search must choose. Does nothing if the same situation was searched
   * before.
   */
  private arrive(before: number): void {
    const { course } = this;
    if (!this.visited.visit(course.position, course.state, course.bag, course.mask)) return;
    let junction = this.junctions[this.depth];
    if (junction === undefined) {
      junction = { trail: 0, state: 0, bag: 0, before: 0, phase: 0, next: 0 };
      this.junctions.push(junction);
    }
    this.depth++;
    course.mark(junction);
    junction.before = before;
    junction.next = course.blocked;
    junction.phase = int(course.open.role, course.blocked) === OPTIONAL ? LETTING_GO : BLOCKED_ONE;
  }

  /**
   * Continues from the last junction with its next candidate, or removes the junction if there is none left.
   * Returns true if all operations have been placed.
   */
  private tryNext(): boolean {
    const junction = at(this.junctions, this.depth - 1);
    this.course.takeBackTo(junction);
    if (junction.phase === LETTING_GO) {
      junction.phase = BLOCKED_ONE;
      this.course.letGo(this.course.blocked);
      return this.goOn(NONE);
    }
    for (;;) {
      const candidate = this.nextOf(junction);
      if (candidate !== NONE) {
        if (!this.puts(junction, candidate)) continue;
        return this.goOn(this.isFree(junction.phase, candidate) ? junction.state : NONE);
      } else if (++junction.phase < EXHAUSTED) {
        junction.next = this.firstOf(junction.phase);
      } else {
        this.depth--;
        return false;
      }
    }
  }

  private firstOf(phase: number): number {
    const { waiting } = this.course;
    if (isGroupPhase(phase)) return 0;
    return waiting.behind(isOptionalPhase(phase) ? waiting.optional : waiting.writers);
  }

  private nextOf(junction: Junction): number {
    const { waiting, open } = this.course;
    if (isGroupPhase(junction.phase)) {
      const group = open.nextFree(junction.next);
      junction.next = group + 1;
      return group;
    }
    const candidate = junction.next;
    if (waiting.isRing(candidate)) return NONE;
    junction.next = junction.phase === BLOCKED_ONE ? waiting.writers : waiting.behind(candidate);
    return candidate;
  }

  /** Places a candidate next, if this is possible and if the candidate belongs to the current phase. */
  private puts(junction: Junction, candidate: number): boolean {
    const {
      course,
      machine,
      problem: { kinds },
    } = this;
    const { phase, before, state } = junction;
    const operation = isGroupPhase(phase) ? at(at(course.open.members, candidate), 0) : candidate;
    const kind = int(kinds, operation);
    const isFree = this.isFree(phase, candidate);
    const next = course.after(state, kind);
    if (next === NONE || !course.mayStand(operation)) return false;
    if (isFree && this.isIdle(phase, state, kind, next)) return false;
    if (phase !== BLOCKED_ONE) {
      if (operation === course.blocked || (!isFree && this.hasElder(operation))) return false;
      const helps = machine.step(next, int(kinds, course.blocked)) !== NONE;
      if (helps !== phase < OTHER_CLOSED) return false;
    }
    // The last operation was optional, and its effect would be overwritten before any operation sees it.
    if (before !== NONE && machine.step(before, kind) === next) return false;
    if (isGroupPhase(phase) ? course.use(candidate, next) : course.put(operation, next)) return true;
    course.takeBackTo(junction);
    return false;
  }

  /** Whether a candidate does not have to be placed. */
  private isFree(phase: number, candidate: number): boolean {
    if (phase === BLOCKED_ONE) return int(this.course.open.role, candidate) === OPTIONAL;
    return phase !== CLOSED_THAT_HELP && phase !== OTHER_CLOSED;
  }

  /**
   * Whether an optional candidate is useless at this point. It is useless if it does not change the state. If
   * no operation avoids a state, it is also useless if it leaves a state that no operation needs, because
   * everything that can follow it is possible without it too. If an operation avoids a state, the candidate
   * may be needed to leave that state. A write that is always possible can wait until this happens.
   */
  private isIdle(phase: number, state: number, kind: number, next: number): boolean {
    const { machine } = this;
    if (next === state) return true;
    if (next !== machine.junk) return false;
    if (!machine.avoidsAny) return true;
    return isGroupPhase(phase) && machine.isWrite(kind) && !machine.isAvoided(state);
  }

  private hasElder(operation: number): boolean {
    this.twins ??= new Twins(this.problem, this.course.predecessors);
    return this.twins.hasElder(operation, this.course.position, this.course.placed);
  }

  /**
   * `before` is the state before the operation that was just placed if this operation is optional, and
   * otherwise `NONE`.
   */
  private goOn(before: number): boolean {
    const { course } = this;
    const { position } = course;
    const wasSeen = course.placeReads();
    if (course.follow()) return true;
    this.arrive(!wasSeen && course.position === position ? before : NONE);
    return false;
  }
}

function isGroupPhase(phase: number): boolean {
  return phase === OPEN_THAT_HELP || phase === OTHER_OPEN;
}

function isOptionalPhase(phase: number): boolean {
  return phase === OPTIONAL_THAT_HELP || phase === OTHER_OPTIONAL;
}
