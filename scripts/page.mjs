// Bundles the run page, including the simulator, into the single file dist/page/run.html. The file has no
// external references, so it can be opened from disk. Skipped if no input file has changed.

import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = dirname(dirname(fileURLToPath(import.meta.url)));
const output = join(root, 'dist/page/run.html');
const stamp = join(root, 'dist/page.stamp');

/**
 * Files that can affect the page. An unnecessary file only causes an occasional extra build, but a missing
 * one would leave an outdated page.
 */
const inputs = ['src', 'scripts/page.mjs', 'package.json', 'package-lock.json'];
const notInputs = /^src\/(cli|testing)\//;

export async function buildPage() {
  const now = hashOfInputs();
  if (existsSync(output) && existsSync(stamp) && readFileSync(stamp, 'utf8') === now) return;
  const [{ build }, { viteSingleFile }] = await Promise.all([import('vite'), import('vite-plugin-singlefile')]);
  await build({
    configFile: false,
    root: join(root, 'src/page'),
    logLevel: 'warn',
    plugins: [viteSingleFile({ removeViteModuleLoader: true })],
    oxc: { jsx: { runtime: 'automatic', importSource: 'preact' } },
    build: {
      outDir: dirname(output),
      emptyOutDir: true,
      target: 'es2023',
      modulePreload: false,
      reportCompressedSize: false,
      rolldownOptions: { input: join(root, 'src/page/run.html') },
    },
  });
  writeFileSync(stamp, now);
}

function hashOfInputs() {
  const hash = createHash('sha256');
  for (const file of inputs.flatMap(filesOf)) {
    hash
      .update(file)
      .update('\0')
      .update(readFileSync(join(root, file)))
      .update('\0');
  }
  return hash.digest('hex');
}

function filesOf(path) {
  if (!existsSync(join(root, path))) return [];
  if (!/^\w+$/.test(path)) return [path];
  return readdirSync(join(root, path), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => relative(root, join(entry.parentPath, entry.name)))
    .filter((file) => !notInputs.test(file))
    .sort();
}
