/**
 * The result of judging a recorded history, for all models. `check-history --json` prints it without changes.
 */
import { present } from '../../base/assert.ts';
import type { FormatName } from '../formats/format-names.ts';
import type { Readable } from '../formats/history-problem.ts';
import type { Operation } from '../judge/history.ts';
import type { Judgement } from '../judge/judgement.ts';
import type { Value } from '../judge/models.ts';
import type { Finding } from '../workloads/workload.ts';
import type { HistoryLevel } from './model-names.ts';

export interface Verdict {
  readonly verdict: Judgement['verdict'];
  /** The number of operations that may have taken effect. */
  readonly judged: number;
  /** Why there is no verdict. Null unless the verdict is `unknown`. */
  readonly unknown: string | null;
  readonly counterexample: ShownCounterexample | null;
  /** Descriptions of what is wrong. Empty if the operations of the counterexample are sufficient. */
  readonly anomalies: readonly ShownAnomaly[];
  /** For transactions that violate their level, the strongest levels that they still meet. */
  readonly holds: readonly string[] | null;
  /** Remarks on how the history was interpreted, and suggestions. */
  readonly notes: readonly string[];
  /** The number of steps of the search. */
  readonly steps: number;
}

/** The result for one file. */
export interface HistoryResult extends Verdict {
  readonly file: string;
  /** The number of calls in the file. */
  readonly operations: number;
  readonly wallSeconds: number;
  readonly format: FormatName;
  /** Null if there was nothing to judge. */
  readonly model: string | null;
  readonly initial: Value | Readonly<Record<string, Value>>;
  /** Null if the model has no levels. */
  readonly level: HistoryLevel | null;
}

/** A verdict, or the reason why the model cannot read the history. */
export type Judged = Readable<{
  readonly verdict: Verdict;
  /** One for each operation of the counterexample. */ readonly spans: readonly Span[];
}>;

export interface ShownCounterexample {
  readonly key: string | number | null;
  readonly isMinimal: boolean;
  readonly operations: readonly ShownOperation[];
}

export interface ShownOperation {
  readonly process: number;
  readonly description: string;
  /** The lines of the call and of the answer. `answerLine` is null if there was no answer. */
  readonly line: number;
  readonly answerLine: number | null;
  /** In the time unit of the recorder, or null if it recorded no time. */
  readonly time: number | null;
  readonly answerTime: number | null;
  readonly open: boolean;
  /** Whether the operation is not part of the contradiction, but helps to understand it. */
  readonly context: boolean;
}

/** `name` is that of the anomaly, such as `G-single` or `lost`. `operations` are indexes in the counterexample. */
export interface ShownAnomaly extends Finding {
  readonly cycle: readonly ShownDependency[];
}

/** Operation `from` must come before operation `to`. */
export interface ShownDependency {
  /** Indexes of operations in the counterexample. */
  readonly from: number;
  readonly to: number;
  readonly type: string;
  readonly reason: string;
}

/**
 * The period from the call to the answer of an operation, as column numbers from 0. `to` is null if the
 * operation never ends.
 */
export interface Span {
  readonly from: number;
  readonly to: number | null;
}

export function okVerdict(judged: number, notes: readonly string[] = [], steps = 0): Judged {
  const verdict = {
    verdict: 'ok',
    judged,
    unknown: null,
    counterexample: null,
    anomalies: [],
    holds: null,
    notes,
    steps,
  } as const;
  return { ok: true, verdict, spans: [] };
}

export function unknownVerdict(judged: number, reason: string, notes: readonly string[] = [], steps = 0): Judged {
  const verdict = {
    verdict: 'unknown',
    judged,
    unknown: reason,
    counterexample: null,
    anomalies: [],
    holds: null,
    notes,
    steps,
  } as const;
  return { ok: true, verdict, spans: [] };
}

/** A suggestion for the case that reads returned values which no operation wrote. */
export const NOT_EMPTY =
  'Perhaps the store was not empty at the start: ' +
  'the history is consistent with --initial any, which accepts any first value.';

export function withNote(judged: Judged, note: string): Judged {
  return judged.ok ? { ...judged, verdict: { ...judged.verdict, notes: [...judged.verdict.notes, note] } } : judged;
}

export function shownOperation(
  { process, call, answer }: Pick<Operation, 'process' | 'call' | 'answer'>,
  description: string,
  isOpen: boolean,
  isContext = false,
): ShownOperation {
  return {
    process,
    description,
    line: call.line,
    answerLine: answer?.line ?? null,
    time: call.time,
    answerTime: answer?.time ?? null,
    open: isOpen,
    context: isContext,
  };
}

/**
 * Arranges operations in as few columns as are needed to show which of them overlap. Consecutive calls share
 * a column, and so do consecutive answers. `numbers` contains indexes as in `events`.
 */
export function spansOf(numbers: readonly number[], events: readonly number[]): readonly Span[] {
  const chosen = new Set(numbers);
  const columns = new Map<number, number>();
  let column = -1;
  let wasAnswer = true;
  for (const event of events) {
    const isAnswer = event < 0;
    if (!chosen.has(isAnswer ? ~event : event)) continue;
    if (isAnswer !== wasAnswer) column += 1;
    wasAnswer = isAnswer;
    columns.set(event, column);
  }
  return numbers.map((number) => ({ from: columns.get(number) ?? 0, to: columns.get(~number) ?? null }));
}

/** Returns the index of each operation in the history. */
export function numbersIn<Each>(operations: readonly Each[], all: readonly Each[]): readonly number[] {
  const wanted = new Set(operations);
  const numbers = new Map<Each, number>();
  for (const [number, operation] of all.entries()) if (wanted.has(operation)) numbers.set(operation, number);
  return operations.map((operation) => present(numbers.get(operation), 'an operation must be of the history'));
}
