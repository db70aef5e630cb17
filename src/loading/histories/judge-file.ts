/**
 * Reads and checks one recorded history. Requests and results are plain data, so a thread can do it.
 */
import { resolve } from 'node:path';
import { printable } from '../../base/printable.ts';
import { FORMAT_NAMES, type FormatName } from '../../history/formats/format-names.ts';
import { guessFormat, parseRecording, unrecognised } from '../../history/formats/formats.ts';
import { type HistoryProblem, historyProblemText } from '../../history/formats/history-problem.ts';
import type { Recording } from '../../history/formats/recording.ts';
import type { Bounds } from '../../history/judge/problem.ts';
import { judgeRecording } from '../../history/verdicts/judge-recording.ts';
import type { HistoryModel, Initial } from '../../history/verdicts/judged-history.ts';
import type { HistoryLevel, HistoryModelName } from '../../history/verdicts/model-names.ts';
import type { HistoryResult, Span } from '../../history/verdicts/verdict.ts';
import { WhitewaterError, type ExitCode, usageError } from '../../io/exit.ts';
import { loadModel } from '../model-files.ts';
import { historyFileAt, readHistoryFile } from './history-files.ts';

export interface FileRequest {
  readonly file: string;
  /** Undefined: detected from the file. */
  readonly format: FormatName | undefined;
  /** The name of a model, or the path of a file that exports one. Undefined: detected from the operations. */
  readonly model: HistoryModelName | { readonly file: string } | undefined;
  readonly initial: Initial;
  readonly level: HistoryLevel | undefined;
  readonly bounds: Bounds;
  readonly total: number | undefined;
  readonly allowsNegativeBalances: boolean;
}

export type FileOutcome =
  | { readonly type: 'judged'; readonly result: HistoryResult; readonly spans: readonly Span[] }
  | { readonly type: 'refused'; readonly file: string; readonly message: string; readonly exitCode: ExitCode };

export async function judgeFile(request: FileRequest): Promise<FileOutcome> {
  try {
    const model =
      typeof request.model === 'object'
        ? await loadModel(resolve(request.model.file), request.model.file)
        : request.model;
    return judgeText(historyFileAt(request.file), model, request);
  } catch (error) {
    if (error instanceof WhitewaterError) {
      return { type: 'refused', file: request.file, message: error.message, exitCode: error.exitCode };
    }
    throw error;
  }
}

function judgeText(
  file: string,
  given: HistoryModelName | HistoryModel | undefined,
  request: FileRequest,
): FileOutcome {
  const began = performance.now();
  const { recording, format } = readRecording(file, request.format);
  const operations = recording.operations.length;
  const about = { file: request.file, operations, format, initial: shownInitial(request.initial) };
  if (operations === 0) {
    return { type: 'judged', result: { ...about, ...NOTHING, wallSeconds: secondsSince(began) }, spans: [] };
  }
  const judged = judgeRecording(recording, { ...request, model: given, format });
  const { model, level } = judged;
  if (!judged.ok) {
    throw refusal(file, judged.problem, `read as --format ${format}${model === null ? '' : ` --model ${model}`}`);
  }
  return {
    type: 'judged',
    result: { ...about, ...judged.verdict, model, level, wallSeconds: secondsSince(began) },
    spans: judged.spans,
  };
}

/** Returns the parsed history. The text is not kept, because it can need much memory. */
function readRecording(
  file: string,
  given: FormatName | undefined,
): { readonly recording: Recording; readonly format: FormatName } {
  const text = readHistoryFile(file);
  const isEmpty = /^[\s\uFEFF]*$/.test(text.slice(0, 1000)) && text.trim() === '';
  const format = given ?? guessFormat(file, text) ?? (isEmpty ? 'json' : null);
  if (format === null) {
    throw refusal(
      file,
      unrecognised(text),
      `the format is not clear from the name or the first lines; add --format ${FORMAT_NAMES.join(', ')}`,
    );
  }
  const parsed = parseRecording(text, format);
  if (!parsed.ok) throw refusal(file, parsed.problem, `read as --format ${format}`);
  const { recording } = parsed;
  if (!recording.hasOperations && format === 'jepsen-log' && !isEmpty) {
    throw refusal(file, unrecognised(text), `read as --format ${format}`);
  }
  return { recording, format };
}

const NOTHING = {
  verdict: 'unknown',
  judged: 0,
  unknown: 'nothing to judge: the file contains no operation of a client',
  counterexample: null,
  anomalies: [],
  holds: null,
  notes: [],
  steps: 0,
  model: null,
  level: null,
} as const;

function refusal(file: string, problem: HistoryProblem, how: string): WhitewaterError {
  return usageError(`${printable(file)}: ${historyProblemText(problem)}\n(${how})`);
}

function shownInitial(initial: Initial): HistoryResult['initial'] {
  if (initial.type === 'any') return 'any';
  return initial.type === 'value' ? initial.value : Object.fromEntries(initial.values);
}

function secondsSince(began: number): number {
  return Math.round((performance.now() - began) * 1000) / 1_000_000;
}
