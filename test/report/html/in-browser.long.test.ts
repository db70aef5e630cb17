// The pages of a campaign in a real browser: nothing is loaded or complained of, links lead to runs, and names that are
// markup do nothing. Screenshots are kept in reports/screenshots/.

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { campaignPage } from '../../../src/report/html/campaign-page.ts';
import { hostile, record } from '../../support/campaign-record.ts';
import { launchChromium, newPage, watchFor } from '../../support/chromium.ts';
import { expectCopies, withoutClipboard } from '../../support/copying.ts';
import { has } from '../../support/tools.ts';

const hasChromium = has('chromium');
const SCREENSHOTS = 'reports/screenshots';
const folder = mkdtempSync(join(tmpdir(), 'whitewater-pages-'));
const LINKS = new Map([
  ['a.json', 'a.run.html'],
  ['a.shrunk.json', null],
]);

let browser: Browser;

beforeAll(async () => {
  mkdirSync(SCREENSHOTS, { recursive: true });
  if (hasChromium) browser = await launchChromium();
});

afterAll(async () => {
  if (hasChromium) await browser.close();
  rmSync(folder, { recursive: true });
});

interface Look {
  readonly width?: number;
  readonly scheme?: 'light' | 'dark';
  readonly hasClipboard?: boolean;
}

async function open(
  text: string,
  { width = 1280, scheme = 'light', hasClipboard = true }: Look = {},
): Promise<{ readonly page: Page; readonly complaints: readonly string[] }> {
  const file = join(folder, 'index.html');
  writeFileSync(file, text);
  const page = await newPage(browser, { viewport: { width, height: 900 }, colorScheme: scheme });
  const { complaints } = watchFor(page);
  if (!hasClipboard) await page.addInitScript(withoutClipboard);
  await page.goto(`file://${file}`);
  return { page, complaints };
}

describe.runIf(hasChromium)('the page of a campaign in a browser', () => {
  for (const scheme of ['light', 'dark'] as const) {
    test(`loads without a complaint in the reader's ${scheme}`, async () => {
      const { page, complaints } = await open(campaignPage(record(), LINKS, null), { scheme });
      await page.screenshot({ path: join(SCREENSHOTS, `campaign-${scheme}.png`), fullPage: true });
      const lightness = await page.evaluate(() =>
        Number(/\d+/.exec(getComputedStyle(document.body).backgroundColor)?.[0]),
      );
      expect(lightness > 128).toBe(scheme === 'light');
      expect(complaints).toEqual([]);
      await page.close();
    });
  }

  test('is not wider than a phone, and shows the violation and its command on the first screen', async () => {
    const { page } = await open(campaignPage(record(), LINKS, null), { width: 390 });
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
    expect(await page.locator('.card .command').first().boundingBox()).toMatchObject({
      x: expect.any(Number) as number,
    });
    expect((await page.locator('.card .command').first().boundingBox())?.y).toBeLessThan(800);
    await page.screenshot({ path: join(SCREENSHOTS, 'campaign-phone.png'), fullPage: true });
    await page.close();
  });

  test.each([
    ['over https', true],
    ['over plain http, where a browser has no clipboard', false],
  ])('copies a command %s', async (_, hasClipboard) => {
    const { page, complaints } = await open(campaignPage(record(), LINKS, null), { hasClipboard });
    await expectCopies(page, 'whitewater replay out/a.json');
    expect(complaints).toEqual([]);
    await page.close();
  });

  test('leads to the page of a run in its own folder', async () => {
    writeFileSync(join(folder, 'a.run.html'), '<title>the run</title>');
    const { page } = await open(campaignPage(record(), LINKS, null));
    await page.click('a.run');
    expect(await page.title()).toBe('the run');
    await page.close();
  });

  test('runs nothing that a name brought with it, and loads nothing for it', async () => {
    const { page, complaints } = await open(campaignPage(hostile(record()), LINKS, null));
    expect(await page.locator('script, img, iframe, object, form').count()).toBe(1);
    expect(await page.locator('h1').textContent()).toContain('</script><img src=x onerror="alert(1)">');
    expect(complaints).toEqual([]);
    await page.close();
  });
});
