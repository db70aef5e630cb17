/**
 * Finds the initial value of each key, for recordings of a store that was not empty. A read shows the initial
 * value if it returned a value that nobody had written.
 */
import type { History } from './history.ts';
import { verdictOf } from './judge.ts';
import { type Answer, type Call, foundBy, type Value, type ValueModel, writtenBy } from './models.ts';
import { partsOf } from './parts.ts';

/** A text that no operation reads. It stands for initial values that make no difference. */
const UNSEEN = '\u0000';
/** The maximum number of initial values that are tried for each key. */
const MOST_TRIED = 8;

export function firstValues(history: History<Call, Answer>, model: ValueModel): ReadonlyMap<string | number, Value> {
  const found = new Map<string | number, Value>();
  for (const part of partsOf(history, model)) {
    const candidates = candidatesOf(part);
    const isPossible = (initial: Value): boolean =>
      verdictOf(part, { ...model, initial }, 'linearizable').verdict !== 'violation';
    found.set(
      part.key ?? '',
      candidates.length === 1 ? (candidates[0] ?? null) : (candidates.find(isPossible) ?? candidates[0] ?? null),
    );
  }
  return found;
}

function candidatesOf({ operations, events }: History<Call, Answer>): readonly Value[] {
  const written = new Set<Value>();
  const appended: string[] = [];
  for (const { input } of operations) {
    const value = writtenBy(input);
    if (input.type === 'append') appended.push(String(input.value ?? ''));
    else if (value !== undefined) written.add(value);
  }
  const unwritten = operations.map(foundBy).find((value) => value !== undefined && !written.has(value));
  if (unwritten !== undefined) {
    return appended.length === 0 ? [unwritten] : [unwritten, withoutEnds(unwritten, appended)];
  }
  // The initial value may also have been written again later. Values that were read before the first write
  // are therefore candidates too.
  const firstWrite = events.findIndex((event) => event < 0 && operations[~event]?.input.type !== 'read');
  const early = events.slice(0, firstWrite === -1 ? events.length : firstWrite).flatMap((event): Value[] => {
    const operation = event < 0 ? undefined : operations[event];
    return operation === undefined || operation.isOpen || operation.input.type !== 'read' ? [] : [operation.output];
  });
  return [UNSEEN, ...new Set(early)].slice(0, MOST_TRIED);
}

/** Returns the value that existed before these texts were appended to it. */
function withoutEnds(value: Value, ends: readonly string[]): Value {
  if (typeof value !== 'string') return value;
  let rest = value;
  const left = new Set(ends.filter((end) => end !== ''));
  for (
    let end = [...left].find((each) => rest.endsWith(each));
    end !== undefined;
    end = [...left].find((each) => rest.endsWith(each))
  ) {
    rest = rest.slice(0, rest.length - end.length);
    left.delete(end);
  }
  return rest;
}
