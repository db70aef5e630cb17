/**
 * Models that are judged by searching for an order, separately for each key: locks, queues and user-defined
 * models.
 */
import { historyProblem } from '../formats/history-problem.ts';
import { keyParts } from '../formats/key-parts.ts';
import { LEVELS } from '../judge/judgement.ts';
import { type RequestModel, requestHistory } from '../machines/request.ts';
import { foreignOperation } from './foreign-operation.ts';
import { judgeBySearch } from './judge-by-search.ts';
import type { HistoryModel } from './judged-history.ts';
import { type Judged, okVerdict } from './verdict.ts';

/**
 * `operations` contains the names that the model supports. Null means that the model checks them itself.
 * `mistakeIn` returns what is wrong with a request or its result, or null.
 */
export function searchedModel<State>(
  machine: RequestModel<State>,
  operations: readonly string[] | null,
  mistakeIn: (value: unknown, output: unknown) => string | null = () => null,
): HistoryModel {
  return {
    name: machine.name,
    levels: LEVELS,
    hasInitial: false,
    judge: ({ recording, keying, options: { bounds } }, given) => {
      const problem = operations === null ? null : foreignOperation(machine.name, operations, recording);
      if (problem !== null) return { ok: false, problem };
      const level = LEVELS.find((each) => each === given) ?? 'linearizable';
      let judged = 0;
      let steps = 0;
      let unknown: Judged | null = null;
      // A model with keys takes them from the values itself.
      for (const { key, recording: part } of keyParts(recording, machine.keyOf === undefined ? keying : 'none')) {
        const history = requestHistory(part);
        for (const { input, output, call } of history.operations) {
          const mistake = mistakeIn(input.value, output);
          if (mistake !== null) return { ok: false, problem: historyProblem(call.line, mistake) };
        }
        const result = judgeBySearch(history, machine, level, { ...bounds, steps: Math.max(1, bounds.steps - steps) });
        if (!result.ok) return result;
        const { verdict } = result;
        judged += verdict.judged;
        steps += verdict.steps;
        if (verdict.counterexample !== null) {
          return {
            ...result,
            verdict: {
              ...verdict,
              counterexample: { ...verdict.counterexample, key: key ?? verdict.counterexample.key },
            },
          };
        }
        if (verdict.verdict === 'unknown') unknown ??= result;
      }
      return unknown ?? okVerdict(judged, [], steps);
    },
  };
}
