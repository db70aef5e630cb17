// The page of a user's own system in a real browser: it shows the recording, and continues the run with the code of the
// system.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { folder, whitewater } from '../cli/program.ts';
import { launchChromium, newPage, watchFor } from '../support/chromium.ts';
import { has } from '../support/tools.ts';
import { wasmModule } from '../support/wasm-module.ts';

const hasChromium = has('chromium');
const SYSTEM = 'examples/libraries/javascript/raft.js';

let browser: Browser;

beforeAll(async () => {
  if (hasChromium) browser = await launchChromium();
});

afterAll(async () => {
  if (hasChromium) await browser.close();
});

/** Writes the page of a run, changes its text with `edit`, and opens it. */
async function open(system: string, edit: (html: string) => string = (html) => html) {
  const file = join(folder(), 'run.html');
  const { replay } = await whitewater('replay', '--seed', '3', '--system', system, '--html', file, '--json');
  writeFileSync(file, edit(readFileSync(file, 'utf8')));
  const page = await newPage(browser, { viewport: { width: 1280, height: 800 } });
  const { complaints } = watchFor(page);
  await page.goto(`file://${file}#e=300`);
  await page.waitForSelector('.app');
  return { page, complaints, digest: replay.digest };
}

async function limitationOf(page: Page): Promise<string | null> {
  expect(await page.locator('.run-on').count()).toBe(0);
  return page.textContent('aside .side:last-child');
}

describe.runIf(hasChromium)("the page of a user's own system", () => {
  test('shows nodes and logs, and continues the run with other random decisions and with a fault', async () => {
    const { page, complaints, digest } = await open(SYSTEM);
    expect(await page.textContent('.digest code')).toBe(digest);
    expect(await page.locator('.logs tbody tr').count()).toBeGreaterThan(2);
    expect(await page.locator('.logs .cell').count()).toBeGreaterThan(0);
    await page.fill('#decisions-seed', 'another');
    await page.keyboard.press('Enter');
    await page.waitForSelector('.runs');
    expect(await page.textContent('.runs p')).toBe('This run passes too.');
    expect(await page.textContent('.digest code')).not.toBe(digest);
    await page.locator('.node-sign').first().click();
    await page.getByRole('button', { name: /^(Crash|Restart) node 1$/ }).click();
    await page.getByRole('button', { name: /^2: / }).waitFor();
    await page.screenshot({ path: 'reports/screenshots/own-system.png' });
    expect(complaints).toEqual([]);
    await page.close();
  });

  test('runs a system in TypeScript too', async () => {
    const { page, complaints } = await open('examples/counter.ts');
    expect(await page.locator('.run-on').count()).toBe(1);
    expect(complaints).toEqual([]);
    await page.close();
  });

  test('continues the run of a WebAssembly module', async () => {
    const module = join(folder(), 'idle.wasm');
    writeFileSync(module, wasmModule());
    const { page, complaints, digest } = await open(module);
    expect(await page.textContent('.digest code')).toBe(digest);
    await page.fill('#decisions-seed', 'another');
    await page.keyboard.press('Enter');
    await page.waitForSelector('.runs');
    expect(await page.textContent('.digest code')).not.toBe(digest);
    expect(complaints).toEqual([]);
    await page.close();
  });

  test('says why it does not contain a large WebAssembly module', async () => {
    const module = join(folder(), 'large.wasm');
    writeFileSync(module, wasmModule({ unused: 5 << 20 }));
    const { page } = await open(module);
    expect(await limitationOf(page)).toContain(
      'but not the code of idle, because its module has 5.0 MB, and the limit is 4 MB.',
    );
    await page.close();
  });

  test('shows only the recording if the code computes another run in the browser', async () => {
    const { page, digest } = await open(SYSTEM, (html) => html.replace('this.ticks--', 'this.ticks-=2'));
    expect(await limitationOf(page)).toContain('the code of small-raft computes a different run in this browser');
    expect(await page.textContent('.digest code')).toBe(digest);
    await page.close();
  });

  test.each([
    ['throws', 'missing();', 'does not work in this browser (missing is not defined)'],
    ['has a syntax error', ')', 'does not work in this browser (its syntax is not supported)'],
  ])('shows only the recording if the code %s', async (_, start, reason) => {
    const { page } = await open(SYSTEM, (html) => html.replace('"code":"', `"code":"${start}`));
    expect(await limitationOf(page)).toContain(reason);
    await page.close();
  });
});
