/** Judges a history by searching for an order. This works for every model. */
import { at } from '../../base/assert.ts';
import type { History } from '../judge/history.ts';
import { judge } from '../judge/judge.ts';
import type { Level } from '../judge/judgement.ts';
import type { Model } from '../judge/model.ts';
import type { Bounds } from '../judge/problem.ts';
import { type Judged, numbersIn, okVerdict, shownOperation, spansOf, unknownVerdict } from './verdict.ts';

/** `contextOf` returns the indexes of additional operations that help to understand the counterexample. */
export function judgeBySearch<State, Input, Output>(
  history: History<Input, Output>,
  model: Model<State, Input, Output>,
  level: Level,
  bounds: Bounds,
  contextOf: (numbers: readonly number[]) => readonly number[] = () => [],
): Judged {
  const { operations, events } = history;
  const { verdict, unknown, counterexample, steps } = judge(history, model, level, bounds);
  if (verdict === 'unknown') return unknownVerdict(operations.length, unknown ?? '', [], steps);
  if (counterexample === null) return okVerdict(operations.length, [], steps);
  const contradicting = numbersIn(counterexample.operations, operations);
  const context = new Set(contextOf(contradicting));
  const numbers = [...new Set([...contradicting, ...context])].sort((a, b) => a - b);
  const shown = numbers.map((number) => {
    const operation = at(operations, number);
    const { input, output, isOpen } = operation;
    const description = model.describe(input, output, isOpen);
    return shownOperation(operation, description, isOpen, !contradicting.includes(number));
  });
  return {
    ok: true,
    verdict: {
      verdict,
      judged: operations.length,
      unknown,
      anomalies: [],
      holds: null,
      notes: [],
      steps,
      counterexample: { key: counterexample.key, isMinimal: counterexample.isMinimal, operations: shown },
    },
    spans: spansOf(numbers, events),
  };
}
