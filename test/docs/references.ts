// Finds references in pages and in code that lead nowhere. Each function returns one line for each problem.

import { readdirSync } from 'node:fs';
import { join, posix } from 'node:path';
import { anchorsOf, codeSpansOf, linksOf, matchesOf, root, textOf } from './markdown.ts';

export interface Repository {
  /** The paths of all files and folders. */
  readonly paths: ReadonlySet<string>;
  readonly textOf: (path: string) => string;
}

interface Manifest {
  readonly version: string;
  readonly engines: { readonly node: string };
  readonly files: readonly string[];
}

const TOP_FOLDERS = ['.ci', 'bench', 'bin', 'config', 'docs', 'examples', 'scenarios', 'scripts', 'sdk', 'src', 'test'];

/** What builds and package managers write, and the files of released versions, which are never edited. */
const SKIPPED = /(^|\/)(node_modules|target|vendor)$|^src\/foreign$|^test\/compat\/released[^/]*\//;

/** Pages for people who change the code. They may shorten a path to its last parts. */
const INTERNAL = /^(ARCHITECTURE\.md|CONTRIBUTING\.md|docs\/internals\/)/;

export function readRepository(): Repository {
  const topFiles = readdirSync(root, { withFileTypes: true }).filter((entry) => entry.isFile());
  const paths = [...topFiles.map(({ name }) => name), 'reports/README.md', ...TOP_FOLDERS.flatMap(pathsIn)];
  return { paths: new Set(paths), textOf };
}

function pathsIn(folder: string): readonly string[] {
  const inner = readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = `${folder}/${entry.name}`;
    if (SKIPPED.test(path)) return [];
    return entry.isDirectory() ? pathsIn(path) : [path];
  });
  return [folder, ...inner];
}

/** Links to missing files or headings, and links that leave the package from a page that is part of it. */
export function brokenLinks(repository: Repository): readonly string[] {
  const isShipped = (path: string): boolean =>
    ['README.md', 'LICENSE', ...manifestOf(repository).files].some((name) => `${path}/`.startsWith(`${name}/`));
  return inFiles(repository, /\.md$/, (page, text) =>
    localLinksOf(page, text).flatMap(({ link, path, anchor }) => {
      if (!repository.paths.has(path)) return [`${link} does not exist`];
      if (isShipped(page) && !isShipped(path)) return [`${link} is not part of the package`];
      return hasAnchor(repository, path, anchor) ? [] : [`${link} names no heading`];
    }),
  );
}

/** Pages under docs/ that neither the index nor the index of their folder lists. */
export function unlistedPages(repository: Repository): readonly string[] {
  const pages = [...repository.paths].filter((path) => /^docs\/.*\.md$/.test(path));
  const indexes = pages.filter((page) => page.endsWith('/README.md'));
  const listed = indexes.flatMap((index) => localLinksOf(index, repository.textOf(index)).map(({ path }) => path));
  return pages.filter((page) => page !== 'docs/README.md' && !listed.includes(page));
}

/** Paths of the repository in backticks that do not exist. */
export function missingPaths(repository: Repository): readonly string[] {
  const all = [...repository.paths];
  // The pages of examples name files of the libraries that they test, such as `src/raft.h`.
  return inFiles(repository, /^(docs\/.*|[^/]*)\.md$/, (page, text) =>
    codeSpansOf(text).flatMap((span) => {
      if (!/^[\w.-]+(\/[\w.-]+)*\/?$/.test(span) || SKIPPED.test(span.replace(/\/adapters\/?$/, ''))) return [];
      const path = span.replace(/\/$/, '');
      const isComplete = TOP_FOLDERS.some((folder) => span.startsWith(`${folder}/`));
      const isShortened = INTERNAL.test(page) && /(\/|\.tsx?|\.mjs)$/.test(span) && !span.startsWith('dist/');
      if (repository.paths.has(path) || (isShortened && all.some((other) => other.endsWith(`/${path}`)))) return [];
      return isComplete || isShortened ? [`${span} does not exist`] : [];
    }),
  );
}

/** Pages that messages and comments name, but that do not exist. */
export function missingPages(repository: Repository): readonly string[] {
  return inFiles(repository, /^(?!test\/docs\/references).*\.(tsx?|[cm]?js|go|rs|[ch]|py|sh)$/, (_file, text) =>
    matchesOf(text, /(?<![\w/])(docs\/[\w/-]+\.md(?:#[\w-]+)?)/g).flatMap((name) => {
      const [path = '', anchor] = name.split('#');
      return repository.paths.has(path) && hasAnchor(repository, path, anchor) ? [] : [`${name} does not exist`];
    }),
  );
}

/** Strings in the program that send users to a source file, which is not installed. */
export function sourcesInMessages(repository: Repository): readonly string[] {
  return inFiles(repository, /^src\/.*\.tsx?$/, (_file, text) =>
    matchesOf(text, /^(?! *(?:\/?\*|\/\/)).*['`][^'`\n]*?(?<![\w/])(src\/[\w/-]+\.ts)[: ]/gm).map(
      (path) => `${path} is not part of the package`,
    ),
  );
}

/** Quoted versions of the package and of Node.js that differ from package.json. */
export function wrongVersions(repository: Repository): readonly string[] {
  const { version, engines } = manifestOf(repository);
  return inFiles(repository, /^(docs\/.*|[^/]*)\.md$/, (_page, text) => [
    ...matchesOf(text, /(?:whitewater-|\bversion |"programVersion": ")(\d+\.\d+\.\d+)/g)
      .filter((quoted) => quoted !== version)
      .map((quoted) => `the version is ${version}, not ${quoted}`),
    ...matchesOf(text, /Node\.js (\d+\.\d+) or newer/g)
      .filter((quoted) => `>=${quoted}` !== engines.node)
      .map((quoted) => `Node.js must be ${engines.node}, not ${quoted}`),
  ]);
}

function inFiles(repository: Repository, names: RegExp, check: (path: string, text: string) => string[]): string[] {
  return [...repository.paths]
    .filter((path) => names.test(path))
    .flatMap((path) => check(path, repository.textOf(path)).map((problem) => `${path}: ${problem}`));
}

function localLinksOf(page: string, text: string): { link: string; path: string; anchor: string | undefined }[] {
  return linksOf(text)
    .filter((link) => !/^[a-z]+:/.test(link))
    .map((link) => {
      const [file = '', anchor] = link.split('#');
      return { link, path: file === '' ? page : posix.join(posix.dirname(page), file).replace(/\/$/, ''), anchor };
    });
}

function hasAnchor(repository: Repository, path: string, anchor: string | undefined): boolean {
  return anchor === undefined || (path.endsWith('.md') && anchorsOf(repository.textOf(path)).includes(anchor));
}

function manifestOf(repository: Repository): Manifest {
  return JSON.parse(repository.textOf('package.json')) as Manifest;
}
