/**
 * Creates the page of a run: inserts the data into the template that the build has created. The data is
 * escaped, so that no text in a case can end its element.
 */
import { assert } from '../../base/assert.ts';
import type { Case } from '../../run/cases/case-type.ts';
import { escapeMarkup } from '../escape-markup.ts';
import { PAGE_DATA_ID, type PageData } from './page-data.ts';

/** The place for the data in the template. */
const PLACE = '<!-- whitewater: data -->';

export function runPage(template: string, data: PageData, title: string): string {
  const [before = '', after, ...more] = template.split(PLACE);
  assert(after !== undefined && more.length === 0, 'the template has one place for its data');
  const element = `<script type="application/json" id="${PAGE_DATA_ID}">${scriptJson(data)}</script>`;
  return `${titled(before, title)}${element}${after}`;
}

/** Returns a title such as `raft, broken by commit-prior-term: seed default/81`. */
export function runTitle({ plan }: Case): string {
  return `${plan.system}${plan.mutant === undefined ? '' : `, broken by ${plan.mutant}`}: seed ${plan.seed}`;
}

/** Formats a value as JSON in which no text can be mistaken for markup. */
export function scriptJson(value: unknown): string {
  return JSON.stringify(value)
    .replaceAll('<', String.raw`\u003c`)
    .replaceAll('>', String.raw`\u003e`)
    .replaceAll('\u2028', String.raw`\u2028`)
    .replaceAll('\u2029', String.raw`\u2029`);
}

function titled(template: string, title: string): string {
  const [before = '', after] = template.split('<title>Whitewater</title>');
  assert(after !== undefined, 'the template has one title');
  return `${before}<title>${escapeMarkup(title)} · Whitewater</title>${after}`;
}
