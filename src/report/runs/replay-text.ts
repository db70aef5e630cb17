/** The text of `replay`: the requested timeline or states, the verdict, and whether the case expects it. */
import { printable } from '../../base/printable.ts';
import type { Violation } from '../../facts/checker.ts';
import type { Difference } from '../../run/event-log.ts';
import type { ReplayResult } from '../../run/replay-result.ts';
import type { Paint } from '../terminal/paint.ts';
import { counted, grouped } from '../terminal/table.ts';
import { indented, wrap } from '../terminal/wrap.ts';

export interface ReplayTextOptions {
  /** The command that repeats this run. */
  readonly command: string;
  /** The command that checks the written history. */
  readonly judge: string;
  readonly verbose: boolean;
  /** The width of sentences, in characters. */
  readonly width: number;
  readonly node: number | null;
  /**
   * Whether the system comes from a module of the user. Such a module can change without a new version of
   * this program.
   */
  readonly isOwnSystem: boolean;
}

/**
 * The maximum number of moments that are suggested. A run that does not stop early may have many violations.
 */
const MOST_MOMENTS = 3;

export function replayText(result: ReplayResult, options: ReplayTextOptions, paint: Paint): string {
  return [
    ...(result.trace === undefined ? [] : [...result.trace, '']),
    ...stateLines(result, paint),
    ...verdictLines(result, options.width, paint),
    ...expectationLines(result, options, paint),
    ...verificationLines(result, paint),
    ...historyLines(result),
    ...(result.page === undefined ? [] : [`The page of this run is ${printable(result.page)}. Open it in a browser.`]),
    ...(options.verbose ? adviceLines(result, options, paint) : []),
  ].join('\n');
}

function stateLines({ states }: ReplayResult, paint: Paint): readonly string[] {
  if (states === undefined) return [];
  return states.flatMap(({ node, since, lines }) => [
    `${paint.bold(`node ${node}`)} ${paint.dim(since === 0 ? '' : `after event ${grouped(since)}`)}`,
    ...lines.map((line) => `  ${printable(line)}`),
    '',
  ]);
}

/** Violations are omitted if there is a timeline, because it already contains them. */
function verdictLines(result: ReplayResult, width: number, paint: Paint): readonly string[] {
  const { verdict, events, virtualSeconds, digest, system, mutant, unknown, violations, trace } = result;
  const word = { passed: paint.good('PASSED'), violated: paint.bad('VIOLATED'), unknown: paint.doubtful('UNKNOWN') }[
    verdict
  ];
  const run = `${grouped(events)} events in ${virtualSeconds.toFixed(3)} virtual seconds`;
  return [
    `${paint.bold(word)}  ${printable(system)}${mutant === null ? '' : `, broken by ${mutant}`}: ` +
      `${run}, digest ${digest}`,
    ...(unknown === null ? [] : wrap(unknown, width).map(paint.doubtful)),
    ...(trace !== undefined ? [] : violations).flatMap((each) => violationLines(each, width, paint)),
  ];
}

export function violationLines(violation: Violation, width: number, paint: Paint): readonly string[] {
  const { checker, class: checkerClass, event, timeUs, message, source, evidence = [] } = violation;
  return [
    `${paint.bad(printable(checker))} (${checkerClass}) at event ${grouped(event)}, ` +
      `${(timeUs / 1_000_000).toFixed(6)} s`,
    ...indented(message, width),
    ...evidence.map((line) => `    ${printable(line)}`),
    `  ${paint.dim(`see ${printable(source)}`)}`,
  ];
}

