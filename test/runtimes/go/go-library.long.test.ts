// Libraries in Go that have goroutines and timers of their own, as users of the command line see them.

import { copyFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { folder, root, spawned, whitewater } from '../../cli/program.ts';
import { launchChromium, newPage } from '../../support/chromium.ts';
import { builtIn } from '../../support/go-build.ts';
import { has } from '../../support/tools.ts';

/** Builds the library, and returns the path of the module. */
function built(mistake = 'none'): string {
  const source = folder();
  copyFileSync(join(import.meta.dirname, 'fixtures', 'ticking.go'), join(source, 'main.go'));
  writeFileSync(
    join(source, 'go.mod'),
    `module ticking\n\ngo 1.21\n\nrequire whitewater v0.0.0\n\nreplace whitewater => ${join(root, 'sdk/go')}\n`,
  );
  return builtIn(source, '-ldflags', `-X 'main.mistake=${mistake}'`);
}

describe.runIf(has('go'))('with the Go compiler,', () => {
  let intact: string;
  beforeAll(() => {
    intact = built();
  });

  test('the timers of a library run on virtual time, and its runs are deterministic', async () => {
    const { replay } = await whitewater('replay', '--system', intact, '--seed', '0', '--verify', '--json');
    expect(replay).toMatchObject({
      system: 'ticking',
      deterministic: true,
      violation: { checker: 'stands-for-election' },
    });
    expect(replay.events).toBeGreaterThan(100);
  });

  test.runIf(has('chromium'))('the page of a run continues it with the code of the library', async () => {
    const file = join(folder(), 'run.html');
    await whitewater('replay', '--seed', '3', '--system', intact, '--html', file, '--json');
    const browser = await launchChromium();
    const page = await newPage(browser);
    await page.goto(`file://${file}`);
    await page.waitForSelector('.app');
    expect(await page.textContent('aside .side:last-child')).not.toContain('This page');
    expect(await page.locator('.run-on').count()).toBe(1);
    await browser.close();
  });

  test.each([
    ['panics', 'its program ended with exit code 2: panic: out of ideas'],
    ['exits', 'its program ended with exit code 7: no more work'],
  ])('a library that %s has a violation that names the event', async (mistake, reason) => {
    const { code, replay } = await spawned('replay', '--system', built(mistake), '--seed', '0', '--json');
    expect({ code, ...replay.violation }).toMatchObject({
      code: 1,
      signature: 'no-exception/node-threw[LibraryFailure]',
    });
    expect(replay.violation?.message).toContain(`threw LibraryFailure: ticking, event wake: ${reason}`);
  });

  test('a program that is no library is refused', async () => {
    const { code, stderr } = await whitewater('replay', '--system', built('never serves'), '--seed', '0');
    expect(code).toBe(2);
    expect(stderr).toContain(
      "the library can't be used: its program ended with exit code 0: does its function main call whitewater.Serve?",
    );
  });
});
