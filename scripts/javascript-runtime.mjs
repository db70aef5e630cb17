// Bundles the runtime of JavaScript programs on virtual machines to a script, whose value is the function `boot`.

import { writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { licensesOf } from './bundle.mjs';

const root = dirname(dirname(fileURLToPath(import.meta.url)));
const guest = join(root, 'src/runtimes/javascript/guest');

/** Packages that load the package `process` get the global object. */
const processPackage = {
  name: 'process',
  setup: (setup) => {
    setup.onResolve({ filter: /^process\/?$/ }, () => ({ path: join(guest, 'process/process-package.cjs') }));
  },
};

export async function buildJavaScriptRuntime() {
  const { metafile } = await build({
    absWorkingDir: root,
    outfile: 'dist/runtimes/javascript-runtime.js',
    bundle: true,
    format: 'iife',
    globalName: 'whitewaterRuntime',
    platform: 'browser',
    target: 'node20',
    mainFields: ['main'],
    minifySyntax: true,
    minifyWhitespace: true,
    logLevel: 'warning',
    metafile: true,
    stdin: { contents: 'import { boot } from "./boot.ts"; export { boot }', resolveDir: guest, loader: 'ts' },
    banner: { js: '(() => {' },
    footer: { js: 'return whitewaterRuntime.boot })()' },
    define: { global: 'globalThis' },
    plugins: [processPackage],
  });
  writeFileSync(join(root, 'dist/runtimes/LICENSES.txt'), licensesOf(Object.keys(metafile.inputs)));
}
