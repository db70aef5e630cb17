/**
 * Judges a recording with the model and the level that the user requested, or with those that fit the
 * recording.
 */
import { isList, keyText } from '../formats/data.ts';
import { type HistoryProblem, historyProblem } from '../formats/history-problem.ts';
import { type Keying, isCompareAndSet, keyingOf } from '../formats/keys.ts';
import type { Recording } from '../formats/recording.ts';
import { MODELS } from './history-models.ts';
import type { HistoryModel, JudgeOptions } from './judged-history.ts';
import { likelyModel } from './likely-model.ts';
import type { HistoryLevel, HistoryModelName } from './model-names.ts';
import type { Judged } from './verdict.ts';

export interface JudgeRequest extends JudgeOptions {
  /** Undefined selects the model that fits the operations. */
  readonly model: HistoryModelName | HistoryModel | undefined;
  /** Undefined selects the default level of the model. */
  readonly level: HistoryLevel | undefined;
}

export type JudgedRecording = Judged & {
  /** Null if no model fits. */
  readonly model: string | null;
  readonly level: HistoryLevel | null;
};

export function judgeRecording(recording: Recording, request: JudgeRequest): JudgedRecording {
  const keying = keyingOf(recording.operations);
  const chosen = request.model ?? likelyModel(recording, keying);
  if (typeof chosen === 'object' && 'message' in chosen) {
    return { ok: false, problem: chosen, model: null, level: null };
  }
  const model = typeof chosen === 'string' ? MODELS[chosen] : chosen;
  const level = request.level ?? model.levels[0] ?? null;
  const problem = levelProblem(model, request.level) ?? initialProblem(model, request);
  const judged: Judged =
    problem === null ? model.judge({ recording, keying, options: request }, level) : { ok: false, problem };
  const named = { model: model.name, level };
  if (!judged.ok) return { ...judged, ...named };
  const notes = [
    ...howKeyed(recording, keying, model),
    ...howCompared(recording),
    ...howTimed(recording),
    ...judged.verdict.notes,
  ];
  return { ...judged, ...named, verdict: { ...judged.verdict, notes } };
}

function levelProblem({ name, levels }: HistoryModel, level: HistoryLevel | undefined): HistoryProblem | null {
  if (level === undefined || levels.includes(level)) return null;
  return historyProblem(
    0,
    levels.length === 0
      ? `--model ${name} has no levels`
      : `--model ${name} has the levels ${[...new Set(levels)].join(', ')}`,
    `--level ${level}`,
  );
}

function initialProblem({ name, hasInitial }: HistoryModel, { initial }: JudgeRequest): HistoryProblem | null {
  if (hasInitial || (initial.type === 'value' && initial.value === null)) return null;
  return historyProblem(0, `--model ${name} has no initial value: leave out --initial`);
}

/**
 * A pair could be a key and a value, or a single value. The report therefore says how pairs were interpreted.
 */
function howKeyed(recording: Recording, keying: Keying, { name }: HistoryModel): readonly string[] {
  if (keying !== 'pair' || name === 'list-append' || name === 'rw-register' || name === 'long-fork') return [];
  const keys = new Set<string | number>();
  for (const { asked } of recording.operations) {
    const key = isList(asked) ? (asked[0] ?? null) : null;
    keys.add(typeof key === 'number' ? key : keyText(key));
  }
  return [
    'The values have the form [key value], ' +
      `so ${keys.size === 1 ? 'there is 1 key' : `each of the ${keys.size} keys is judged by itself`}.`,
  ];
}

function howTimed({ jumpsBackAt }: Recording): readonly string[] {
  return jumpsBackAt === null
    ? []
    : [
        `The times begin anew on line ${jumpsBackAt}. If files were joined, sort their lines by time: ` +
          'the order of the lines says what happened first.',
      ];
}

/** A failed compare-and-set either found another value, or was never executed. */
function howCompared({ operations }: Recording): readonly string[] {
  let executed = 0;
  let failed = 0;
  for (const { name, result, returned } of operations) {
    if (!isCompareAndSet(name)) continue;
    if (result === 'fail') failed += 1;
    else if (returned === false) executed += 1;
  }
  return [
    ...(executed === 0
      ? []
      : [`${executed} compare-and-set ${executed === 1 ? 'was' : 'were'} carried out and found another value.`]),
    ...(failed === 0
      ? []
      : [`${failed} failed compare-and-set ${failed === 1 ? 'counts' : 'count'} as not carried out.`]),
  ];
}
