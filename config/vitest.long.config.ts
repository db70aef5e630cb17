// `npm run test:all`: the tests named *.long.test.ts, which npm test leaves out to stay quick.

import { defineConfig, mergeConfig } from 'vitest/config';
import quick from '../vitest.config.ts';

export default mergeConfig(
  { ...quick, test: { ...quick.test, include: [], exclude: [] } },
  defineConfig({ test: { include: ['test/**/*.long.test.ts'] } }),
);
