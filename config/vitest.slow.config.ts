// `npm run test:slow`: tests that take many minutes, such as campaigns that are killed fifty times. Continuous
// integration does not run them.

import { defineConfig, mergeConfig } from 'vitest/config';
import quick from '../vitest.config.ts';

export default mergeConfig(
  { ...quick, test: { ...quick.test, include: [], exclude: [] } },
  defineConfig({ test: { include: ['test/slow/**/*.test.ts'], testTimeout: 3_600_000 } }),
);
