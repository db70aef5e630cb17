/**
 * The text of `bisect`: when a violation became inevitable, as a sentence, as a plot over virtual time, and
 * as a table.
 */
import { printable } from '../../base/printable.ts';
import type { BisectJump, BisectPoint, BisectResult } from '../../debug/bisect/bisect-result.ts';
import type { Paint } from '../terminal/paint.ts';
import { percent, percentRange } from '../terminal/percent.ts';
import { counted, grouped, table } from '../terminal/table.ts';
import { indented, wrap } from '../terminal/wrap.ts';
import { bisectPlot } from './bisect-plot.ts';

export interface BisectTextOptions {
  /** The command that shows the state of the nodes after an event. */
  readonly look: (event: number) => string;
  /** The command that repeats this with more runs. */
  readonly again: string;
  /** The command that lists all violations of the run. */
  readonly all: string;
  readonly verbose: boolean;
  /** The width of sentences, in characters. */
  readonly width: number;
  /** The width of the table, in characters. */
  readonly tableWidth: number;
  /** The file of the SVG plot, or null if none was written. */
  readonly svg: string | null;
  /** The checker whose violation was requested, or null for any. */
  readonly checker: string | null;
}

export function bisectText(result: BisectResult, options: BisectTextOptions, paint: Paint): string {
  const { violation, points, system, mutant, interrupted, runs } = result;
  const { width, checker, svg } = options;
  const what = `${printable(system)}${mutant === null ? '' : `, broken by ${mutant}`}`;
  if (violation === null) {
    const which = checker === null ? '' : ` of ${checker}`;
    return `${paint.bold(paint.good('NOTHING TO BISECT'))}  ${what}: the run has no violation${which}.`;
  }
  const partly = interrupted ? paint.doubtful('  (interrupted)') : '';
  const when = `at event ${grouped(violation.event)}, ${milliseconds(violation.timeUs / 1000)}`;
  const head = [
    `${paint.bold(paint.bad(printable(violation.checker)))}  ${what}: ${when}${partly}`,
    ...indented(violation.message, width),
    '',
  ];
  if (points.length === 0) return [...head, 'Interrupted before the first result.'].join('\n');
  const how =
    `For each row, the run was repeated ${runs === 1 ? 'once' : `${grouped(runs)} times`}: ` +
    'unchanged up to that event, and with new random decisions after it.';
  return [
    ...head,
    ...verdictSentences(result)
      .flatMap((sentence) => wrap(sentence, width))
      .map(paint.bold),
    '',
    paint.dim('Probability of the violation'),
    ...bisectPlot(points, violation.timeUs / 1000, width),
    '',
    ...wrap(how, width).map(paint.dim),
    pointTable(result, options.tableWidth, paint),
    ...(svg === null ? [] : ['', `The plot is in ${printable(svg)}`]),
    ...(options.verbose ? ['', ...adviceLines(result, options, paint)] : []),
  ].join('\n');
}

/** The result in one or two sentences. */
export function verdictSentences({
  points,
  jump,
  inevitableFrom,
  violation,
  interrupted,
}: BisectResult): readonly string[] {
  const [first] = points;
  if (first === undefined) return [];
  if (jump === null && first.event === 0 && inevitableFrom?.event === 0) {
    return [
      'The violation was inevitable from the start: ' +
        `with new random decisions from the first event on, it still occurs in ${grouped(first.shown)} ` +
        `of ${counted(first.runs, 'run')}. The faults of the plan are enough to cause it.`,
    ];
  }
  const sentences = [
    jump === null ? steadySentence(points, interrupted) : jumpSentence(jump, points, inevitableFrom?.event),
  ];
  if (
    inevitableFrom !== null &&
    inevitableFrom.event !== jump?.event &&
    inevitableFrom.event < (violation?.event ?? 0)
  ) {
    const { event, virtualMs } = inevitableFrom;
    sentences.push(
      `After event ${grouped(event)} (${milliseconds(virtualMs)}), it occurs whatever the random decisions are.`,
    );
  }
  return sentences;
}

