/**
 * Compiles a scenario or a system of the user to a single JavaScript module. The file can be TypeScript and
 * can be in any folder. It can import `whitewater` without installing it; the import then refers to this
 * program.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { BuildFailure, Plugin } from 'esbuild';
import { printable } from '../base/printable.ts';
import { withBundler } from '../io/bundler.ts';
import { failure, reasonOf, usageError } from '../io/exit.ts';
import { withoutExtension } from '../io/input-files.ts';
import { packageUrl } from '../io/package-files.ts';
import { enableSourceMaps } from './source-maps.ts';
import { type CodeScope, importUserCode } from './user-code.ts';

const PUBLIC_API = packageUrl('dist/index.js').href;
const VIRTUAL_TIME = packageUrl('dist/systems/library/virtual-time/virtual-time.js').href;
const MOST_ERRORS = 5;

/**
 * Compiles `file`, imports the compiled module, and removes its file afterwards.
 * `name` is the name of the file in messages.
 */
export async function importCompiled(file: string, name: string, scope: CodeScope): Promise<unknown> {
  const folder = makeFolder();
  try {
    const compiled = join(folder, `${withoutExtension(basename(file))}.mjs`);
    await compile(file, compiled, name);
    enableSourceMaps(scope.ended);
    return await importUserCode(compiled, name, scope);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function makeFolder(): string {
  try {
    return mkdtempSync(join(tmpdir(), 'whitewater-'));
  } catch (error) {
    throw failure(
      `${tmpdir()}: can't create a folder for compiled files (${reasonOf(error)}); ` +
        'choose another folder with the variable TMPDIR',
    );
  }
}

/** The module includes everything that the file imports, except this program and Node's own modules. */
async function compile(file: string, compiled: string, name: string): Promise<void> {
  const whitewater: Plugin = {
    name: 'whitewater',
    setup(build) {
      build.onResolve({ filter: /^whitewater$/ }, () => ({ path: PUBLIC_API, external: true }));
      build.onResolve({ filter: /^whitewater\/virtual-time$/ }, () => ({ path: VIRTUAL_TIME, external: true }));
    },
  };
  try {
    await withBundler(async (esbuild) =>
      esbuild.build({
        entryPoints: [file],
        outfile: compiled,
        bundle: true,
        format: 'esm',
        platform: 'node',
        target: 'node20',
        sourcemap: 'inline',
        logLevel: 'silent',
        plugins: [whitewater],
        // The compiled module is in another folder than the files that it names.
        define: { 'import.meta.url': JSON.stringify(pathToFileURL(file).href) },
      }),
    );
  } catch (error) {
    throw usageError(
      `${name}: the file can't be compiled:\n${isBuildFailure(error) ? errorsText(error) : reasonOf(error)}`,
    );
  }
}

function errorsText({ errors }: BuildFailure): string {
  return errors
    .slice(0, MOST_ERRORS)
    .map(({ text, location }) => {
      const place = location === null ? '' : `${location.file}:${location.line}:${location.column + 1}: `;
      return `  ${printable(`${place}${text}`)}`;
    })
    .join('\n');
}

function isBuildFailure(error: unknown): error is BuildFailure {
  return error instanceof Error && 'errors' in error && Array.isArray(error.errors);
}
