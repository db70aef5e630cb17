#!/usr/bin/env node
// The command `whitewater`. It is committed, so that it exists before the program is built.

import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const program = new URL('../dist/cli/main.js', import.meta.url);

if (existsSync(program)) {
  await import(program.href);
} else {
  const folder = fileURLToPath(new URL('..', import.meta.url));
  // A package that npm installs from git without install scripts has no sources to build from.
  const canBuild = existsSync(new URL('../scripts/build.mjs', import.meta.url));
  process.stderr.write(
    canBuild
      ? `whitewater is not built yet; to build it, run: cd ${folder} && npm install && npm run build\n`
      : 'whitewater is not built, because npm installed it from git without install scripts; ' +
          'run npm uninstall whitewater, and install it again with --ignore-scripts=false\n',
  );
  process.exitCode = 4;
}
