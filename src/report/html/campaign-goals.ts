/**
 * The part of a campaign's page that shows what was tested: the goals that were reached, and how many new
 * situations each part of the campaign found.
 */
import type { CampaignRecord } from '../../campaign/results/record.ts';
import { nounOf, outlook } from '../campaigns/campaign-text.ts';
import { lineChart } from '../svg/line-chart.ts';
import { counted, grouped, numberColumns, textColumns } from '../terminal/table.ts';
import { html, type Markup } from './markup.ts';
import { cellBar, drawnFigure, htmlTable } from './parts.ts';

interface GoalRow {
  readonly goal: string;
  readonly count: number;
  /** The first seed that reached the goal, or null if none did. */
  readonly first: number | null;
}

/**
 * Lists the goals that were never reached, in a section that can be opened. Returns null if every goal was
 * reached, or if the system has none.
 */
export function missedGoals({ summary: { sometimes, failed } }: CampaignRecord): Markup | null {
  const missed = Object.entries(sometimes)
    .filter(([, count]) => count === 0)
    .map(([goal]) => goal)
    .sort();
  if (missed.length === 0) return null;
  const count = `${missed.length} of ${Object.keys(sometimes).length}`;
  const advice = failed > 0 ? 'A run that stops at a violation reaches fewer goals.' : 'More seeds reach more goals.';
  return html`<details class="notice"><summary>Goals never reached: ${count}</summary>
<p>A goal is a situation that tests should reach at least once. What the campaign never reached, it has not tested.
${advice}</p>
<ul class="words">${missed.map((goal) => html`<li><code>${goal}</code></li> `)}</ul></details>`;
}

export function goalSection({ summary, figures }: CampaignRecord): Markup | null {
  const firsts = new Map(figures.goalsFirst.map(({ goal, seed }) => [goal, seed]));
  const all = Object.entries(summary.sometimes);
  const rows = all
    .map(([goal, count]): GoalRow => ({ goal, count, first: firsts.get(goal) ?? null }))
    .filter(({ count }) => count > 0)
    .sort((a, b) => a.count - b.count || (a.goal < b.goal ? -1 : 1));
  if (rows.length === 0) return null;
  const noun = nounOf(summary);
  const half = Math.ceil(rows.length / 2);
  const rarest = goalTable(rows.slice(0, half), rows, noun, 'The rarest goals');
  const others = goalTable(rows.slice(half), rows, noun, 'The other goals');
  return html`<section>
<h2>Goals reached: ${rows.length} of ${all.length}</h2>
<details><summary>How often each goal was reached</summary>
<p class="soft">A goal is a situation that tests should reach at least once. The bars have a logarithmic scale.</p>
<div class="two">${rarest}${others}</div>
</details></section>`;
}

function goalTable(rows: readonly GoalRow[], all: readonly GoalRow[], noun: string, caption: string): Markup | null {
  if (rows.length === 0) return null;
  const most = digits(Math.max(...all.map(({ count }) => count)));
  return htmlTable(
    caption,
    [...textColumns('Goal', ''), ...numberColumns('Times', `First ${noun}`)],
    rows.map(({ goal, count, first }) => [goal, cellBar(digits(count) / most), grouped(count), first]),
  );
}

/**
 * Approximates the decimal logarithm. `Math.log10` is not allowed here, because its result can differ between
 * engines.
 */
function digits(count: number): number {
  const { length } = String(count);
  return length - 1 + count / Number(`1${'0'.repeat(length)}`);
}

export function curveSection(record: CampaignRecord): Markup | null {
  const {
    summary,
    figures: { situations },
  } = record;
  const { coverage } = summary;
  if (coverage === null || situations.length < 3) return null;
  const noun = nounOf(summary);
  const last = coverage.newStatesByTenth.at(-1) ?? 0;
  const curve = (width: number): string =>
    lineChart({
      title: `Different situations of the cluster: ${grouped(coverage.states)}${coverage.full ? ' or more' : ''}`,
      description:
        `The number of different situations seen after each number of ${noun}s. ` +
        `It rises to ${grouped(coverage.states)} after ${counted(coverage.runs, noun)}.`,
      x: { label: `${noun}s`, scale: 'linear' },
      y: { label: 'situations', scale: 'linear' },
      series: [{ name: '', points: situations }],
      plotHeight: 240,
      width,
    });
  const caption =
    'A situation is the combined state of all nodes, without names and numbers. ' +
    `The last tenth of the ${noun}s added ${grouped(last)}; ${outlook(summary)}.`;
  return html`<section>
<h2>Coverage</h2>
<p class="soft">Where the curves become flat, more ${noun}s of the same kind will find little that is new.</p>
${drawnFigure(caption, curve)}
${goalCurve(record)}
</section>`;
}

function goalCurve({ summary, figures }: CampaignRecord): Markup | null {
  const goals = Object.keys(summary.sometimes).length;
  if (figures.goalsFirst.length < 2) return null;
  const noun = nounOf(summary);
  const reached = figures.goalsFirst.map(({ seed }, i) => [seed - summary.firstSeed + 1, i + 1] as const);
  const points = [...reached, [Math.max(summary.seeds, 1), reached.length] as const];
  const { goal, seed } = figures.goalsFirst.at(-1) ?? { goal: '', seed: 0 };
  return drawnFigure(`The last goal that was reached for the first time: ${goal}, in ${noun} ${seed}.`, (width) =>
    lineChart({
      title: `Goals reached: ${reached.length} of ${goals}`,
      description: `The number of goals reached after each number of ${noun}s.`,
      x: { label: `${noun}s`, scale: 'log', domain: [1, Math.max(2, summary.seeds)] },
      y: { label: 'goals', scale: 'linear', domain: [0, goals] },
      series: [{ name: '', points, step: true }],
      marks: [{ axis: 'y', at: goals, label: 'all' }],
      plotHeight: 160,
      width,
    }),
  );
}
