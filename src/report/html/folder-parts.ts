/** Links to the other files in the folder of a page. */
import { html, type Markup } from './markup.ts';
import { caseLinks, type CasePages, hrefOf } from './parts.ts';

/** Another page in the same folder. */
export interface OtherPage {
  readonly name: string;
  /** The text of the link, such as `Table of mutants`. */
  readonly title: string;
}

/** Links to cases that the page does not mention, and to other pages. Null if there are neither. */
export function otherPages(cases: readonly string[], links: CasePages, pages: readonly OtherPage[]): Markup | null {
  if (cases.length === 0 && pages.length === 0) return null;
  return html`<section><h2>Also in this folder</h2>
${pages.map(({ name, title }) => html`<p><a href="${hrefOf(name)}">${title}</a></p>`)}
${cases.length === 0 ? null : html`<ul class="links">${cases.map((name) => caseLinks(name, name, links))}</ul>`}
</section>`;
}
