// A system whose process is killed at a certain run, the first time that this run is reached: `kill -9` at the same
// point of every test.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../cli/program.ts';
import { folder } from './folder.ts';

/** The module of a system, for `--system`. `run` counts from 1 in each worker thread. */
export function mortalSystem(base: 'raft' | 'register', run: number): string {
  const place = folder();
  const file = join(place, 'mortal.js');
  writeFileSync(
    file,
    `import { existsSync, writeFileSync } from 'node:fs';
    import { ${base}System as base } from ${JSON.stringify(join(root, 'dist/systems', base, 'system.js'))};
    const mark = ${JSON.stringify(join(place, 'killed'))};
    let runs = 0;
    export const system = { ...base, name: 'mortal', inspect(...args) {
      if (++runs === ${run} && !existsSync(mark)) {
        writeFileSync(mark, '');
        process.kill(process.pid, 'SIGKILL');
      }
      return base.inspect(...args);
    } };`,
  );
  return file;
}
