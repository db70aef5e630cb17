/** Judges the history of a run's clients with the model of its workload. */
import type { Finding } from '../../../facts/violation-collector.ts';
import type { Recording } from '../../../history/formats/recording.ts';
import { DEFAULT_BOUNDS } from '../../../history/judge/judge.ts';
import type { TransactionLevel } from '../../../history/transactions/transaction-levels.ts';
import { judgeRecording } from '../../../history/verdicts/judge-recording.ts';
import type { HistoryModelName } from '../../../history/verdicts/model-names.ts';
import type { ShownOperation, Verdict } from '../../../history/verdicts/verdict.ts';
import type { MaelstromSettings } from '../vocabulary.ts';
import { WORKLOADS } from '../workloads/workloads.ts';

/** A hundredth of what `check-history` uses: a campaign judges many short histories. */
const BOUNDS = { steps: DEFAULT_BOUNDS.steps / 100, bytes: DEFAULT_BOUNDS.bytes / 4 };

type Judgement = Finding | { readonly unknown: string } | null;

export function judgeHistory(
  { workloadName: workload, consistency }: MaelstromSettings,
  recording: Recording,
): Judgement {
  const { model } = WORKLOADS[workload];
  if (model === null || !recording.hasOperations) return null;
  const levels = workload.startsWith('txn') ? [consistency].flat() : [undefined];
  const judgements = levels.flatMap((level) => judgeAt(recording, model, level) ?? []);
  return judgements.find((judgement) => 'clause' in judgement) ?? judgements[0] ?? null;
}

function judgeAt(recording: Recording, model: HistoryModelName, level: TransactionLevel | undefined): Judgement {
  const judged = judgeRecording(recording, {
    model,
    level,
    initial: { type: 'value', value: null },
    bounds: BOUNDS,
    format: 'json',
    total: undefined,
    allowsNegativeBalances: false,
  });
  if (!judged.ok) {
    return { clause: 'malformed-history', message: `The replies can't be judged: ${judged.problem.message}.` };
  }
  const { verdict } = judged;
  if (verdict.verdict === 'ok') return null;
  // Such a history is too short, or nobody has read what was written.
  if (verdict.verdict === 'unknown') return verdict.steps >= BOUNDS.steps ? { unknown: verdict.unknown ?? '' } : null;
  return findingOf(verdict, judged.level);
}

function findingOf({ anomalies, counterexample }: Verdict, level: string | null): Finding {
  const operations = counterexample?.operations ?? [];
  const [first] = anomalies;
  // Each final read of a counter is an anomaly of its own. The message describes one, and an explanation only needs its
  // answer.
  const events =
    first?.name === 'impossible value'
      ? first.operations.flatMap((i) => operations[i]?.answerLine ?? [])
      : operations
          .filter(({ context }) => !context)
          .flatMap(({ line, answerLine }) => [line, ...(answerLine === null ? [] : [answerLine])]);
  const what =
    first === undefined ? `No order of these operations is ${level ?? 'possible'}` : `${first.name}: ${first.text}`;
  const key = counterexample?.key ?? null;
  return {
    clause: first?.name.replaceAll(' ', '-') ?? `not-${level ?? 'possible'}`,
    message: `${what}${key === null ? '' : ` (key ${key})`}.`,
    evidence: operations.map(shown),
    involves: [...new Set(events)],
  };
}

function shown({ process, description, line, answerLine }: ShownOperation): string {
  return (
    `c${Math.max(0, process)}: ` +
    `${description} (event ${line}${answerLine === null ? ', no answer' : ` to ${answerLine}`})`
  );
}
