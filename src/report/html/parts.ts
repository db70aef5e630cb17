/** Parts that several pages use: tables, tiles with figures, commands, and links to runs. */
import type { CheckerClass } from '../../facts/checker.ts';
import { NARROW_WIDTH, PICTURE_WIDTH } from '../svg/picture.ts';
import { SEVERITIES } from '../terminal/severities.ts';
import type { Column } from '../terminal/table.ts';
import { copyButton } from './copy-button.ts';
import { html, type Markup, type Part, trustedMarkup } from './markup.ts';

/**
 * Each row must have as many cells as there are columns. The first cell is the heading of the row. A table
 * that is too wide can be scrolled.
 */
export function htmlTable(caption: string, columns: readonly Column[], rows: readonly (readonly Part[])[]): Markup {
  const classOf = (column: Column | undefined): string => (column?.isNumber === true ? 'number' : '');
  const row = ([first = null, ...rest]: readonly Part[]): Markup => {
    const cells = rest.map((cell, i) => html`<td class="${classOf(columns[i + 1])}">${cell}</td>`);
    return html`<tr><th scope="row" class="${classOf(columns[0])}">${first}</th>${cells}</tr>\n`;
  };
  const heading = caption === '' ? null : html`<figcaption>${caption}</figcaption>`;
  return html`<figure class="table">${heading}<div class="scroll"><table>
<thead><tr>${columns.map((column) => html`<th scope="col" class="${classOf(column)}">${column.head}</th>`)}</tr></thead>
<tbody>
${rows.map(row)}</tbody>
</table></div></figure>`;
}

export interface Tile {
  readonly value: string;
  readonly name: string;
  readonly tone?: Tone;
}

export type Tone = 'good' | 'bad' | 'doubtful';

/** Figures with their names, side by side. */
export function tiles(figures: readonly Tile[]): Markup {
  return html`<dl class="tiles">${figures.map(
    ({ value, name, tone }) => html`<div><dt>${name}</dt><dd class="${tone ?? ''}">${value}</dd></div>`,
  )}</dl>`;
}

export function badge(word: string, tone: Tone): Markup {
  return html`<span class="badge ${tone}">${word}</span>`;
}

/** A command on its own lines, with a button that copies it. */
export function commandBlock(command: string): Markup {
  return html`<div class="command"><pre><code>${command}</code></pre>${copyButton()}</div>`;
}

/** The severity of a violation, which is the class of its checker. A tooltip explains it. */
export function severityBadge(severity: CheckerClass): Markup {
  return html`<span class="badge ${severityTone(severity)}" title="${SEVERITIES[severity]}">${severity}</span>`;
}

export function severityTone(severity: CheckerClass): Tone {
  return severity === 'rule' ? 'doubtful' : 'bad';
}

/** A bar in a table cell. `part` is its length, from 0 to 1. */
export function cellBar(part: number, tone = ''): Markup {
  const width = Math.round(1000 * Math.min(1, Math.max(0, part))) / 10;
  return html`<svg class="cell-bar ${tone}" aria-hidden="true"><rect width="${width}%" height="100%" rx="1.5"/></svg>`;
}

/** A plot that was created with `report/svg`. */
export interface Plot {
  readonly svg: string;
  /** The same plot in a narrow version for phones. */
  readonly narrowSvg: string;
  readonly caption: string;
}

/** Contains both versions of the plot. The browser shows the one that fits. */
export function figure({ svg, narrowSvg, caption }: Plot): Markup {
  return html`<figure><div class="wide">${trustedMarkup(svg)}</div><div class="narrow">${trustedMarkup(narrowSvg)}</div>
<figcaption>${caption}</figcaption></figure>`;
}

/** `draw` must return a picture with the given width. */
export function plotOf(caption: string, draw: (width: number) => string): Plot {
  return { caption, svg: draw(PICTURE_WIDTH), narrowSvg: draw(NARROW_WIDTH) };
}

export function drawnFigure(caption: string, draw: (width: number) => string): Markup {
  return figure(plotOf(caption, draw));
}

export function capitalized(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** The name of a file without its folder. */
export function fileName(path: string): string {
  return path.replace(/^.*[/\\]/, '');
}

/**
 * Returns the URL of a file in the folder of the page. The prefix `./` ensures that no file name is
 * interpreted as another kind of URL.
 */
export function hrefOf(name: string): string {
  return `./${encodeURIComponent(wellFormed(name))}`;
}

/** A file name can contain half of a surrogate pair, which a URL cannot. */
function wellFormed(name: string): string {
  return name.replaceAll(/\p{Cs}/gu, '\uFFFD');
}

/** The page of the run for the name of each case in the folder, or null if the case has no page. */
export type CasePages = ReadonlyMap<string, string | null>;

/** Links to the page of a run and to its case, if they are in the folder. `what` is the text of the link. */
export function caseLinks(path: string | null, what: string, pages: CasePages): Markup | null {
  if (path === null) return null;
  const name = fileName(path);
  const page = pages.get(name);
  if (page === undefined) return html`<li>${what}: <code>${path}</code></li>`;
  const toCase = html`<a href="${hrefOf(name)}">case file</a>`;
  return page === null
    ? html`<li>${what}: ${toCase}</li>`
    : html`<li><a class="run" href="${hrefOf(page)}">${what}</a> <span class="soft">(${toCase})</span></li>`;
}
