/** The file formats of recorded histories, and the detection of the format of a file. */
import type { History } from '../judge/history.ts';
import type { Answer, Call, ModelName } from '../judge/models.ts';
import { ednEntries, ednLinesEntries } from './edn.ts';
import type { Entry } from './event.ts';
import type { FormatName } from './format-names.ts';
import { type HistoryProblem, historyProblem, type Readable } from './history-problem.ts';
import { jsonEntries } from './json.ts';
import { keyingOf } from './keys.ts';
import { logEntries } from './log.ts';
import { type ParsedRecording, recordingOf } from './recording.ts';
import { valueHistory } from './value-history.ts';

/** Each reader returns the entries of a text in order, up to the first that cannot be read. */
const READERS: { readonly [name in FormatName]: (text: string) => Iterable<Entry> } = {
  'json': jsonEntries,
  'jepsen-log': logEntries,
  'edn': ednEntries,
  'edn-lines': ednLinesEntries,
};

/** `calls` is the number of calls in the file. Operations that did not take effect are not in the history. */
export type RecordedHistory = Readable<{ readonly history: History<Call, Answer>; readonly calls: number }>;

/** Parses a history of registers. */
export function parseHistory(text: string, format: FormatName, model: ModelName): RecordedHistory {
  const parsed = parseRecording(text, format);
  if (!parsed.ok) return parsed;
  const { operations } = parsed.recording;
  const found = keyingOf(operations);
  // The values of a single register can themselves be pairs.
  const keying = found === 'pair' && model !== 'kv' ? 'none' : found;
  const converted = valueHistory(parsed.recording, { model, keying, format });
  return converted.ok ? { ok: true, history: converted.history, calls: operations.length } : converted;
}

/** Parses a history with any kind of operations. */
export function parseRecording(text: string, format: FormatName): ParsedRecording {
  return recordingOf(READERS[format](plain(text)));
}

/** The problem of a text in which no line is recognised as an operation. */
export function unrecognised(text: string): HistoryProblem {
  const lines = text.split(/\r?\n/, 1000);
  const line = Math.max(
    0,
    lines.findIndex((each) => each.trim() !== ''),
  );
  return historyProblem(
    line + 1,
    'no operation found; a line with one looks like 0 :invoke :read nil',
    lines[line] ?? '',
  );
}

/**
 * Removes a byte order mark, and converts the line breaks of old Macintoshes. Texts with such line breaks
 * contain no others.
 */
function plain(text: string): string {
  const unmarked = text.startsWith('\uFEFF') ? text.slice(1) : text;
  return unmarked.includes('\n') ? unmarked : unmarked.replaceAll('\r', '\n');
}

const BY_ENDING: readonly (readonly [RegExp, FormatName])[] = [
  [/\.edn$/i, 'edn'],
  [/\.(json|jsonl|ndjson)$/i, 'json'],
  [/\.log$/i, 'jepsen-log'],
];

/**
 * Guesses the format from the beginning of the text and from the name of the file. Returns null if neither
 * helps.
 */
export function guessFormat(fileName: string, text: string): FormatName | null {
  const named = BY_ENDING.find(([ending]) => ending.test(fileName))?.[1];
  const beginning = plain(text.slice(0, 100_000)).replace(/^(?:\s|,|;.*\n)+/, '');
  if (/^\[?\s*\{\s*"/.test(beginning)) return 'json';
  const isEdn = /^(?:[[(]\s*)?(?:#[\w.]+\s*)?\{\s*:/.test(beginning);
  if (named !== undefined) return isEdn && named !== 'edn' ? 'edn' : named;
  if (isEdn) return /^\{[^\n]*:key\b/.test(beginning) ? 'edn-lines' : 'edn';
  const isLog =
    /(?:^|\s)(?:\d+|:nemesis)\s+:(?:invoke|ok|fail|info)\s+:/.test(beginning) ||
    /\bjepsen\.(?:util|print)\b/.test(beginning);
  return isLog ? 'jepsen-log' : /^[[({#]/.test(beginning) ? 'edn' : null;
}
