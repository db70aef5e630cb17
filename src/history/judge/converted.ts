/** Converts recorded operations to the history that a model judges. */
import { int, ints } from '../../base/ints.ts';
import type { History, Operation } from './history.ts';

/** Omits the operations for which `convert` returns null, together with their events. */
export function convertedHistory<Recorded, Input, Output>(
  recorded: readonly Recorded[],
  events: readonly number[],
  convert: (operation: Recorded, number: number) => Operation<Input, Output> | null,
): History<Input, Output> {
  const numbers = ints(recorded.length, -1);
  const operations: Operation<Input, Output>[] = [];
  for (const [number, each] of recorded.entries()) {
    const operation = convert(each, number);
    if (operation !== null) numbers[number] = operations.push(operation) - 1;
  }
  const kept: number[] = [];
  for (const event of events) {
    const number = int(numbers, event < 0 ? ~event : event);
    if (number !== -1) kept.push(event < 0 ? ~number : number);
  }
  return { operations, events: kept };
}
