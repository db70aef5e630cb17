/**
 * Judges registers and key-value stores. If there is a violation, it also looks for common causes: values
 * with another type, and a store that was not empty at the start.
 */
import { at } from '../../base/assert.ts';
import { historyProblem } from '../formats/history-problem.ts';
import { valueHistory } from '../formats/value-history.ts';
import { firstValues } from '../judge/first-values.ts';
import type { History } from '../judge/history.ts';
import { verdictOf } from '../judge/judge.ts';
import { LEVELS } from '../judge/judgement.ts';
import {
  type Answer,
  type Call,
  foundBy,
  type ModelName,
  type Value,
  type ValueModel,
  valueModel,
} from '../judge/models.ts';
import { unwrittenReads } from '../judge/unwritten.ts';
import { judgeCausalValues, nameOf } from './causal-values.ts';
import { judgeBySearch } from './judge-by-search.ts';
import type { HistoryModel, Initial, JudgedHistory } from './judged-history.ts';
import { type Judged, NOT_EMPTY, withNote } from './verdict.ts';

export function registerModel(name: ModelName): HistoryModel {
  return {
    name,
    levels: [...LEVELS, 'causal'],
    hasInitial: true,
    judge: (subject, given) => {
      const {
        recording,
        keying,
        options: { format, initial, bounds },
      } = subject;
      const parsed = valueHistory(recording, { model: name, keying, format });
      if (!parsed.ok) return parsed;
      const { history, nilReads } = parsed;
      if (initial.type === 'keys' && keying === 'none') {
        return { ok: false, problem: historyProblem(0, 'the history has no keys; give --initial a single value') };
      }
      const model = modelFor(name, history, subject, initial);
      if (given === 'causal') {
        return withNilReads(
          withCauses(judgeCausalValues(history, model, bounds), () => causesOf(history, model, null)),
          nilReads,
        );
      }
      const level = LEVELS.find((each) => each === given) ?? 'linearizable';
      const judged = judgeBySearch(history, model, level, bounds, (numbers) => sourcesOf(numbers, history));
      const fitsAnyStart = (): boolean =>
        initial.type !== 'any' &&
        verdictOf(history, modelFor(name, history, subject, { type: 'any' }), level, bounds).verdict === 'ok';
      return withNilReads(
        withCauses(judged, () => causesOf(history, model, fitsAnyStart)),
        nilReads,
      );
    },
  };
}

function withNilReads(judged: Judged, count: number): Judged {
  return count === 0
    ? judged
    : withNote(
        judged,
        `${count === 1 ? '1 read that returned nil is' : `${count} reads that returned nil are`} ignored, ` +
          `as in Jepsen's own checkers. With --format edn-lines, nil is a value.`,
      );
}

function withCauses(judged: Judged, causes: () => readonly string[]): Judged {
  if (!judged.ok || judged.verdict.verdict !== 'violation') return judged;
  return { ...judged, verdict: { ...judged.verdict, notes: [...judged.verdict.notes, ...causes()] } };
}

function modelFor(
  name: ModelName,
  history: History<Call, Answer>,
  { keying }: JudgedHistory,
  initial: Initial,
): ValueModel {
  const plain = valueModel(name, initial.type === 'value' ? initial.value : null);
  const keyed: ValueModel = keying === 'none' ? plain : { ...plain, keyOf: ({ key }) => key };
  if (initial.type === 'value') return keyed;
  const values: ReadonlyMap<string | number, Value> =
    initial.type === 'keys' ? initial.values : firstValues(history, keyed);
  // A single register has an empty key, so it can be handled like a store with keys.
  return { ...keyed, keyOf: ({ key }) => key, initialOf: (key) => values.get(key) ?? null };
}

/** The maximum number of writes that are shown for the value of a read. */
const MOST_SOURCES = 3;

/**
 * Returns the writes of the values that these operations found. Without them, the contradiction would be hard
 * to understand.
 */
function sourcesOf(numbers: readonly number[], { operations, events }: History<Call, Answer>): readonly number[] {
  const wanted = new Map<string, { readonly end: number; readonly sources: number[] }>();
  const chosen = new Set(numbers);
  for (const [place, event] of events.entries()) {
    if (event >= 0 || !chosen.has(~event)) continue;
    const operation = at(operations, ~event);
    const found = foundBy(operation);
    if (found !== undefined) wanted.set(nameOf(operation.input.key, found), { end: place, sources: [] });
  }
  if (wanted.size === 0) return [];
  const keys = new Set(numbers.map((number) => at(operations, number).input.key));
  for (const [place, event] of events.entries()) {
    const input = event < 0 ? undefined : operations[event]?.input;
    if ((input?.type !== 'write' && input?.type !== 'cas') || !keys.has(input.key)) continue;
    const read = wanted.get(nameOf(input.key, input.value));
    if (read !== undefined && place < read.end) read.sources.push(event);
  }
  return [...wanted.values()].flatMap(({ sources }) => sources.slice(-MOST_SOURCES));
}

const MOST_NAMED = 3;

/**
 * `fitsAnyStart` returns whether the answers are possible with other initial values. Null if this cannot be
 * determined.
 */
function causesOf(
  history: History<Call, Answer>,
  model: ValueModel,
  fitsAnyStart: (() => boolean) | null,
): readonly string[] {
  const unwritten = unwrittenReads(history, model);
  if (unwritten.length === 0) return [];
  const named = unwritten
    .slice(0, MOST_NAMED)
    .map(
      ({ key, value, operation }) =>
        `${JSON.stringify(value)}${key === '' ? '' : ` to key ${JSON.stringify(key)}`} (read ` +
        `on line ${operation.answer?.line ?? operation.call.line})`,
    );
  const more =
    unwritten.length > MOST_NAMED ? `, nor ${unwritten.length - MOST_NAMED} more of the values that were read` : '';
  const notes = [`Nobody wrote ${named.join(' or ')}${more}.`];
  const mixed = unwritten.find(({ lookalike }) => lookalike !== null);
  const input = mixed?.lookalike?.input;
  if (mixed !== undefined && (input?.type === 'write' || input?.type === 'cas')) {
    notes.push(
      `The ${typeName(input.value)} ${JSON.stringify(input.value)} was written (line ` +
        `${mixed.lookalike?.call.line ?? 0}), ` +
        `but the ${typeName(mixed.value)} ${JSON.stringify(mixed.value)} was read: the recording mixes types.`,
    );
  } else if (fitsAnyStart?.() === true) {
    notes.push(NOT_EMPTY);
  }
  return notes;
}

function typeName(value: Value): string {
  return typeof value === 'string' ? 'text' : typeof value;
}
