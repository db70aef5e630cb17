/** Writes the result of an experiment as text for a terminal, as a page, and as CSV. */
import { html } from '../html/markup.ts';
import { htmlPage } from '../html/page.ts';
import { badge, commandBlock, figure, htmlTable } from '../html/parts.ts';
import { REPORT_STYLE } from '../html/report-style.ts';
import { fittedTable } from '../terminal/fitted-table.ts';
import type { Paint } from '../terminal/paint.ts';
import { wrap } from '../terminal/wrap.ts';
import type { Cell, Presentation } from './presentation.ts';

/** The maximum widths of sentences and of tables, in characters. */
export interface Widths {
  readonly sentences: number;
  readonly tables: number;
}

export function experimentText(presented: Presentation, widths: Widths, paint: Paint): string {
  const {
    title,
    verdict: { word, tone },
    conditions,
    tables,
    words,
  } = presented;
  const [first = '', ...others] = wrap(`${word}  ${title}`, widths.sentences);
  return [
    `${paint[tone](first.slice(0, word.length))}${paint.bold(first.slice(word.length))}`,
    ...others.map((line) => paint.bold(line)),
    ...conditions.flatMap((sentence) => wrap(sentence, widths.sentences).map((line) => paint.dim(line))),
    ...tables.flatMap(({ caption, columns, rows }) => [
      '',
      ...wrap(caption, widths.sentences),
      fittedTable(columns, rows, widths.tables),
    ]),
    '',
    ...words.flatMap((paragraph) => wrap(paragraph, widths.sentences)),
  ].join('\n');
}

/** `command` reproduces the figures. `seconds` is how long that took. */
export function experimentPage(presented: Presentation, command: string, seconds: number): string {
  const { title, verdict, conditions, tables, words, charts } = presented;
  return htmlPage({
    title: `${title} - Whitewater`,
    style: REPORT_STYLE,
    body: html`<header>
<p class="soft">Whitewater experiment: ${presented.name}</p>
<h1>${title} ${badge(verdict.word.toLowerCase(), verdict.tone)}</h1>
${words.map((paragraph) => html`<p>${paragraph}</p>`)}
</header>
<section><h2>Plots</h2>
${charts.map((chart) => figure(chart))}
</section>
<section><h2>Figures</h2>
${tables.map(({ caption, columns, rows }) => htmlTable(caption, columns, rows))}
</section>
<section><h2>How it was measured</h2>
${conditions.map((sentence) => html`<p>${sentence}</p>`)}
<p>This took ${seconds.toFixed(1)} s. To reproduce the figures:</p>
${commandBlock(command)}
</section>`,
  });
}

/** Formats rows as CSV according to RFC 4180. */
export function csvText({ head, rows }: Presentation['data']): string {
  return [head, ...rows].map((cells) => `${cells.map(csvCell).join(',')}\r\n`).join('');
}

function csvCell(cell: Cell): string {
  const text = cell === null ? '' : String(cell);
  return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
