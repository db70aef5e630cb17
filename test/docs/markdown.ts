// Reads the parts of a Markdown page that the tests of the docs check: links, anchors, code spans, tables and sections.

import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { join } from 'node:path';

export const root = fileURLToPath(new URL('../..', import.meta.url));

/** The text of a file, by its path in the repository. */
export function textOf(path: string): string {
  return readFileSync(join(root, path), 'utf8');
}

/** The first group of each match. */
export function matchesOf(text: string, pattern: RegExp): string[] {
  return [...text.matchAll(pattern)].map(([, group = '']) => group);
}

/** The targets of all links and images outside of code. */
export function linksOf(page: string): readonly string[] {
  return matchesOf(withoutCodeBlocks(page).replaceAll(/`[^`\n]*`/g, ''), /\]\(([^)\s]+)\)/g);
}

/** The anchors that GitHub gives to the headings. If an anchor is taken, a number is added. */
export function anchorsOf(page: string): readonly string[] {
  const anchors = matchesOf(withoutCodeBlocks(page), /^#+ (.*)$/gm).map((heading) =>
    heading
      .toLowerCase()
      .replaceAll(/[^\p{L}\p{N}_ -]/gu, '')
      .replaceAll(' ', '-'),
  );
  return anchors.map((anchor, i) => {
    const earlier = anchors.slice(0, i).filter((other) => other === anchor).length;
    return earlier === 0 ? anchor : `${anchor}-${earlier}`;
  });
}

/** The texts in backticks, outside of code blocks. */
export function codeSpansOf(page: string): readonly string[] {
  return matchesOf(withoutCodeBlocks(page), /`([^`\n]+)`/g);
}

/** The text below a heading, up to the next heading of any level. */
export function sectionOf(page: string, heading: string): string {
  const section = page.split(/^#+ /m).find((part) => part.startsWith(`${heading}\n`));
  if (section === undefined) throw new Error(`the page has no heading "${heading}"`);
  return section.slice(heading.length);
}

/** The tables of a text. Each is a list of rows without the header, and a row is a list of cells. */
export function tablesOf(text: string): readonly (readonly string[])[][] {
  const cellsOf = (row: string): string[] => matchesOf(row, /\|((?:\\\||[^|])*)(?=\|)/g).map((cell) => cell.trim());
  return matchesOf(text, /((?:^\|.*\n)+)/gm).map((table) => table.trimEnd().split('\n').slice(2).map(cellsOf));
}

function withoutCodeBlocks(page: string): string {
  return page.replaceAll(/^```[^]*?^```/gm, '').replaceAll(/(?<=\n\n)(?: {4}.*\n)+/g, '');
}
