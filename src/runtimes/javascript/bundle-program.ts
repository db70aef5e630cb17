/** Makes a single script of a program, with everything that it imports. */
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { builtinModules, createRequire, SourceMap, type SourceMapPayload } from 'node:module';
import { basename, dirname, extname, relative, resolve } from 'node:path';
import type { BuildFailure, BuildOptions, Loader, Message, Metafile, Plugin } from 'esbuild';
import { withBundler } from '../../io/bundler.ts';
import { ProgramLoadError } from '../program.ts';
import type * as Esbuild from 'esbuild';

export interface Bundle {
  /** A function of the runtime's `require`. */
  readonly source: string;
  readonly map: SourceMap;
  readonly isModule: boolean;
  readonly usesStreams: boolean;
  /** The modules of Node.js that the program uses, with the names that each exports, separated by spaces. */
  readonly exportNames: ReadonlyMap<string, string>;
  /** The path of the program on its machine. */
  readonly path: string;
}

const LOADERS: { readonly [extension: string]: Loader } = {
  '.js': 'js',
  '.cjs': 'js',
  '.mjs': 'js',
  '.jsx': 'jsx',
  '.ts': 'ts',
  '.cts': 'ts',
  '.mts': 'ts',
  '.tsx': 'tsx',
};
const BUILTIN = new RegExp(`^(node:.*|${builtinModules.filter((name) => !name.startsWith('_')).join('|')})$`);
const MOST_ERRORS = 5;
const nodeRequire = createRequire(import.meta.url);

/**
 * What files say about themselves. `whitewaterFile` is defined at the beginning of each file that uses one of these.
 */
