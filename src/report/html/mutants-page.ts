/**
 * The page for the result of `mutants`: how many seeds it took to find each mutant, by severity of the
 * checkers, and the results of the controls.
 */
import type { MutantResult, MutantsResult } from '../../campaign/results/mutants-result.ts';
import type { CheckerClass } from '../../facts/checker.ts';
import { CLASSES } from '../../facts/severity.ts';
import { byArea, cellOf, compact, confidenceText, missedText, whatCameOf } from '../campaigns/mutants-text.ts';
import { lineChart, type Series } from '../svg/line-chart.ts';
import { counted, grouped, numberColumns, textColumns } from '../terminal/table.ts';
import { killPlot } from './kill-plot.ts';
import { html, type Markup, type Part } from './markup.ts';
import { htmlPage } from './page.ts';
import { badge, commandBlock, drawnFigure, htmlTable, tiles } from './parts.ts';
import { REPORT_STYLE } from './report-style.ts';

/** `more` is added at the end, such as links to other pages. */
export function mutantsPage(result: MutantsResult, more: Markup | null = null): string {
  return htmlPage({
    title: `Mutants of ${result.system} - Whitewater`,
    style: REPORT_STYLE,
    body: html`
${head(result)}
${plots(result)}
${tableWords(result)}
${byArea(result.mutants).map(([title, mutants]) => areaSection(title, mutants, result))}
${controlSection(result)}
${checkerSection(result)}
${leftOutSection(result)}
${more}`,
  });
}

function head(result: MutantsResult): Markup {
  const { system, mutants, controls, stopAt, seeds, events, wallSeconds, programVersion, interrupted } = result;
  const reachable = mutants.filter(({ unreachable }) => unreachable === null);
  const missed = reachable.filter((mutant) => !mutant.killed);
  const killed = reachable.length - missed.length;
  const held = controls.filter((control) => control.held).length;
  const isGood = killed === reachable.length && held === controls.length;
  const interruption = html`<p class="doubtful">The run was interrupted.
Mutants that were not finished are left out.</p>`;
  const missedIds = missed.map(({ id }) => id).join(', ');
  return html`<header><p class="soft">Whitewater mutants</p>
<h1>How soon bugs in ${system} are found ${isGood ? badge('all found', 'good') : badge('not all found', 'bad')}</h1>
<p>A mutant is a known bug that is added on purpose. A trial runs seeds with one mutant until a checker of
severity <code>${stopAt}</code> or higher reports a violation. A <b>rule</b> checker reports that a node broke
a rule of the protocol, an <b>outcome</b> checker that the cluster lost a guarantee, and a <b>client</b>
checker that clients received wrong answers.</p>
${interrupted ? interruption : null}
${missed.length === 0 ? null : html`<p class="bad">Not found in every trial: ${missedIds}.</p>`}
${tiles([
  {
    value: `${killed} of ${reachable.length}`,
    name: 'mutants found in every trial',
    ...(killed < reachable.length ? { tone: 'bad' as const } : {}),
  },
  ...(controls.length === 0
    ? []
    : [
        {
          value: `${held} of ${controls.length}`,
          name: 'controls as expected',
          ...(held < controls.length ? { tone: 'bad' as const } : {}),
        },
      ]),
  { value: grouped(seeds), name: 'seeds' },
  { value: compact(events), name: 'events' },
  { value: `${wallSeconds.toFixed(1)} s`, name: 'duration' },
  { value: programVersion, name: 'version' },
])}</header>`;
}

function plots({ mutants, stopAt }: MutantsResult): Markup | null {
  const reachable = mutants.filter(({ unreachable }) => unreachable === null);
  if (reachable.length === 0) return null;
  const found = reachable.map((mutant) => mutant[stopAt].seedsToKill);
  const killsCaption = `The band is the confidence interval of the median: ${confidenceText(found)}.`;
  const survivalCaption =
    'The share of trials in which no checker of that severity had reported anything after so many seeds. ' +
    'A trial ends at its first violation, so later ones are not counted.';
  return html`<section><h2>Seeds until a mutant is found</h2>
${drawnFigure(killsCaption, (width) => killPlot(reachable, stopAt, width))}
${drawnFigure(survivalCaption, (width) => survivalPlot(reachable, width))}
</section>`;
}

/** The share of trials that had found nothing, by the number of seeds. */
function survivalPlot(mutants: readonly MutantResult[], width: number): string {
  const series = CLASSES.map((name) => survivors(mutants, name));
  const last = Math.max(2, ...series.flatMap(({ points }) => points.map(([seeds]) => seeds)));
  return lineChart({
    title: 'Trials without a violation so far',
    description:
      'The share of trials in which no checker of each severity had reported a violation, by the number of seeds.',
    x: { label: 'seeds', scale: 'log', domain: [1, last] },
    y: { label: 'trials', unit: '%', scale: 'linear', domain: [0, 100] },
    series: series.map((one) => ({ ...one, points: [...one.points, [last, one.points.at(-1)?.[1] ?? 100]] })),
    plotHeight: 240,
    width,
  });
}

