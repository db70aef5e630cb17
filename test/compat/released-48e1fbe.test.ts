// What people wrote, built and stored with commit 48e1fbe works unchanged. The files in `released-48e1fbe` are theirs,
// and are never edited. These tests use only the command line and the entries of the package.

import { execFileSync } from 'node:child_process';
import { describe, expect, test } from 'vitest';
import { root, whitewater } from '../cli/program.ts';
import { campaigns, expectSameCampaign, recorded, released, results, sameRuns } from './recorded-commands.ts';

test.each(results.cases)('a case of $name shows its violation again', async ({ args, signature, digest }) => {
  const { code, replay } = await recorded(args);
  expect([code, replay.violation?.signature]).toEqual([1, signature]);
  if (sameRuns) expect(replay.digest).toBe(digest);
});

test.each(campaigns.quick)('a campaign of $name has the same result', expectSameCampaign);

describe('a store', () => {
  test.each(results.stored)('gives the same output for $name', async ({ args, code, output }) => {
    const ended = await recorded([...args, '--out', '$STORE']);
    expect(ended.code).toBe(code);
    expect(JSON.parse(ended.stdout)).toMatchObject(output);
  });
});

describe('the interface', () => {
  test('has every export of every entry', () => {
    // Node.js resolves the entries by package.json, as it does for users.
    const entries = JSON.stringify(Object.keys(released.exports));
    const script = `const found = {};
      for (const entry of ${entries}) found[entry] = Object.keys(await import(entry));
      console.log(JSON.stringify(found));`;
    const args = ['--input-type=module', '-e', script];
    const printed = execFileSync(process.execPath, args, { cwd: root, encoding: 'utf8' });
    const found = JSON.parse(printed) as typeof released.exports;
    for (const [entry, names] of Object.entries(released.exports)) {
      expect(found[entry], entry).toEqual(expect.arrayContaining([...names]));
    }
  });

  test.each(Object.entries(released.flags))('has the options of %s', async (command, flags) => {
    const { code, stdout } = await whitewater(...command.split(' '), '--help');
    expect(code).toBe(0);
    const words = new Set(stdout.split(/[\s,]+/));
    expect(flags.filter((flag) => !words.has(flag))).toEqual([]);
  });
});
