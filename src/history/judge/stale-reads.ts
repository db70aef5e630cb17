/**
 * The constraints of a history in which some reads may return old values. Such a read may return an old
 * state, but no state that is older than what its client knows, and no future state (dissertation §6.3, for
 * reads that a session keeps in order). The read comes after all operations whose answers its client had
 * received, and before all operations that were called after its own answer. What the client knew of other
 * keys restricts the read only by time: it comes after everything that had ended when the client called those
 * operations.
 */
import { at } from '../../base/assert.ts';
import { addTo, getOrAdd } from '../../base/maps.ts';
import type { History } from './history.ts';
import type { Answer, Call } from './models.ts';
import type { Constraints, Prefix } from './problem.ts';

/**
 * What an operation promises to see.
 * - `fresh`: the current state
 * - `known`: a state that is not older than what its client knows
 * - `any`: any state up to the current one
 */
export type Freshness = 'fresh' | 'known' | 'any';

/** What the clients of a run saw. */
export interface ClientsView {
  readonly history: History<Call, Answer>;
  /** One for each operation of the history. */
  readonly freshness: readonly Freshness[];
}

/** The operations whose answers a client has received. */
interface Known {
  /** The line of these operations for each key. */
  readonly lines: Map<string | number, number>;
  /** Each of these operations can be placed from some position on. This is the latest of these positions. */
  earliest: number;
}

/** The position before all events. */
const START = -1;

/** Each line of the resulting precedence contains operations on a single key. */
export function withStaleReads<Input, Output>(
  { operations, events }: History<Input, Output>,
  freshness: readonly Freshness[],
  keyOf: (input: Input) => string | number,
): Constraints {
  if (freshness.every((promise) => promise === 'fresh')) return { events, precedence: null };
  /** For each operation, the position from which on it can be placed. */
  const earliest: number[] = [];
  const lines: number[][] = [];
  const behind = operations.map((): Prefix => ({ line: 0, count: 0 }));
  const clients = new Map<number, Known>();
  /** For each position, the reads that can be placed from there on. */
  const movedTo = new Map<number, number[]>();

  const call = (operation: number, position: number): void => {
    const promise = at(freshness, operation);
    const { process, input } = at(operations, operation);
    const known = promise === 'known' ? clients.get(process) : undefined;
    const from = promise === 'fresh' ? position : (known?.earliest ?? START);
    earliest[operation] = from;
    if (promise === 'fresh') return;
    const line = known?.lines.get(keyOf(input));
    if (line !== undefined) behind[operation] = { line, count: at(lines, line).length };
    addTo(movedTo, from, operation);
  };
  const answer = (operation: number): void => {
    const { process, input, isOpen } = at(operations, operation);
    // An open operation with an answer event is doubted. Its client learned nothing from it.
    if (isOpen) return;
    const known = getOrAdd(clients, process, () => ({ lines: new Map<string | number, number>(), earliest: START }));
    known.earliest = Math.max(known.earliest, at(earliest, operation));
    at(
      lines,
      getOrAdd(known.lines, keyOf(input), () => lines.push([]) - 1),
    ).push(operation);
  };

  for (const [position, event] of events.entries()) {
    if (event < 0) answer(~event);
    else call(event, position);
  }
  const isMoved = (event: number): boolean => event >= 0 && at(freshness, event) !== 'fresh';
  const moved = events.flatMap((event, position) => [
    ...(isMoved(event) ? [] : [event]),
    ...(movedTo.get(position) ?? []),
  ]);
  return { events: [...(movedTo.get(START) ?? []), ...moved], precedence: { lines, behind } };
}