function jumpSentence(jump: BisectJump, points: readonly BisectPoint[], inevitable: number | undefined): string {
  const { event, afterEvent, from, to, text, virtualMs } = jump;
  const became = event === inevitable ? 'inevitable' : howLikely(from, to);
  const change = `from ${percent(from)} to ${percent(to)}`;
  if (event === afterEvent + 1) {
    const moment = `event ${grouped(event)}, ${milliseconds(virtualMs)}`;
    return `The violation became ${became} (${change}) at ${moment}: ${text}.`;
  }
  const sinceMs = points.find((point) => point.event === afterEvent)?.virtualMs ?? 0;
  return (
    `The violation became ${became} (${change}) between events ${grouped(afterEvent)} and ${grouped(event)}, ` +
    `${milliseconds(sinceMs)} to ${milliseconds(virtualMs)}. In between: ${text}.`
  );
}

function howLikely(from: number, to: number): string {
  if (to >= 0.95) return 'almost certain';
  return from < 0.5 && to >= 0.5 ? 'likely' : 'more likely';
}

function steadySentence(points: readonly BisectPoint[], interrupted: boolean): string {
  const all = points.map(({ probability }) => probability);
  const [least, greatest] = [Math.min(...all), Math.max(...all)];
  const range =
    least === greatest
      ? `${percent(least)} at all points`
      : `between ${percent(least)} and ${percent(greatest)} at all points`;
  if (interrupted) return `So far, no event clearly raises the probability of the violation: it is ${range}.`;
  return `No single event made the violation likely: its probability is ${range}.`;
}

const HEAD = ['event', 'ms', 'violated', '95 % interval', '', 'what happened'];
const BAR_CELLS = 10;
/** The maximum total width of the columns before the last one. */
const FIGURES_WIDTH = 60;

function pointTable({ points, jump, violation }: BisectResult, width: number, paint: Paint): string {
  const room = Math.max(20, width - FIGURES_WIDTH);
  const rows = points.map(({ event, virtualMs, probability, low, high, text }) => {
    const words = printable(event === violation?.event ? `✗ ${text}` : text);
    const shown = words.length > room ? `${words.slice(0, room - 1).trimEnd()}…` : words;
    const cells = [
      grouped(event),
      virtualMs.toFixed(1),
      percent(probability),
      percentRange(low, high),
      bar(probability),
    ];
    return event === jump?.event ? [...cells, shown].map(paint.bold) : [...cells, shown];
  });
  return table(HEAD.map(paint.dim), rows, [0, 1, 2, 3]);
}

const EIGHTHS = ['', '▏', '▎', '▍', '▌', '▋', '▊', '▉'];

function bar(probability: number): string {
  const eighths = Math.round(probability * BAR_CELLS * 8);
  return `${'█'.repeat(Math.floor(eighths / 8))}${EIGHTHS[eighths % 8] ?? ''}`.padEnd(BAR_CELLS);
}

function adviceLines({ jump, violation }: BisectResult, options: BisectTextOptions, paint: Paint): readonly string[] {
  const { look, again, all } = options;
  const event = jump?.event ?? violation?.event ?? 0;
  const isPinned = jump !== null && jump.event === jump.afterEvent + 1;
  return [
    ...(event === 0 ? [] : [`The nodes after event ${grouped(event)}: ${paint.command(look(event))}`]),
    ...(jump === null ? [`Other violations of this run, for --checker: ${paint.command(all)}`] : []),
    ...(jump === null || isPinned ? [] : [`To find the exact event: ${paint.command(again)}`]),
  ];
}

/** Formats a time as `1,204.5 ms`. */
function milliseconds(ms: number): string {
  const tenths = Math.round(ms * 10);
  return `${grouped(Math.floor(tenths / 10))}.${tenths % 10} ms`;
}
