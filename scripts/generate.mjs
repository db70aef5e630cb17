// `npm run generate`: writes the texts that follow from the table of the library interface. They are committed, so that
// the SDKs and the docs can be used without a build. The generator is in generate/, in TypeScript.

import { writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';

const root = dirname(dirname(fileURLToPath(import.meta.url)));
const { outputFiles } = await build({
  entryPoints: [join(root, 'scripts/generate/stale-files.ts')],
  bundle: true,
  format: 'esm',
  platform: 'node',
  write: false,
});
const { staleFiles } = await import(`data:text/javascript,${encodeURIComponent(outputFiles[0].text)}`);
for (const { path, text } of staleFiles(root)) {
  writeFileSync(join(root, path), text);
  console.log(`Wrote ${path}`);
}
