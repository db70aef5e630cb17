// Writes the API reference: each export of the package with its docstring and its declaration, as the build has
// written them to dist/. Usage: node scripts/api-reference.mjs [FOLDER]. The default is docs/reference/api.
//
// The pages are committed, so that no build has to write them. test/docs/api.long.test.ts fails if they are stale.

import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { fileURLToPath } from 'node:url';
import { format, resolveConfig } from 'prettier';
import { readExports } from './api-exports.mjs';

/**
 * The pages of the main entry, which is too long for one. An export is on the first page whose pattern matches the
 * path of its file in dist/. Every other entry of the package has one page.
 */
const MAIN_PAGES = [
  { name: 'scenarios', files: /^debug\/scenario\//, about: 'Scripts that control a Raft cluster step by step.' },
  { name: 'libraries', files: /^systems\/library\//, about: 'The interface between a Raft library and its host.' },
  { name: 'histories', files: /^history\//, about: 'Recorded histories, and their verification against a model.' },
  { name: 'runs', files: /^(run\/|kernel\/plan)/, about: 'Cases and plans, and the functions that run them.' },
  {
    name: 'simulator',
    files: /^(report\/|kernel\/(drive|simulator|surface|trace))/,
    about: 'Direct control of a simulator, and traces of what happens in it.',
  },
  { name: 'consensus', files: /^(facts|consensus)\//, about: 'The contract that describes nodes, and the checkers.' },
  { name: 'systems', files: /./, about: 'Systems under test: protocols, workloads, observers and profiles.' },
];

const NOTICE = '<!-- Generated from the docstrings by `npm run docs`. Do not edit. -->';

const root = dirname(dirname(fileURLToPath(import.meta.url)));
const folder = process.argv[2] ?? join(root, 'docs/reference/api');
const style = { ...(await resolveConfig(fileURLToPath(import.meta.url))), parser: 'typescript' };
const pages = readExports(root, JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'))).flatMap(pagesOf);
const links = new Map(pages.toReversed().flatMap(linksOf));

rmSync(folder, { recursive: true, force: true });
mkdirSync(folder, { recursive: true });
writeFileSync(join(folder, 'README.md'), indexText());
for (const page of pages) writeFileSync(join(folder, `${page.name}.md`), await pageText(page));

/** Divides an entry of the package into pages. Functions and constants come before types. */
function pagesOf(entry) {
  const { specifier, exports } = entry;
  const sorted = exports.toSorted((a, b) => Number(b.isValue) - Number(a.isValue) || (a.name < b.name ? -1 : 1));
  if (specifier.includes('/')) return [{ ...entry, name: posix.basename(specifier), exports: sorted }];
  const pageOf = ({ file }) => MAIN_PAGES.find(({ files }) => files.test(file));
  return MAIN_PAGES.map((page) => ({ ...entry, ...page, exports: sorted.filter((each) => pageOf(each) === page) }));
}

/** The link to each export of a page. If two headings differ only in case, the anchor of the second ends with `-1`. */
function linksOf(page) {
  const anchors = page.exports.map(({ name }) => name.toLowerCase());
  return page.exports.map(({ name, symbol }, i) => {
    const anchor = anchors.indexOf(anchors[i]) < i ? `${anchors[i]}-1` : anchors[i];
    return [symbol, `[${name}](${page.name}.md#${anchor})`];
  });
}

function indexText() {
  const rows = pages.map((page) => {
    const names = page.exports.map(({ symbol }) => links.get(symbol)).join(', ');
    return `| [${page.name}](${page.name}.md) | \`${page.specifier}\` | ${names} |`;
  });
  const introduction =
    'These pages list everything that the package exports. Each page ends with the types that its exports mention,\n' +
    'but that have no exported name. Your editor shows all others, because the declarations are part of the package.';
  const table = ['| page | import from | exports |', '|---|---|---|', ...rows].join('\n');
  return `${['# API reference', NOTICE, introduction, table].join('\n\n')}\n`;
}

async function pageText({ name, specifier, about, additions, exports }) {
  const origin = `Import these names from \`${specifier}\`. [The index](README.md) lists the other pages.`;
  const sections = await Promise.all(exports.map(sectionText));
  const helpers = new Map(exports.flatMap((each) => each.helpers).map((helper) => [helper.symbol, helper.fullCode]));
  const rest = helpers.size === 0 ? [] : ['## Not exported', await codeBlock([...helpers.values()].join('\n\n'))];
  const parts = [
    `# API: ${name}`,
    NOTICE,
    about,
    additions && (await codeBlock(additions)),
    origin,
    ...sections,
    ...rest,
  ];
  return `${parts.filter(Boolean).join('\n\n')}\n`;
}

async function sectionText({ name, symbol, docstring, code, mentions }) {
  const related = mentions.filter((other) => other !== symbol).flatMap((other) => links.get(other) ?? []);
  const see = related.length === 0 ? '' : `See ${related.join(', ')}.`;
  return [`## ${name}`, docstring, await codeBlock(code), see].filter(Boolean).join('\n\n');
}

async function codeBlock(code) {
  return `\`\`\`ts\n${await format(code, style)}\`\`\``;
}
