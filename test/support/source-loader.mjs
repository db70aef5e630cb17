// A hook with which Node.js itself loads the TypeScript files in src/. Vitest's own loader turns each use of an import
// into the call of a getter, which makes simulated runs much slower. test/setup.ts registers the hook.

import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { transform } from 'esbuild';

const SOURCES = new URL('../../src/', import.meta.url).href;
const tsconfigRaw = readFileSync(new URL('../../config/tsconfig.base.json', import.meta.url), 'utf8');

export async function load(url, context, nextLoad) {
  if (!url.startsWith(SOURCES) || !url.endsWith('.ts')) return nextLoad(url, context);
  const sourcefile = fileURLToPath(url);
  const options = { loader: 'ts', sourcefile, sourcemap: 'inline', sourcesContent: false, tsconfigRaw };
  const { code } = await transform(readFileSync(sourcefile, 'utf8'), options);
  return { format: 'module', source: code, shortCircuit: true };
}