function survivors(mutants: readonly MutantResult[], name: CheckerClass): Series {
  const spreads = mutants.map((mutant) => mutant[name].seedsToKill);
  const trials = spreads.reduce((sum, spread) => sum + spread.trials, 0);
  const values = spreads.flatMap((spread) => spread.values).sort((a, b) => a - b);
  const points = new Map<number, number>();
  for (const [i, seeds] of values.entries()) points.set(seeds, (100 * (trials - i - 1)) / Math.max(1, trials));
  return {
    name: `${name} checkers`,
    step: true,
    points: [[1, points.get(1) ?? 100], ...[...points].filter(([seeds]) => seeds > 1)],
  };
}

/** Explains the columns of the tables that follow. */
function tableWords({ stopAt, mutants }: MutantsResult): Markup | null {
  if (mutants.length === 0) return null;
  return html`<section><h2>Mutants</h2>
<p>The columns <b>Rule</b>, <b>Outcome</b> and <b>Client</b> show after how many seeds a checker of that
severity reported the mutant: the median of the trials, and its confidence interval in brackets. <b>Max</b> is
the largest number of seeds that a trial needed for the severity <code>${stopAt}</code>. <b>Limit</b> is the
number of seeds after which a trial gives up.</p></section>`;
}

function areaSection(title: string, mutants: readonly MutantResult[], { stopAt }: MutantsResult): Markup {
  const figures = numberColumns('Rule', 'Outcome', 'Client', 'Max', 'Limit');
  const columns = [...textColumns('Mutant', 'Profile'), ...figures, ...textColumns('Found by')];
  const stateIfMissed = (mutant: MutantResult): Part => (mutant.killed ? null : html` ${stateOf(mutant, stopAt)}`);
  const rows = mutants.map((mutant) => [
    html`<b>${mutant.id}</b> <span class="soft">${mutant.difficulty}</span>${stateIfMissed(mutant)}
<p>${mutant.explanation} <span class="soft">${mutant.source}</span></p>
${
  mutant.replay === null
    ? null
    : html`<details><summary>Replay a run in which it is found</summary>${commandBlock(mutant.replay)}</details>`
}`,
    mutant.profile,
    cellOf(mutant.rule),
    cellOf(mutant.outcome),
    cellOf(mutant.client),
    mutant[stopAt].seedsToKill.max === null ? '-' : grouped(mutant[stopAt].seedsToKill.max),
    grouped(mutant.seedsPerTrial),
    mutant.by,
  ]);
  return html`<section><h3>${title}</h3>
${htmlTable('', columns, rows)}</section>`;
}

function stateOf(mutant: MutantResult, stopAt: CheckerClass): Markup {
  const { unreachable } = mutant;
  if (unreachable !== null) {
    return html`<span class="doubtful">cannot be found with this profile: ${unreachable}</span>`;
  }
  const { kills, trials } = mutant[stopAt].seedsToKill;
  return html`${badge(`found in ${kills} of ${trials} trials`, 'bad')} <span class="soft">${missedText(mutant)}</span>`;
}

function controlSection({ controls }: MutantsResult): Markup | null {
  if (controls.length === 0) return null;
  const rows = controls.map((control) => [
    html`<b>${control.id}</b><p>${control.explanation} <span class="soft">${control.source}</span></p>`,
    control.profile,
    control.expect,
    badge(control.held ? 'yes' : 'no', control.held ? 'good' : 'bad'),
    counted(control.seeds, 'seed'),
    whatCameOf(control),
  ]);
  const columns = [
    ...textColumns('Control', 'Profile', 'Expected', 'As expected'),
    ...numberColumns('Seeds'),
    ...textColumns('Result'),
  ];
  const caption =
    'Controls test the checkers. A change that only looks like a bug must not be reported. ' +
    'A fault that the protocol does not tolerate must be reported.';
  return html`<section><h2>Controls</h2>
${htmlTable(caption, columns, rows)}</section>`;
}

function checkerSection({ checkers }: MutantsResult): Markup | null {
  if (checkers.length === 0) return null;
  const rows = checkers.map(({ checker, class: checkerClass, firstOf }) => [
    checker,
    checkerClass,
    firstOf.map(({ id, trials }) => `${id} (${trials})`).join(', '),
  ]);
  return html`<section><h2>Checkers</h2>
${htmlTable(
  'For each checker, the mutants that it reported before all others of its severity, with the number of trials.',
  textColumns('Checker', 'Severity', 'First to report'),
  rows,
)}</section>`;
}

function leftOutSection({ leftOut }: MutantsResult): Markup | null {
  if (leftOut.length === 0) return null;
  return html`<section><h2>Left out</h2>${htmlTable(
    'Known bugs that are impossible in this implementation.',
    textColumns('Bug', 'Reason'),
    leftOut.map(({ id, reason }) => [id, reason]),
  )}</section>`;
}