function expectationLines(
  { expectation, programVersion, verdict }: ReplayResult,
  { width, isOwnSystem }: ReplayTextOptions,
  paint: Paint,
): readonly string[] {
  if (expectation === null) return [];
  const { shown, sameDigest, signature: expected } = expectation;
  const signature = expected === null ? null : printable(expected);
  const result = signature === null ? 'passes' : `shows ${signature}`;
  const isOtherVersion = programVersion.case !== programVersion.here;
  const version = isOtherVersion
    ? [
        paint.doubtful(
          `The case was recorded by version ${printable(programVersion.case)}; this is ${programVersion.here}.`,
        ),
      ]
    : [];
  if (shown && sameDigest) {
    return [...version, ...wrap(`This run is identical to the recorded one: it ${result}.`, width)];
  }
  if (isOwnSystem && !isOtherVersion && signature !== null && verdict === 'passed') {
    const unchanged =
      'If you have changed neither the code nor the case, the run is not deterministic (check with --verify).';
    return wrap(
      `The run passes: the recorded violation ${signature} is gone. ` +
        `Run a campaign to test your correction with other seeds. ${unchanged}`,
      width,
    );
  }
  const outcome = shown
    ? `The run ${result} as expected, but it is not identical to the recorded run`
    : signature === null
      ? 'The run does not pass, but the recorded run did'
      : `The expected violation ${signature} was not found`;
  const reason = isOtherVersion
    ? 'The program has changed since then.'
    : `The case ${isOwnSystem ? 'or the code of the system ' : ''}was edited, ` +
      'or the run is not deterministic (check with --verify).';
  const text = `${outcome}. ${reason}`;
  return [...version, ...wrap(text, width).map(paint.doubtful)];
}

function verificationLines(result: ReplayResult, paint: Paint): readonly string[] {
  const { deterministic, firstDifference } = result;
  if (deterministic === undefined) return [];
  if (deterministic) return [paint.good('Deterministic: a second run had exactly the same events.')];
  return [
    paint.bad('NOT DETERMINISTIC: a second run had different events.'),
    ...differenceLines(firstDifference ?? null),
  ];
}

function differenceLines(difference: Difference | null): readonly string[] {
  if (difference === null) return [];
  const { event, virtualUs, first, second } = difference;
  return [
    `  The first event that differs is ${grouped(event)}, at ${(virtualUs / 1_000_000).toFixed(6)} s:`,
    `    first run:  ${printable(first)}`,
    `    second run: ${printable(second)}`,
    '  The code depends on something outside its state, such as a module variable, a cache or the order of keys.',
  ];
}

function historyLines({ history }: ReplayResult): readonly string[] {
  if (history === undefined) return [];
  const { file, operations, staleReads } = history;
  const without =
    staleReads === 0 ? '' : ` (without ${counted(staleReads, 'stale read')}, which need not be linearizable)`;
  return [`The history of the clients is in ${printable(file)}: ${counted(operations, 'operation')}${without}.`];
}

function adviceLines(result: ReplayResult, options: ReplayTextOptions, paint: Paint): readonly string[] {
  const { command, judge } = options;
  return [
    ...(result.trace === undefined ? [`The timeline: ${paint.command(`${command} --trace`)}`] : []),
    ...(result.states === undefined
      ? momentsOf(result).map(
          ({ what, event }) => `The nodes ${printable(what)}: ${paint.command(`${command} --at ${event}`)}`,
        )
      : []),
    ...(result.history !== undefined ? [`To check that history: ${paint.command(judge)}`] : []),
    ...(result.trace !== undefined && result.states !== undefined
      ? [`To repeat this run: ${paint.command(command)}`]
      : []),
  ];
}

interface NamedMoment {
  readonly what: string;
  readonly event: number;
}

/**
 * Returns a moment for each violation, with the names of its checkers. Without violations, returns the end of
 * the run.
 */
function momentsOf({ violations, events }: ReplayResult): readonly NamedMoment[] {
  if (violations.length === 0) return events === 0 ? [] : [{ what: 'at the end', event: events }];
  const byEvent = new Map<number, string[]>();
  for (const { event, checker } of violations) byEvent.set(event, [...(byEvent.get(event) ?? []), checker]);
  return [...byEvent]
    .filter(([event]) => event > 0)
    .slice(0, MOST_MOMENTS)
    .map(([event, checkers]) => ({ what: `at the violation of ${checkers.join(' and ')}`, event }));
}
