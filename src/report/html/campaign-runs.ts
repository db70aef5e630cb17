/**
 * The part of a campaign's page that describes the runs: which faults occurred, and how the figures are
 * distributed.
 */
import type { FaultFigures, NamedDistribution } from '../../campaign/results/figures.ts';
import type { CampaignRecord } from '../../campaign/results/record.ts';
import { nounOf } from '../campaigns/campaign-text.ts';
import { percent } from '../terminal/percent.ts';
import { counted, grouped, numberColumns, textColumns } from '../terminal/table.ts';
import { html, type Markup } from './markup.ts';
import { miniHistogram } from './mini-histogram.ts';
import { capitalized, cellBar, htmlTable } from './parts.ts';

export function faultSection({ summary, figures: { faults, runs } }: CampaignRecord): Markup | null {
  if (faults.length === 0) return null;
  const noun = nounOf(summary);
  const rows = [...faults]
    .sort((a, b) => b.runs - a.runs || b.times - a.times)
    .map(({ fault, times, runs: struck }: FaultFigures) => [
      faultName(fault),
      cellBar(struck / runs),
      percent(struck / runs),
      grouped(struck),
      grouped(times),
      perRun(times / struck),
    ]);
  const figures = numberColumns(`Share of ${noun}s`, `${capitalized(noun)}s`, 'Times', `Times per ${noun}`);
  const caption =
    `Faults that took effect. Each ${noun} uses only some kinds of faults; ` +
    `the last column counts only ${noun}s with the fault.`;
  return html`<section><h2>Faults</h2>
${htmlTable(caption, [...textColumns('Fault', ''), ...figures], rows)}</section>`;
}

/** Converts a name such as `stallDisk` into words. */
function faultName(fault: string): string {
  return fault.replaceAll(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
}

function perRun(times: number): string {
  return times < 10 ? String(Math.round(times * 10) / 10) : grouped(times);
}

export function spreadSection({ summary, figures: { distributions, runs } }: CampaignRecord): Markup | null {
  if (distributions.length === 0) return null;
  const note = summary.failed > 0 ? ' Runs that stop at a violation are short.' : '';
  return html`<section><h2>Distribution of the runs</h2>
<p class="soft">Each chart shows how one figure is distributed over ${counted(runs, 'run')}.
The triangle marks the median; the largest 1 % are not drawn.${note} All times are virtual.</p>
<div class="spread">${distributions.map(spreadCard)}</div></section>`;
}

function spreadCard(distribution: NamedDistribution): Markup {
  const { name, unit, median, p90, p99, max, mean } = distribution;
  const words = unit === 'us' ? spanWords : grouped;
  const figures = [
    ['median', median],
    ['mean', mean],
    ['90 %', p90],
    ['99 %', p99],
    ['max', max],
  ] as const;
  return html`<article class="card"><h3>${capitalized(name)}</h3>
${miniHistogram(distribution, name, words)}
<dl class="figures">${figures.map(
    ([what, value]) => html`<div><dt>${what}</dt><dd>${words(value)}</dd></div>`,
  )}</dl></article>`;
}

/** Formats a duration as `340 us`, `12.5 ms` or `3.28 s`, with three significant digits. */
export function spanWords(us: number): string {
  if (us < 1000) return `${Math.round(us)} us`;
  const [value, unit] = us < 999_500 ? [us / 1000, 'ms'] : [us / 1_000_000, 's'];
  return `${value >= 1000 ? grouped(value) : String(Number(value.toPrecision(3)))} ${unit}`;
}
