// `npm test`: all tests but those named *.long.test.ts. Most tests import the sources; tests of the command line run
// dist/.

import { fileURLToPath } from 'node:url';
import { configDefaults, defineConfig } from 'vitest/config';

/** This limit only ends a test that hangs. A busy machine must not reach it, so no test sets a shorter one. */
const HANG_MS = 900_000;

/**
 * Node.js loads the sources itself, which is faster (test/support/source-loader.mjs). Only Vitest's own loader can
 * watch files and measure coverage.
 */
const needsVitestLoader = !process.argv.includes('run') || process.argv.includes('--coverage');
const sourceFolder = fileURLToPath(new URL('./src/', import.meta.url)).replaceAll('\\', '/');
const sources = needsVitestLoader ? [] : [new RegExp(`^${sourceFolder.replaceAll(/\W/g, '\\$&')}.*\\.ts$`)];

export default defineConfig({
  resolve: {
    alias: [
      { find: /^whitewater$/, replacement: fileURLToPath(new URL('./src/index.ts', import.meta.url)) },
      {
        find: /^whitewater\/campaign$/,
        replacement: fileURLToPath(new URL('./src/campaign/engine/run-campaign.ts', import.meta.url)),
      },
      { find: /^whitewater\//, replacement: fileURLToPath(new URL('./src/testing/', import.meta.url)) },
    ],
  },
  test: {
    include: ['test/**/*.test.ts'],
    exclude: [...configDefaults.exclude, 'test/slow/**', 'test/**/*.long.test.ts'],
    setupFiles: ['test/setup.ts'],
    testTimeout: HANG_MS,
    hookTimeout: HANG_MS,
    expect: { poll: { timeout: HANG_MS } },
    // All test files of a worker process share its modules. Loading them anew for each file takes longer than most
    // tests.
    isolate: false,
    // Simulated runs leave much garbage. With more room for it, the tests take a tenth less time.
    execArgv: ['--max-semi-space-size=64'],
    // By default, one processor stays idle.
    maxWorkers: '100%',
    // The compiled program is run as it is, with worker threads of its own.
    server: { deps: { external: [/\/dist\//, ...sources] } },
    // A golden file that is missing is a failure; only `--update` writes one.
    update: 'none',
    coverage: { provider: 'v8', include: ['src/**/*.ts'], reportsDirectory: 'coverage' },
  },
});
