/**
 * Derives guards for operations that have none, such as appends, from the values that were read. If a text
 * ends with a value that only one append has added, this append produced the text from the part before the
 * value. The append then has a guard after all. The same reasoning applies to the part before it, back to the
 * initial value. An append whose value was never read leaves a state that no operation can distinguish from
 * others.
 */
import { at } from '../../base/assert.ts';
import type { Operation } from './history.ts';
import type { Guard, Identity, Model, Way } from './model.ts';

/** What is known about an operation. */
export type Known<State> =
  | { readonly type: 'guard'; readonly guard: Guard<State> }
  /** The operation always leaves a state that does not matter. */
  | { readonly type: 'junk' }
  /** `outcomes` contains those states that matter and that the operation may leave. Null means any state. */
  | { readonly type: 'unguarded'; readonly outcomes: readonly State[] | null };

export interface Knowledge<State> {
  /** One for each operation. */
  readonly known: readonly Known<State>[];
  /**
   * All states that an operation needs or avoids, and all states that can lead to them. Null if every state
   * may matter.
   */
  readonly mattering: readonly State[] | null;
}

export function knowledgeOf<State, Input, Output>(
  model: Model<State, Input, Output>,
  operations: readonly Operation<Input, Output>[],
  identify: (state: State) => Identity,
): Knowledge<State> {
  const guards = operations.map(({ input, output, isOpen }) => model.guard?.(input, output, isOpen) ?? null);
  const asked: State[] = [];
  const unguarded: number[] = [];
  for (let i = 0; i < guards.length; i++) {
    const guard = at(guards, i);
    if (guard === null) unguarded.push(i);
    if (guard?.needs !== undefined) asked.push(guard.needs);
    if (guard?.avoids !== undefined) asked.push(guard.avoids);
  }
  if (unguarded.length === 0) return { known: guards.map(asGiven), mattering: asked };
  if (model.ways === undefined) return { known: guards.map(asGiven), mattering: null };
  const ways = model.ways(unguarded.map((number) => at(operations, number).input));
  const reached = reachBack(asked, ways, identify, MOST_WAYS * guards.length);
  if (reached === null) return { known: guards.map(asGiven), mattering: null };
  const find: Find<State> = (state) => (state === undefined ? undefined : reached.get(identify(state)));
  countOthers(guards, operations, model.initial, find);
  const states = [...reached.values()];
  const outcomes = outcomesOf(states);
  const forced = forcedGuards(states, outcomes, find);
  const known = guards.map((guard): Known<State> => ({ type: 'guard', guard: guard ?? NO_GUARD }));
  for (const [place, number] of unguarded.entries()) known[number] = knownOf(forced[place], outcomes[place]);
  return { known, mattering: states.map(({ state }) => state) };
}

function knownOf<State>(forced: Guard<State> | undefined, outcomes: readonly State[] | undefined): Known<State> {
  if (forced !== undefined) return { type: 'guard', guard: forced };
  return outcomes === undefined ? JUNK : { type: 'unguarded', outcomes };
}

function asGiven<State>(guard: Guard<State> | null): Known<State> {
  return guard === null ? { type: 'unguarded', outcomes: null } : { type: 'guard', guard };
}

/** A state that matters, with the ways to reach it. */
interface Reached<State> {
  readonly state: State;
  readonly ways: readonly Way<State>[];
  /** The number of operations with a guard that leave this state. The initial state counts as one too. */
  others: number;
  /** Whether an answered operation needs this state. */
  isNeeded: boolean;
}

/**
 * The maximum number of ways for each operation. With more ways, this analysis costs more time than it saves.
 */
const MOST_WAYS = 16;

const JUNK = { type: 'junk' } as const;
const NO_GUARD = {};

/** Returns a state that matters, or undefined if this one does not. */
type Find<State> = (state: State | undefined) => Reached<State> | undefined;

/** Finds all states that can lead to the given ones. Returns null if there are more than `most` ways. */
function reachBack<State>(
  asked: readonly State[],
  waysTo: (state: State) => readonly Way<State>[],
  identify: (state: State) => Identity,
  most: number,
): ReadonlyMap<Identity, Reached<State>> | null {
  const reached = new Map<Identity, Reached<State>>();
  const todo = [...asked];
  let count = 0;
  for (let state = todo.pop(); state !== undefined; state = todo.pop()) {
    const identity = identify(state);
    if (reached.has(identity)) continue;
    const ways = waysTo(state);
    reached.set(identity, { state, ways, others: 0, isNeeded: false });
    for (const { from, inputs } of ways) {
      todo.push(from);
      count += inputs.length;
    }
    if (count > most) return null;
  }
  return reached;
}

function countOthers<State>(
  guards: readonly (Guard<State> | null)[],
  operations: readonly Operation[],
  initial: State,
  find: Find<State>,
): void {
  for (const left of [find(initial), ...guards.map((guard) => find(guard?.leaves))]) {
    if (left !== undefined) left.others++;
  }
  for (const [i, guard] of guards.entries()) {
    const needed = at(operations, i).isOpen ? undefined : find(guard?.needs);
    if (needed !== undefined) needed.isNeeded = true;
  }
}

/** For each operation without a guard, returns the states that matter and that it may leave. */
function outcomesOf<State>(reached: readonly Reached<State>[]): readonly (readonly State[])[] {
  const outcomes: State[][] = [];
  for (const { state, ways } of reached) {
    for (const { inputs } of ways) {
      for (const place of inputs) {
        const others = (outcomes[place] ??= []);
        if (others.at(-1) !== state) others.push(state);
      }
    }
  }
  return outcomes;
}

/**
 * Goes backwards from each state that must have occurred, as long as there is only one way to reach it. The
 * operation on this way gets a guard.
 */
function forcedGuards<State>(
  states: readonly Reached<State>[],
  outcomes: readonly (readonly State[])[],
  find: Find<State>,
): readonly Guard<State>[] {
  const forced: Guard<State>[] = [];
  const isPossible = ({ from }: Way<State>): boolean => {
    const before = find(from);
    return before !== undefined && (before.others > 0 || before.ways.length > 0);
  };
  const todo = states.filter(({ isNeeded }) => isNeeded);
  for (let reached = todo.pop(); reached !== undefined; reached = todo.pop()) {
    const way = reached.others > 0 ? undefined : reached.ways.find(isPossible);
    const place = way?.inputs[0];
    if (way === undefined || place === undefined || way.inputs.length > 1) continue;
    if (reached.ways.some((other) => other !== way && isPossible(other))) continue;
    if (at(outcomes, place).length > 1 || forced[place] !== undefined) continue;
    forced[place] = { needs: way.from, leaves: reached.state };
    const before = find(way.from);
    if (before !== undefined) todo.push(before);
  }
  return forced;
}
