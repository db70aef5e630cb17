/**
 * Defines the constraints of each consistency level on the order of operations. docs/reference/levels.md defines the
 * levels, shows their differences and names their sources. The model decides whether an order is valid, and
 * `search.ts` finds the order.
 */
import { at, unreachable } from '../../base/assert.ts';
import type { History, Operation } from './history.ts';
import type { Level } from './judgement.ts';
import type { Model } from './model.ts';
import type { Constraints, Precedence, Prefix } from './problem.ts';

/** The operations to put in order, and the constraints. */
export interface Ordering {
  /** The indexes of the operations that matter for the level. The constraints number them from 0 again. */
  readonly kept: readonly number[];
  readonly constraints: Constraints;
  /** The same constraints, expressed without times. */
  readonly precedence: Precedence;
}

/** Whether the level covers all keys together. All other levels judge each key by itself. */
export function isAcrossKeys(level: Level): boolean {
  return level === 'sequential';
}

/**
 * `part` contains the operations and events of one key, or of all keys if the level covers them together. If
 * some operations are doubted, they are open in `part`. In this case `recorded` contains the same operations
 * as they were recorded, with the same indexes. The level `eventual` needs it to find the final reads.
 */
export function constraintsOf<State, Input, Output>(
  level: Level,
  part: History<Input, Output>,
  model: Model<State, Input, Output>,
  recorded: History<Input, Output> = part,
): Ordering {
  const roles = part.operations.map((operation) => roleOf(operation, model));
  switch (level) {
    case 'linearizable':
      return inRealTime(part, roles);
    case 'sequential':
    case 'session':
      return inProgramOrder(part, roles, matters, matters);
    case 'monotonic-reads':
      return inProgramOrder(part, roles, reads, reads);
    case 'monotonic-writes':
      return inProgramOrder(part, roles, writes, writes);
    case 'read-your-writes':
      return inProgramOrder(part, roles, writes, reads);
    case 'writes-follow-reads':
      return inProgramOrder(part, roles, reads, writes);
    case 'eventual':
      return inTheEnd(part, roles, endOf(recorded, model));
    default:
      return unreachable(level);
  }
}

interface Role {
  /** Whether its answer depends on the state. */
  readonly reads: boolean;
  /** Whether it may change the state. */
  readonly writes: boolean;
}

const reads = (role: Role) => role.reads;
const writes = (role: Role) => role.writes;
/** The other operations are reads without an answer, which have no influence. */
const matters = (role: Role) => role.reads || role.writes;

/**
 * An operation without a guard is treated as a write. It is also treated as a read, unless its answer is
 * null.
 */
function roleOf<State, Input, Output>(
  { input, output, isOpen }: Operation<Input, Output>,
  model: Model<State, Input, Output>,
): Role {
  const guard = model.guard?.(input, output, isOpen) ?? null;
  if (guard === null) return { reads: !isOpen && output !== null, writes: true };
  const isConditional = guard.needs !== undefined || guard.avoids !== undefined;
  return { reads: !isOpen && isConditional, writes: guard.leaves !== undefined };
}

function inRealTime(part: History, roles: readonly Role[]): Ordering {
  const kept = numbersOf(roles, matters);
  const events = renumbered(part.events, kept);
  const answers: number[] = [];
  const behind = kept.map(() => ({ line: 0, count: 0 }));
  for (const event of events) {
    if (isAnswer(event)) answers.push(~event);
    else behind[event] = { line: 0, count: answers.length };
  }
  return { kept, constraints: { events, precedence: null }, precedence: { lines: [answers], behind } };
}

/**
 * Requires that the operations of a process keep the order of their calls, if the earlier one matches
 * `isEarlier` and the later one matches `isLater`.
 */
function inProgramOrder(
  part: History,
  roles: readonly Role[],
  isEarlier: (role: Role) => boolean,
  isLater: (role: Role) => boolean,
): Ordering {
  const kept = numbersOf(roles, matters);
  const processes = new Map<number, number>();
  const lines: number[][] = [];
  const behind: Prefix[] = [];
  for (const [place, number] of kept.entries()) {
    const { process, isOpen } = at(part.operations, number);
    const known = processes.get(process) ?? lines.push([]) - 1;
    processes.set(process, known);
    const line = at(lines, known);
    const role = at(roles, number);
    behind.push({ line: known, count: isLater(role) ? line.length : 0 });
    // An open operation can take effect at any later time, so that no other operation has to wait for it.
    if (!isOpen && isEarlier(role)) line.push(place);
  }
  const precedence = { lines, behind };
  return { kept, constraints: { events: callsFirst(renumbered(part.events, kept)), precedence }, precedence };
}

/** The role of each operation for the level `eventual`. */
interface End {
  readonly isWrite: readonly boolean[];
  /** Whether it is the last read of its process, and was called after the last answer to a write. */
  readonly isFinalRead: readonly boolean[];
}

/** Requires that the final reads come after all answered writes. */
function inTheEnd(part: History, roles: readonly Role[], { isWrite, isFinalRead }: End): Ordering {
  if (!isFinalRead.includes(true)) return NOTHING_TO_ORDER;
  const isAsked = (number: number) => at(isFinalRead, number) && at(roles, number).reads;
  const kept = [...roles.keys()].filter((number) => at(isWrite, number) || isAsked(number));
  const isLate = (event: number) => isAsked(at(kept, isCall(event) ? event : ~event));
  const events = renumbered(part.events, kept);
  const [early, late] = [events.filter((event) => !isLate(event)), events.filter(isLate)];
  const line = early.filter(isAnswer).map((event) => ~event);
  const behind = kept.map((number) => ({ line: 0, count: isAsked(number) ? line.length : 0 }));
  return {
    kept,
    constraints: { events: [...callsFirst(early), ...callsFirst(late)], precedence: null },
    precedence: { lines: [line], behind },
  };
}

const NOTHING_TO_ORDER: Ordering = {
  kept: [],
  constraints: { events: [], precedence: null },
  precedence: { lines: [], behind: [] },
};

function endOf<State, Input, Output>(part: History<Input, Output>, model: Model<State, Input, Output>): End {
  const roles = part.operations.map((operation) => roleOf(operation, model));
  const isWrite = roles.map(writes);
  const end = part.events.findLastIndex((event) => isAnswer(event) && isWrite[~event] === true);
  const lastReads = new Map<number, number>();
  for (const event of part.events.slice(end + 1)) {
    if (!isCall(event) || isWrite[event] === true || !at(roles, event).reads) continue;
    lastReads.set(at(part.operations, event).process, event);
  }
  const finalReads = new Set(lastReads.values());
  return { isWrite, isFinalRead: roles.map((_, number) => finalReads.has(number)) };
}

function numbersOf(roles: readonly Role[], isOne: (role: Role) => boolean): number[] {
  return [...roles.keys()].filter((number) => isOne(at(roles, number)));
}

/** Returns the events of the kept operations, with their new indexes. */
function renumbered(events: readonly number[], kept: readonly number[]): number[] {
  const places = new Map(kept.map((number, place) => [number, place]));
  return events.flatMap((event) => {
    const place = places.get(isCall(event) ? event : ~event);
    if (place === undefined) return [];
    return isCall(event) ? [place] : [~place];
  });
}

/**
 * Removes the real time: all calls come first. The answers keep their order, which is a hint for the search.
 */
function callsFirst(events: readonly number[]): number[] {
  return [...events.filter(isCall), ...events.filter(isAnswer)];
}

function isCall(event: number): boolean {
  return event >= 0;
}

function isAnswer(event: number): boolean {
  return event < 0;
}
