/** The result of `mutants` for a terminal. */
import type { ClassFigures } from '../../campaign/mutants/kill-figures.ts';
import type { Spread } from '../../campaign/mutants/kill-figures.ts';
import type { ControlResult, MutantResult, MutantsResult } from '../../campaign/results/mutants-result.ts';
import { type Paint, PLAIN } from '../terminal/paint.ts';
import { counted, grouped, table } from '../terminal/table.ts';
import { wrap } from '../terminal/wrap.ts';

/** Widths in columns. */
export interface Widths {
  /** For sentences. */
  readonly text: number;
  /** For tables. A table that would be wider has fewer columns. */
  readonly table: number;
}

export function mutantsText(result: MutantsResult, widths: Widths, paint: Paint): string {
  const { seeds, events, wallSeconds, interrupted } = result;
  return [
    ...mutantLines(result, widths, paint),
    ...controlLines(result.controls, paint),
    `${counted(seeds, 'seed')}, ${counted(events, 'event')}, ${wallSeconds.toFixed(1)} ` +
      `s${interrupted ? paint.doubtful(' (interrupted: unfinished searches are left out)') : ''}`,
    ...verdict(result, widths.text, paint),
    ...result.mutants
      .flatMap(({ replay }) => replay ?? [])
      .slice(0, 1)
      .map((command) => `To replay the first one found: ${paint.command(command)}`),
  ].join('\n');
}

function mutantLines(
  result: MutantsResult,
  { text: width, table: tableWidth }: Widths,
  paint: Paint,
): readonly string[] {
  const { mutants, stopAt } = result;
  if (mutants.length === 0) return [];
  const confidences = mutants.map(({ outcome }) => outcome.seedsToKill).filter(({ trials }) => trials > 0);
  const columns = columnsThatFit(mutants, tableWidth);
  const left = COLUMNS.length - columns.length;
  return [
    table(
      columns.map(({ head }) => head),
      mutants.map((mutant) => columns.map(({ cell }) => cell(mutant, paint))),
      columns.flatMap(({ isNumber }, i) => (isNumber ? [i] : [])),
    ),
    '',
    ...wrap(
      'The columns rule, outcome and client show how many seeds it took until a checker of ' +
        'that class reported a violation: the median of the trials, ' +
        `and its confidence interval (${confidenceText(confidences)}). For outcome checkers, "max" is the highest ` +
        'number of seeds, "events" the median number of events, and "time" the median time on one thread.',
      width,
    ),
    ...wrap(
      `Each trial ends at the first violation of class "${stopAt}" or a more severe one. ` +
        'Later violations are not counted.',
      width,
    ),
    ...wrap(clientsText(result), width),
    ...(left === 0
      ? []
      : wrap(`(${counted(left, 'column')} left out because the terminal is too narrow)`, width).map(paint.dim)),
    ...mutants.flatMap(({ id, unreachable }) =>
      unreachable === null ? [] : wrap(`${id} is unreachable: ${unreachable}.`, width).map(paint.doubtful),
    ),
    ...mutants
      .filter((mutant) => missedText(mutant) !== null)
      .flatMap((mutant) => wrap(`${mutant.id} was not found in every trial: ${missedText(mutant)}.`, width)),
    '',
  ];
}

interface Column {
  readonly head: string;
  readonly isNumber: boolean;
  /** Columns with a higher rank are left out first. Rank 0 always remains. */
  readonly rank: number;
  readonly cell: (mutant: MutantResult, paint: Paint) => string;
}

const COLUMNS: readonly Column[] = [
  { head: 'mutant', isNumber: false, rank: 0, cell: ({ id }) => id },
  { head: 'difficulty', isNumber: false, rank: 5, cell: ({ difficulty }) => difficulty },
  { head: 'profile', isNumber: false, rank: 4, cell: ({ profile }) => profile },
  { head: 'killed', isNumber: false, rank: 0, cell: killedText },
  { head: 'rule', isNumber: true, rank: 6, cell: ({ rule }) => cellOf(rule) },
  { head: 'outcome', isNumber: true, rank: 0, cell: ({ outcome }) => cellOf(outcome) },
  {
    head: 'max',
    isNumber: true,
    rank: 2,
    cell: ({
      outcome: {
        seedsToKill: { max },
      },
    }) => (max === null ? '-' : grouped(max)),
  },
  {
    head: 'events',
    isNumber: true,
    rank: 3,
    cell: ({
      outcome: {
        eventsToKill: { median },
      },
    }) => (median === null ? '-' : compact(median)),
  },
  { head: 'time', isNumber: true, rank: 8, cell: timeText },
  { head: 'client', isNumber: true, rank: 7, cell: ({ client }) => cellOf(client) },
  { head: 'found by', isNumber: false, rank: 1, cell: ({ by }) => by ?? '' },
];

const GAP = 2;

/** Leaves out columns until the table fits. */
function columnsThatFit(mutants: readonly MutantResult[], width: number): readonly Column[] {
  const widthOf = ({ head, cell }: Column): number =>
    Math.max(head.length, ...mutants.map((mutant) => cell(mutant, PLAIN).length)) + GAP;
  let columns = COLUMNS;
  let needed = columns.reduce((sum, column) => sum + widthOf(column), -GAP);
  for (let rank = COLUMNS.length; rank > 0 && needed > width; rank--) {
    columns = columns.filter((column) => column.rank !== rank);
    needed = columns.reduce((sum, column) => sum + widthOf(column), -GAP);
  }
  return columns;
}

/**
 * The confidence of the intervals for each number of trials, such as `97.8 % after 10 trials, 75.0 % after 3
 * trials`.
 */
