/** Finds operations that a model does not support. */
import { type HistoryProblem, historyProblem } from '../formats/history-problem.ts';
import type { Recording } from '../formats/recording.ts';

/** Returns a problem for the first such operation, or null if there is none. */
export function foreignOperation(
  model: string,
  known: readonly string[],
  { operations }: Recording,
): HistoryProblem | null {
  const foreign = operations.find(({ name }) => !known.includes(name));
  return foreign === undefined
    ? null
    : historyProblem(foreign.call.line, `--model ${model} only has the operations ${known.join(', ')}`, foreign.name);
}
