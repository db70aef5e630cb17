// `npm test`: all tests but those named *.long.test.ts. Most tests import the sources; tests of the command line run
// dist/.

import { fileURLToPath } from 'node:url';
import { configDefaults, defineConfig } from 'vitest/config';

export default defineConfig({
  resolve: {
    alias: [
      { find: /^whitewater$/, replacement: fileURLToPath(new URL('./src/index.ts', import.meta.url)) },
      { find: /^whitewater\//, replacement: fileURLToPath(new URL('./src/testing/', import.meta.url)) },
    ],
  },
  test: {
    include: ['test/**/*.test.ts'],
    exclude: [...configDefaults.exclude, 'test/slow/**', 'test/**/*.long.test.ts'],
    setupFiles: ['test/setup.ts'],
    // These limits only end a test that hangs. A busy machine must not reach them.
    testTimeout: 300_000,
    hookTimeout: 300_000,
    // All test files of a worker process share its modules. Loading them anew for each file takes longer than most
    // tests.
    isolate: false,
    // Simulated runs leave much garbage. With more room for it, the tests take a tenth less time.
    execArgv: ['--max-semi-space-size=64'],
    // By default, one processor stays idle.
    maxWorkers: '100%',
    // The compiled program is run as it is, with worker threads of its own.
    server: { deps: { external: [/\/dist\//] } },
    // A golden file that is missing is a failure; only `--update` writes one.
    update: 'none',
    coverage: { provider: 'v8', include: ['src/**/*.ts'], reportsDirectory: 'coverage' },
  },
});
