import { chmodSync } from 'node:fs';
import { expect, it } from 'vitest';
import { loadProgram } from '../../src/loading/programs.ts';
import { written } from '../support/javascript-program.ts';

async function isRepeatable(source: string): Promise<boolean> {
  const file = written({ 'node.ts': source });
  chmodSync(file, 0o755);
  return (await loadProgram(file)).isRepeatable;
}

it('a script that needs Deno or Bun runs as a native program', async () => {
  expect(
    await isRepeatable(
      '#!/usr/bin/env -S deno run --allow-env\nfor await (const chunk of Deno.stdin.readable) console.log(chunk);',
    ),
  ).toBe(false);
  expect(await isRepeatable('#!/usr/bin/env -S deno run\nimport { a } from "https://deno.land/a.ts"; a();')).toBe(
    false,
  );
  expect(await isRepeatable('#!/usr/bin/env -S deno run\nimport { a } from "jsr:@std/a"; a();')).toBe(false);
  expect(await isRepeatable('#!/usr/bin/env bun\nfor await (const line of console) console.log(line);')).toBe(false);
});

it('other scripts run on a virtual machine, whatever their first line names', async () => {
  expect(await isRepeatable('#!/usr/bin/env bun\nprocess.stdin.on("data", () => {});')).toBe(true);
  expect(await isRepeatable('#!/usr/bin/env node\nprocess.stdin.on("data", () => {});')).toBe(true);
  expect(await isRepeatable('process.stdin.on("data", () => {});')).toBe(true);
});
