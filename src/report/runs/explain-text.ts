/**
 * The text of `explain`: the events that led to a violation, step by step, and the source of the violated
 * rule.
 */
import { printable } from '../../base/printable.ts';
import type { ExplainResult, StoryStep } from '../../debug/explain/explain-result.ts';
import type { Violation } from '../../facts/checker.ts';
import type { NodeStateText } from '../../run/state-at.ts';
import { listOf } from '../../system-interface/words.ts';
import type { Paint } from '../terminal/paint.ts';
import { counted, grouped } from '../terminal/table.ts';
import { indented, wrap } from '../terminal/wrap.ts';

/** The maximum number of lines that are shown of the state of a node. */
const MOST_STATE_LINES = 10;

export interface ExplainTextOptions {
  /** The system and its mutant, such as `raft, broken by no-uptodate,`. */
  readonly subject: string;
  /** The checker whose violation was requested, or undefined for any. */
  readonly checker: string | undefined;
  /** The commands that show more: more steps, and the whole timeline. */
  readonly more: string;
  readonly timeline: string;
  /** The command that shows the state of the nodes at the violation. */
  readonly nodes: string;
  readonly verbose: boolean;
  /** The width of the text, in characters. */
  readonly width: number;
}

export function explainText(
  { violation, events, steps: all, omitted: earlier, summary, states = [] }: ExplainResult,
  options: ExplainTextOptions,
  paint: Paint,
): string {
  const { subject, checker, verbose, more, timeline, nodes, width } = options;
  if (violation === null) {
    const what = checker === undefined ? 'no violation' : `no violation of ${checker}`;
    return wrap(`Nothing to explain: ${subject} shows ${what} in ${counted(events, 'event')}.`, width).join('\n');
  }
  const steps = summary ?? all;
  const omitted = earlier + all.length - steps.length;
  const isAwaited = violation.awaitedSince !== undefined;
  const gap = omitted === 0 ? [] : [paint.dim(gapOf(omitted, isAwaited, summary !== undefined))];
  const [first, ...rest] = steps;
  const shown = (part: readonly StoryStep[]): readonly string[] =>
    part.flatMap((step) => stepLines(step, width, paint));
  return [
    ...wrap(headOf(violation, steps.length, events, subject), width),
    '',
    // The oldest causes are omitted. For a liveness violation, the events between the start and the end of
    // the wait are omitted.
    ...(isAwaited && first !== undefined ? [...shown([first]), ...gap, ...shown(rest)] : [...gap, ...shown(steps)]),
    '',
    ...violationLines(violation, width, paint),
    ...states.flatMap((state) => stateLines(state, width, paint)),
    ...(states.length === 0 ? [] : ['']),
    ...(verbose && omitted > 0 ? [`More steps: ${paint.command(more)}`] : []),
    ...(verbose && isAwaited ? [`The complete state of the nodes: ${paint.command(nodes)}`] : []),
    ...(verbose ? [`The complete timeline: ${paint.command(timeline)}`] : []),
  ].join('\n');
}

function headOf({ checker, awaitedSince }: Violation, steps: number, events: number, subject: string): string {
  if (awaitedSince === undefined) {
    return `How ${subject} violates ${checker} (${counted(steps, 'step')} of ${counted(events, 'event')}):`;
  }
  return (
    `In ${subject.replace(/,$/, '')}, ${checker} is violated because something did NOT happen, ` +
    'so there is no causal chain. ' +
    (`The wait began at event ${grouped(awaitedSince)} and lasted until the run ended at event ${grouped(events)}. ` +
      'What happened in that time:')
  );
}

function gapOf(omitted: number, isAwaited: boolean, isSummary: boolean): string {
  if (isSummary) return `     … ${counted(omitted, 'less important step')} not shown`;
  if (isAwaited) return `     … ${counted(omitted, 'more event')} in between`;
  return `     … ${counted(omitted, 'earlier step')} not shown`;
}

function stepLines(
  { number, virtualMs, subject, text, because }: StoryStep,
  width: number,
  paint: Paint,
): readonly string[] {
  const isPlain = because.length === 0 || (because.length === 1 && because[0] === number - 1);
  const reason = isPlain ? '' : ` (caused by ${listOf('step', because)})`;
  const [first = '', ...more] = wrap(`${subject} ${text}${reason}.`, width - 18);
  const head = `${String(number).padStart(3)}. ${paint.dim(`${virtualMs.toFixed(1).padStart(8)} ms`)}  ${first}`;
  return [head, ...more.map((line) => `${' '.repeat(18)}${line}`)];
}

function stateLines({ node, lines }: NodeStateText, width: number, paint: Paint): readonly string[] {
  const shown = lines.slice(0, MOST_STATE_LINES);
  const more = lines.length - shown.length;
  return [
    '',
    paint.bold(`State of node ${node} at that time`),
    ...shown.flatMap((line) => indented(line, width)),
    ...(more === 0 ? [] : [paint.dim(`  … and ${counted(more, 'more line')}`)]),
  ];
}

function violationLines(violation: Violation, width: number, paint: Paint): readonly string[] {
  const { checker, class: kind, message, evidence = [], source, event, timeUs } = violation;
  const when = `at event ${grouped(event)}, ${(timeUs / 1000).toFixed(1)} ms`;
  return [
    `${paint.bad(`This violates ${printable(checker)}`)} (${kind}) ${when}:`,
    ...indented(message, width),
    ...evidence.map((line) => `    ${printable(line)}`),
    `  ${paint.dim(`see ${printable(source)}`)}`,
  ];
}
