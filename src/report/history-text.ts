/**
 * The text of `check-history`: one line for each file. For a violation, it also shows the operations that
 * contradict each other, with bars that show which of them overlap, and explains the violation.
 */
import { printable } from '../base/printable.ts';
import type {
  HistoryResult,
  ShownAnomaly,
  ShownCounterexample,
  ShownOperation,
  Span,
} from '../history/verdicts/verdict.ts';
import type { Paint } from './terminal/paint.ts';
import { counted, grouped, table } from './terminal/table.ts';
import { indented } from './terminal/wrap.ts';

export interface JudgedFile {
  readonly result: HistoryResult;
  /** One for each operation of the counterexample. Empty if there is none. */
  readonly spans: readonly Span[];
}

export interface HistoryTextOptions {
  /** Whether to print advice. */
  readonly verbose: boolean;
  /** The width of sentences, in characters. */
  readonly width: number;
}

/** The maximum number of operations that are drawn. `--json` contains all of them. */
const MOST_DRAWN = 60;
/** The maximum number of characters that are shown of an operation. `--json` contains all of them. */
const LONGEST_DESCRIPTION = 60;
/** The minimum width of the drawing, and the approximate width of the other columns. */
const NARROWEST = 24;
const BESIDE = 44;

export function historyText(files: readonly JudgedFile[], options: HistoryTextOptions, paint: Paint): string {
  return files
    .flatMap((file) => [
      fileLine(file.result, paint),
      ...unknownLines(file.result, options, paint),
      ...counterexampleLines(file, options, paint),
      ...file.result.notes.flatMap((note) => indented(note, options.width)),
    ])
    .join('\n');
}

function fileLine(result: HistoryResult, paint: Paint): string {
  const { verdict, file, operations, judged, wallSeconds, format, model, level } = result;
  const word = { ok: paint.good('OK       '), violation: paint.bad('VIOLATION'), unknown: paint.doubtful('UNKNOWN  ') }[
    verdict
  ];
  const without = operations - judged;
  const left = without === 0 ? '' : ` (${grouped(without)} of them failed or read nothing definite, and are ignored)`;
  const how = paint.dim([format, model, level].filter((part) => part !== null).join(', '));
  return (
    `${paint.bold(word)}  ${printable(file)}: ` +
    `${counted(operations, 'operation')}${left}, ${wallSeconds.toFixed(3)} s  ${how}`
  );
}

function unknownLines(
  { unknown, steps }: HistoryResult,
  { width, verbose }: HistoryTextOptions,
  paint: Paint,
): readonly string[] {
  if (unknown === null) return [];
  const advice = verbose && steps > 0 ? ' (see --max-steps and --max-memory)' : '';
  return indented(`${unknown}${advice}`, width).map(paint.doubtful);
}

function counterexampleLines(
  { result, spans }: JudgedFile,
  { width }: HistoryTextOptions,
  paint: Paint,
): readonly string[] {
  const { counterexample, anomalies } = result;
  if (counterexample === null) return [];
  const drawn = counterexample.operations.slice(0, MOST_DRAWN);
  const more = counterexample.operations.length - drawn.length;
  const bars = lanes(spans, Math.max(NARROWEST, width - BESIDE));
  // Numbers are needed because the steps of a cycle refer to its transactions.
  const isNumbered = anomalies.some(({ cycle }) => cycle.length > 0) || result.holds !== null;
  const rows = drawn.map((operation, i) => [
    ...(isNumbered ? [`T${i + 1}`] : []),
    String(operation.process),
    linesOf(operation),
    cut(printable(operation.description)),
    bars[i] ?? '',
  ]);
  const columns = [...(isNumbered ? [''] : []), 'process', 'lines', 'operation', 'time from call to answer'];
  return [
    ...(rows.length === 0
      ? []
      : table(columns, rows, [isNumbered ? 1 : 0])
          .split('\n')
          .map((line) => `  ${line}`)),
    ...(more > 0 ? [`  ${paint.dim(`and ${counted(more, 'more operation')} (--json lists them all)`)}`] : []),
    ...(anomalies.length > 0
      ? anomalies.flatMap((anomaly) => anomalyLines(anomaly, width, paint))
      : indented(meaning(counterexample, result), width)),
    ...holdsLines(result, width),
  ];
}

function anomalyLines({ name, text, cycle }: ShownAnomaly, width: number, paint: Paint): readonly string[] {
  const [first = '', ...rest] = indented(`${name}: ${text}.`, width);
  // A name such as "lost update" may be broken between two lines of a narrow terminal.
  const head = first.startsWith(`  ${name}:`) ? `  ${paint.bold(name)}${first.slice(2 + name.length)}` : first;
  const typeWidth = Math.max(0, ...cycle.map(({ type }) => type.length));
  const steps = cycle.flatMap(({ from, to, type, reason }) =>
    indented(`T${from + 1} -> T${to + 1}  ${type.padEnd(typeWidth)}  ${reason}`, width, '    '),
  );
  return [head, ...rest, ...steps];
}

function holdsLines({ holds, level }: HistoryResult, width: number): readonly string[] {
  if (holds === null) return [];
  return indented(
    holds.length === 0
      ? 'No weaker level holds either.'
      : `This violates the level ${level ?? ''}. Still met: ${holds.join(', ')}, and the levels below.`,
    width,
  );
}

function cut(text: string): string {
  return text.length <= LONGEST_DESCRIPTION ? text : `${text.slice(0, LONGEST_DESCRIPTION)}...`;
}

function linesOf({ line, answerLine }: ShownOperation): string {
  return answerLine === null ? `${line}, no answer` : `${line}, ${answerLine}`;
}

/**
 * Draws a bar for each span as `|---|`, all on the same scale. An operation that never ends is drawn as
 * `|--->`.
 */
function lanes(spans: readonly Span[], width: number): readonly string[] {
  const last = spans.reduce((most, { from, to }) => Math.max(most, to ?? from + 1), 0);
  const unit = Math.max(1, Math.min(4, Math.floor(width / (last + 1))));
  return spans.map(({ from, to }) => {
    const length = ((to ?? last) - from) * unit;
    return `${' '.repeat(from * unit)}|${'-'.repeat(Math.max(0, length - 1))}${to === null ? '->' : '|'}`;
  });
}

function meaning(counterexample: ShownCounterexample, result: HistoryResult): string {
  const { level, initial, model } = result;
  const { operations, isMinimal, key } = counterexample;
  const context = operations.filter((operation) => operation.context).length;
  const count = operations.length - context;
  const where = key === null || key === '' ? '' : ` on key ${JSON.stringify(key)}`;
  const which =
    context === 0 ? `These ${grouped(count)} operations${where}` : `${grouped(count)} of these operations${where}`;
  const sentence =
    count === 1
      ? `The answer to ${context === 0 ? 'this operation' : 'one of these operations'}${where} ` +
        `violates the level ${level ?? ''}`
      : `${which} have no order that the level ${level ?? ''} allows`;
  const minimal = isMinimal
    ? count === 1
      ? ''
      : ' Without any one of them, there would be such an order.'
    : ' Perhaps fewer of them would be enough: the search reached its limit.';
  const shown =
    context === 0 ? '' : ` The other${context === 1 ? ' is the write' : 's are the writes'} whose values they found.`;
  const hasInitial = initial !== 'any' && (model === 'kv' || model === 'register' || model === 'cas-register');
  const start = !hasInitial
    ? ''
    : ` ${model === 'kv' ? 'Each key' : 'The register'} starts as ${JSON.stringify(initial)} (--initial).`;
  return `${sentence}, whichever of the other operations took effect.${minimal}${shown}${start}`;
}