export function confidenceText(spreads: readonly Spread[]): string {
  const distinct = [...new Map(spreads.map(({ trials, confidence }) => [trials, confidence]))].sort(
    ([one], [other]) => other - one,
  );
  if (distinct.length === 0) return 'no trials';
  return distinct
    .map(
      ([trials, confidence]) =>
        `${trials === 1 ? 'unknown' : `${(100 * confidence).toFixed(1)} %`} after ${counted(trials, 'trial')}`,
    )
    .join(', ');
}

function controlLines(controls: readonly ControlResult[], paint: Paint): readonly string[] {
  if (controls.length === 0) return [];
  const rows = controls.map((control) => [
    control.id,
    control.expect,
    control.held ? paint.good('yes') : paint.bad('no'),
    grouped(control.seeds),
    whatCameOf(control),
  ]);
  return [table(['control', 'expected', 'as expected', 'seeds', 'result'], rows, [3]), ''];
}

/**
 * Says whether the change of a mutant took effect that was not found in every trial. Null for other mutants,
 * or if it was not counted.
 */
export function missedText({ killed, unreachable, tookEffect }: MutantResult): string | null {
  if (killed || unreachable !== null || tookEffect === null) return null;
  if (tookEffect === 0) {
    return 'its change never took effect, because another rule masks it or no run needed the changed rule';
  }
  return `its change took effect ${counted(tookEffect, 'time')}`;
}

/** The areas of the mutants, such as `snapshot-and-storage`, each with a title and its mutants. */
export function byArea(
  mutants: readonly MutantResult[],
): readonly (readonly [title: string, mutants: readonly MutantResult[]])[] {
  return [...new Set(mutants.map(({ area }) => area))].map((area) => [
    `${area.charAt(0).toUpperCase()}${area.slice(1).replaceAll('-', ' ')}`,
    mutants.filter((mutant) => mutant.area === area),
  ]);
}

/** How many mutants violations of class `client` revealed in every trial. */
export function clientsText({ mutants, stopAt }: MutantsResult): string {
  const reachable = mutants.filter(({ unreachable }) => unreachable === null);
  const noticed = reachable.filter(
    ({
      client: {
        seedsToKill: { kills, trials },
      },
    }) => trials > 0 && kills === trials,
  );
  const how = stopAt === 'client' ? '' : ' before the trial ended (use --stop-at client to continue until they do)';
  return `Clients alone noticed ${noticed.length} of ${counted(reachable.length, 'mutant')} in every trial${how}.`;
}

/** The result of a control as a phrase. */
export function whatCameOf({ expect, shown, shownBy, by, seedsToSpeak, seeds }: ControlResult): string {
  if (by !== null) return `${by} reported a violation after ${counted(seedsToSpeak ?? 0, 'seed')}`;
  if (expect === 'caught') return `no violation in ${counted(seeds, 'seed')}`;
  return shown === 0
    ? `${shownBy} never occurred`
    : `no violation, and ${shownBy} occurred ${counted(shown ?? 0, 'time')}`;
}

function verdict({ mutants, controls }: MutantsResult, width: number, paint: Paint): readonly string[] {
  const reachable = mutants.filter(({ unreachable }) => unreachable === null);
  const lines: string[] = [];
  const survivors = reachable.filter(({ killed }) => !killed).map(({ id }) => id);
  if (survivors.length > 0) {
    const text = `${survivors.length} of ${counted(reachable.length, 'mutant')} survived: ${survivors.join(', ')}`;
    lines.push(...wrap(text, width).map(paint.bad));
  } else if (reachable.length > 0) {
    lines.push(
      paint.good(reachable.length === 1 ? 'the mutant was killed' : `all ${reachable.length} mutants were killed`),
    );
  }
  const wrong = controls.filter(({ held }) => !held).map(({ id }) => id);
  if (wrong.length > 0) {
    lines.push(
      paint.bad(
        `${wrong.length} of ${counted(controls.length, 'control')} did not behave as expected: ${wrong.join(', ')}`,
      ),
    );
  } else if (controls.length > 0) {
    lines.push(
      paint.good(
        controls.length === 1
          ? 'the control behaves as expected'
          : `all ${controls.length} controls behave as expected`,
      ),
    );
  }
  return lines.length === 0 ? [paint.doubtful('no search has finished')] : lines;
}

function killedText({ unreachable, killed, outcome }: MutantResult, paint: Paint): string {
  if (unreachable !== null) return paint.doubtful('unreachable');
  const { kills, trials } = outcome.seedsToKill;
  return killed ? paint.good('yes') : paint.bad(kills === 0 ? 'no' : `${kills} of ${trials}`);
}

export function cellOf({ seedsToKill: { median, low, high, kills, trials } }: ClassFigures): string {
  if (kills === 0) return '-';
  if (trials === 1) return median === null ? '-' : grouped(median);
  const shown = (seeds: number | null): string => (seeds === null ? '?' : grouped(seeds));
  return `${shown(median)} (${shown(low)} to ${shown(high)})`;
}

/** How long a trial takes: `0.03 s`, `1.2 s`. */
export function timeText({ seconds }: MutantResult): string {
  return seconds === null ? '-' : `${seconds.toFixed(seconds < 0.995 ? 2 : 1)} s`;
}

/** Two or three significant digits: `950`, `12 k`, `3.4 M`. */
export function compact(count: number): string {
  if (count < 1000) return String(count);
  const [value, unit] = count < 999_500 ? [count / 1000, 'k'] : [count / 1_000_000, 'M'];
  return `${value < 9.95 ? value.toFixed(1) : value.toFixed(0)} ${unit}`;
}