const ABOUT_FILE = {
  '__filename': 'whitewaterFile.filename',
  '__dirname': 'whitewaterFile.dirname',
  'require.main': 'whitewaterFile.main',
  'import.meta.main': 'whitewaterFile.isMain',
  'import.meta': 'whitewaterFile',
};
const USES_ABOUT_FILE = /__filename|__dirname|require\.main|import\.meta/;
const STRICT = /^(?:\s|\/\/.*|\/\*[^]*?\*\/)*(['"])use strict\1/;
/** `require` of a module is replaced by that of the bundle, so that the files that it names are included. */
const OWN_REQUIRE = /\b(?:const|let|var)\s+require\s*=\s*(?:\w+\.)?createRequire\(\s*import\.meta\.url\s*\);?/;

export async function bundleProgram(file: string): Promise<Bundle> {
  const entry = resolve(file);
  if (!existsSync(entry)) throw new ProgramLoadError(`${file}: there is no such file`);
  return withBundler(async (esbuild) => bundleWith(esbuild, entry));
}

async function bundleWith(esbuild: typeof Esbuild, entry: string): Promise<Bundle> {
  const used = new Set<string>();
  const options = {
    bundle: true,
    write: false,
    metafile: true,
    outfile: 'program.js',
    platform: 'node',
    target: 'node20',
    logLevel: 'silent',
    absWorkingDir: dirname(entry),
    sourcemap: 'external',
    sourcesContent: false,
    mainFields: ['main'],
    conditions: ['node'],
    ignoreAnnotations: true,
    define: ABOUT_FILE,
    supported: { 'dynamic-import': false },
    plugins: [ownModules(entry, used)],
  } satisfies BuildOptions;
  const build = async (isAsync: boolean): Promise<Bundle> => {
    const {
      outputFiles: [map, script],
      metafile,
    } = isAsync
      ? await esbuild.build({ ...options, ...asModule(entry) })
      : await esbuild.build({ ...options, entryPoints: [entry], format: 'cjs' });
    const isModule = metafile.inputs[basename(entry)]?.format === 'esm';
    return {
      source: wrapped(script?.text ?? '', isModule && !hasOldModules(metafile), isAsync),
      map: mapOf(map?.text ?? ''),
      isModule,
      usesStreams: ['stream', 'stream/promises'].some((name) => used.has(name)),
      path: pathOnMachine(entry, entry),
      exportNames: new Map(Array.from(used, (name) => [name, namesIn(name)])),
    };
  };
  try {
    // Only the second format allows `await` at the top level, and only the first allows everything that modules forbid.
    return await build(false).catch(async (first: unknown) =>
      build(true).catch((second: unknown) => {
        throw usesTopLevelAwait(first) ? second : first;
      }),
    );
  } catch (error) {
    if (!isBuildFailure(error)) throw error;
    throw new ProgramLoadError(`it can't be loaded:\n${error.errors.slice(0, MOST_ERRORS).map(shown).join('\n')}`);
  }
}

function namesIn(name: string): string {
  try {
    const module: unknown = nodeRequire(`node:${name}`);
    return typeof module === 'object' && module !== null ? Object.keys(module).join(' ') : '';
  } catch {
    return '';
  }
}

/** A file that only imports the program exports nothing, so that the result is an ordinary script. */
function asModule(entry: string) {
  return {
    stdin: { contents: `import ${JSON.stringify(entry)}`, resolveDir: dirname(entry) },
    format: 'esm',
  } satisfies BuildOptions;
}

/**
 * Whether some files are CommonJS modules. They may use what strict code forbids, and code that works in strict mode
 * works without it.
 */
function hasOldModules({ inputs }: Metafile): boolean {
  return Object.entries(inputs).some(([path, { format }]) => format === 'cjs' && !path.startsWith('node:'));
}

function mapOf(text: string): SourceMap {
  // eslint-disable-next-line @typescript-eslint/no-unsafe-type-assertion -- The bundler wrote it.
  return new SourceMap(JSON.parse(text) as SourceMapPayload);
}

/** The first line of the text stays on the first line, so that the map is right. */
function wrapped(text: string, isStrict: boolean, isAsync: boolean): string {
  return (
    `(${isAsync ? 'async ' : ''}function (whitewaterModule, require, module, ` +
    `exports) {${isStrict ? '"use strict";' : ''}${text}\n})`
  );
}

/** The folder of the program is the root of its machine. */
function pathOnMachine(path: string, entry: string): string {
  return `/${relative(dirname(entry), path)
    .replaceAll('\\', '/')
    .replace(/^(\.\.\/)+/, '')}`;
}

function ownModules(entry: string, used: Set<string>): Plugin {
  return {
    name: 'whitewater',
    setup(build) {
      build.onResolve({ filter: BUILTIN }, ({ path }) => {
        used.add(path.replace(/^node:/, ''));
        return { path, namespace: 'node' };
      });
      build.onLoad({ filter: /.*/, namespace: 'node' }, ({ path }) => ({
        contents: `module.exports = whitewaterModule(${JSON.stringify(path)})`,
        loader: 'js',
      }));
      build.onLoad({ filter: /\.[cm]?[jt]sx?$/ }, async ({ path }) => {
        const text = (await readFile(path, 'utf8')).replace(/^#!.*/, '');
        const contents = USES_ABOUT_FILE.test(text) ? aboutItself(text, path, entry) : text;
        return { contents, loader: LOADERS[extname(path)] ?? 'js' };
      });
    },
  };
}

/** Adds the definition of `whitewaterFile` without changing the numbers of lines. */
function aboutItself(text: string, path: string, entry: string): string {
  const filename = pathOnMachine(path, entry);
  const about = { filename, dirname: dirname(filename), url: `file://${encodeURI(filename)}`, isMain: path === entry };
  const main = text.includes('require.main') ? `,main:${path === entry ? 'module' : 'undefined'}` : '';
  const strict = STRICT.test(text) ? '"use strict";' : '';
  const definition = `${strict}var whitewaterFile={...${JSON.stringify(about)}${main}};`;
  return definition + text.replace(OWN_REQUIRE, '');
}

function shown({ text, location }: Message): string {
  return `  ${location === null ? '' : `${location.file}:${location.line}:${location.column + 1}: `}${text}`;
}

/** If a program does not, the errors of the second format may only be caused by that format. */
function usesTopLevelAwait(error: unknown): boolean {
  return isBuildFailure(error) && error.errors.some(({ text }) => /top-level await/i.test(text));
}

function isBuildFailure(error: unknown): error is BuildFailure {
  return error instanceof Error && 'errors' in error && Array.isArray(error.errors);
}
