/**
 * Bundles a module of the user with all that it imports, so that the page of a run can contain it. Only
 * `whitewater` remains an import, because the page provides it.
 */
import { createRequire } from 'node:module';
import type * as Esbuild from 'esbuild';

/** The maximum length of the bundle. The simulator itself has about 600,000 characters. */
const MOST_CHARACTERS = 2_000_000;

/**
 * Returns the body of a CommonJS module. Returns null if the module needs something that browsers lack, such as
 * `node:fs`, if it is too long, or if esbuild does not work here.
 */
export function bundledModule(file: string): string | null {
  try {
    const {
      outputFiles: [bundle],
    } = loadEsbuild().buildSync({
      entryPoints: [file],
      bundle: true,
      write: false,
      format: 'cjs',
      platform: 'browser',
      target: 'es2023',
      external: ['whitewater'],
      minifyWhitespace: true,
      logLevel: 'silent',
    });
    // A function cannot begin with a line such as `#!/usr/bin/env node`.
    const code = bundle?.text.replace(/^#!.*/, '') ?? null;
    return code === null || code.length > MOST_CHARACTERS ? null : code;
  } catch {
    return null;
  }
}

/** Loading esbuild takes longer than most replays, so only pages that need it load it. */
function loadEsbuild(): typeof Esbuild {
  const esbuild: unknown = createRequire(import.meta.url)('esbuild');
  if (isEsbuild(esbuild)) return esbuild;
  throw new Error('the package esbuild has no function buildSync');
}

function isEsbuild(module: unknown): module is typeof Esbuild {
  return typeof module === 'object' && module !== null && 'buildSync' in module;
}
