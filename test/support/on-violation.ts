// A command for `--on-violation` that writes down what it is told.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { folder } from './folder.ts';

/** `told` returns the variables of each call, in their order. */
export function recorder(): { readonly command: string; readonly told: () => readonly Record<string, string>[] } {
  const place = folder();
  const [script, log] = [join(place, 'hook.cjs'), join(place, 'log')];
  writeFileSync(
    script,
    `const told = Object.entries(process.env).filter(([name]) => name.startsWith('WHITEWATER_'));
    require('node:fs').appendFileSync(${JSON.stringify(log)}, JSON.stringify(Object.fromEntries(told)) + '\\n');`,
  );
  writeFileSync(log, '');
  return {
    command: `"${process.execPath}" "${script}"`,
    told: () =>
      readFileSync(log, 'utf8')
        .split('\n')
        .filter((line) => line !== '')
        .map((line) => JSON.parse(line) as Record<string, string>),
  };
}
