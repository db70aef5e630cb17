// The committed API reference is what the docstrings say, and it has every export of the package.

import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import * as whitewater from '../../src/index.ts';
import { folder } from '../cli/program.ts';
import { matchesOf, root, textOf } from './markdown.ts';

function pagesIn(place: string): { readonly [name: string]: string } {
  return Object.fromEntries(readdirSync(place).map((name) => [name, readFileSync(join(place, name), 'utf8')]));
}

const committed = pagesIn(join(root, 'docs/reference/api'));

test('the API reference is up to date; if not, run npm run docs', () => {
  const place = folder();
  execFileSync(process.execPath, [join(root, 'scripts/api-reference.mjs'), place]);
  expect(committed).toEqual(pagesIn(place));
});

test('the API reference has each entry of the package, and each function of the main entry', () => {
  const entries = matchesOf(textOf('package.json'), /^ {4}"\.(\/[\w-]+)?": \{$/gm).map((path) => `whitewater${path}`);
  expect(new Set(matchesOf(committed['README.md'] ?? '', /\| `(.*?)` \|/g))).toEqual(new Set(entries));
  const headings = matchesOf(Object.values(committed).join('\n'), /^## (.*)$/gm);
  expect(Object.keys(whitewater).filter((name) => !headings.includes(name))).toEqual([]);
});
