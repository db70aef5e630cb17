// The page of a run in a real browser: it loads without messages, shows the run of the command line, moves through
// time, continues a run with a change, and shows everything in a case as text. Screenshots are in reports/screenshots/.

import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { severestViolation } from '../../src/page/model/compare-runs.ts';
import { PAGE_DATA_ID } from '../../src/report/html/page-data.ts';
import { runPage, runTitle } from '../../src/report/html/run-page.ts';
import { packRecording } from '../../src/report/recording/pack.ts';
import { recordRun } from '../../src/report/recording/record-run.ts';
import type { Case } from '../../src/run/cases/case-type.ts';
import { run } from '../../src/run/run.ts';
import { raftSystem } from '../../src/systems/raft/system.ts';
import { launchChromium, newPage, watchFor } from '../support/chromium.ts';
import { expectCopies, withoutClipboard } from '../support/copying.ts';
import { failingCases } from '../support/failing-cases.ts';
import { raftSeed } from '../support/recorded.ts';
import { has } from '../support/tools.ts';

const hasChromium = has('chromium');
const TEMPLATE = 'dist/page/run.html';
const SCREENSHOTS = 'reports/screenshots';
const folder = mkdtempSync(join(tmpdir(), 'whitewater-page-'));

/** A new leader lacks an entry, after more than two seconds and some hundred events. */
const failing =
  failingCases({ mutant: 'no-uptodate', checker: 'leader-completeness' }, 20).find((one) => {
    const { events, virtualUs } = run(one, raftSystem);
    return virtualUs > 1_000_000 && events > 500 && events < 4000;
  }) ?? raftSeed('default', 0);
const outcome = run(failing, raftSystem);
const violation = severestViolation(outcome.violations);

let browser: Browser;

beforeAll(async () => {
  mkdirSync(SCREENSHOTS, { recursive: true });
  if (hasChromium) browser = await launchChromium();
});

afterAll(async () => {
  if (hasChromium) await browser.close();
  rmSync(folder, { recursive: true });
});

interface Opened {
  readonly page: Page;
  readonly complaints: readonly string[];
}

let pages = 0;

interface Opening {
  readonly hash?: string;
  readonly scheme?: 'light' | 'dark';
  readonly digest?: string;
  readonly title?: string;
  /** Instead of the case. */
  readonly recording?: string;
  readonly width?: number;
  readonly hasClipboard?: boolean;
}

async function open(testCase: Case, opening: Opening = {}): Promise<Opened> {
  const {
    hash = '',
    scheme = 'light',
    title = runTitle(testCase),
    recording,
    width = 1280,
    hasClipboard = true,
  } = opening;
  const digest = opening.digest ?? run(testCase, raftSystem).digest;
  const file = join(folder, `${++pages}.html`);
  const subject = recording === undefined ? { case: testCase, recording: null } : { case: null, recording };
  const data = { ...subject, command: 'whitewater replay case.json', digest };
  writeFileSync(file, runPage(readFileSync(TEMPLATE, 'utf8'), data, title));
  const page = await newPage(browser, { viewport: { width, height: 800 }, colorScheme: scheme, hasTouch: width < 500 });
  const { complaints } = watchFor(page);
  if (!hasClipboard) await page.addInitScript(withoutClipboard);
  await page.goto(`file://${file}${hash}`);
  await page.waitForSelector('.app');
  return { page, complaints };
}

async function eventOf(page: Page): Promise<number> {
  return Number((await page.inputValue('.event-number')).replaceAll(',', ''));
}

describe.runIf(hasChromium)('the page of a run', () => {
  test('loads without a word on the console and without asking for anything, at the violation', async () => {
    const { page, complaints } = await open(failing);
    expect(await eventOf(page)).toBe(violation?.event);
    expect(await page.title()).toBe(`${runTitle(failing)} · Whitewater`);
    expect(await page.textContent('.verdict .message')).toBe(violation?.message);
    expect(await page.textContent('.verdict .command code')).toBe('whitewater replay case.json');
    expect(complaints).toEqual([]);
    await page.screenshot({ path: join(SCREENSHOTS, 'violation-light.png') });
    await page.close();
  });

  test('has come to the digest of the command line', async () => {
    const { page } = await open(failing);
    expect(await page.textContent('.digest code')).toBe(outcome.digest);
    expect(await page.getAttribute('.digest b', 'aria-label')).toMatch(/^The same digest as on the command line/);
    await page.close();
  });

  test('says so if it computed another run', async () => {
    const { page } = await open(failing, { digest: '0000000000000000' });
    expect(await page.getAttribute('.digest b', 'aria-label')).toMatch(
      /^This page computed a different run .* 0000000000000000$/,
    );
    await page.close();
  });

  test('steps, goes to both ends, and jumps, by keys and by buttons', async () => {
    const { page, complaints } = await open(failing, { hash: '#e=0' });
    expect(await eventOf(page)).toBe(0);
    await page.keyboard.press('ArrowRight');
    await page.keyboard.press('ArrowRight');
    await page.keyboard.press('ArrowLeft');
    expect(await eventOf(page)).toBe(1);
    await page.getByRole('button', { name: 'Next event' }).click();
    expect(await eventOf(page)).toBe(2);
    await page.getByRole('button', { name: 'Next election' }).click();
    expect(await page.textContent('.words')).toMatch(/becomes leader/);
    await page.keyboard.press('End');
    expect(await eventOf(page)).toBe(outcome.events);
    await page.keyboard.press('Home');
    await page.keyboard.press('n');
    expect(await eventOf(page)).toBe(outcome.violations[0]?.event);
    expect(complaints).toEqual([]);
    await page.close();
  });

  test('scrubs: the slider moves the moment, and the event with it', async () => {
    const { page } = await open(failing);
    const { width = 0, height = 0 } = (await page.locator('.slider').boundingBox()) ?? {};
    await page.locator('.slider').click({ position: { x: width / 2, y: height / 2 } });
    const middleMs = outcome.virtualUs / 2000;
    expect(Math.abs(Number.parseFloat((await page.textContent('.time')) ?? '') / middleMs - 1)).toBeLessThan(0.05);
    expect(await eventOf(page)).toBeGreaterThan(50);
    expect(await eventOf(page)).toBeLessThan(violation?.event ?? 0);
    await page.close();
  });

  test('plays, and pauses', async () => {
    const { page } = await open(failing, { hash: '#e=200' });
    // With a real clock, a busy machine could play to the end before the second key arrives.
    await page.clock.install({ time: 0 });
    await page.clock.pauseAt(3_600_000);
    const afterMs = async (ms: number): Promise<number> => {
      await page.clock.runFor(ms);
      return eventOf(page);
    };
    await page.keyboard.press(' ');
    await expect.poll(() => afterMs(200)).toBeGreaterThan(202);
    await page.keyboard.press(' ');
    const there = await afterMs(200);
    await page.clock.runFor(2000);
    expect(await eventOf(page)).toBe(there);
    await page.close();
  });

  test('goes from an event to its cause, and at first steps only through what led to the violation', async () => {
    const { page } = await open(failing);
    const cause = Number((await page.textContent('.event .event-link .event-number-cell'))?.replaceAll(',', ''));
    await page.click('.event .event-link');
    expect(await eventOf(page)).toBe(cause);
    const steps = await page.locator('.causes li').count();
    expect(steps).toBeGreaterThan(5);
    await page.keyboard.press('Home');
    const stops = new Set<number>();
    for (let i = 0; i < steps; i++) {
      await page.keyboard.press('ArrowRight');
      stops.add(await eventOf(page));
    }
    const told = await page.locator('.causes .event-number-cell').allTextContents();
    expect([...stops].map((event) => event.toLocaleString('en'))).toEqual(told);
    await page.screenshot({ path: join(SCREENSHOTS, 'slice-light.png') });
    await page.close();
  });

  test('is opened by a link at a moment, and follows it with its own address', async () => {
    const { page } = await open(failing, { hash: '#e=123' });
    expect(await eventOf(page)).toBe(123);
    await page.keyboard.press('ArrowRight');
    await expect.poll(() => new URL(page.url()).hash).toBe('#e=124');
    await page.evaluate(() => {
      location.hash = '#t=1.5s';
    });
    await expect.poll(() => page.textContent('.time')).toBe('1500.000 ms');
    await page.close();
  });

  test('continues with other random decisions, shows the verdict, and leads back to the original', async () => {
    const { page, complaints } = await open(failing, { hash: '#e=300' });
    await page.fill('#decisions-seed', 'another');
    await page.keyboard.press('Enter');
    await page.waitForSelector('.runs');
    expect(await page.textContent('.runs p')).toMatch(/^This run (fails|still violates|passes|has no verdict)/);
    expect(await eventOf(page)).toBe(300);
    expect(await page.textContent('.digest code')).not.toBe(outcome.digest);
    await page.screenshot({ path: join(SCREENSHOTS, 'run-on-light.png') });
    await page.getByRole('button', { name: 'Original run' }).click();
    expect(await page.textContent('.digest code')).toBe(outcome.digest);
    expect(complaints).toEqual([]);
    await page.close();
  });

  test('continues with a fault that was chosen by a click', async () => {
    const { page } = await open(failing, { hash: '#e=300' });
    await page.locator('.node-sign').first().click();
    await page.getByRole('button', { name: /^(Crash|Restart) node 1$/ }).click();
    await page.waitForSelector('.runs');
    expect(await page.textContent('.runs [aria-current="true"]')).toMatch(
      /^1: (crash|restart) node 1, after event 300$/,
    );
    await page.close();
  });

  test('saves a continued run as a case that the command line can replay', async () => {
    const { page } = await open(failing, { hash: '#e=300' });
    await page.fill('#decisions-seed', 'another');
    await page.keyboard.press('Enter');
    await page.waitForSelector('.runs');
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name: 'Save as a case' }).click(),
    ]);
    const saved = JSON.parse(readFileSync(await download.path(), 'utf8')) as Case;
    expect(run(saved, raftSystem).digest).toBe(await page.textContent('.digest code'));
    await page.close();
  });

  test('hides nodes and kinds that are clicked away', async () => {
    const { page } = await open(failing);
    const rows = page.locator('.logs tbody tr');
    expect(await rows.count()).toBe(failing.plan.nodes.length);
    await page.getByRole('group', { name: 'Nodes' }).getByRole('button').first().click();
    expect(await rows.count()).toBe(failing.plan.nodes.length - 1);
    await page.close();
  });

  test('fits on a phone, where one finger on the diagram scrolls the page', async () => {
    const { page } = await open(failing, { width: 390 });
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
    expect((await page.locator('.verdict').boundingBox())?.y).toBeLessThan(120);
    await page.screenshot({ path: join(SCREENSHOTS, 'violation-phone.png'), fullPage: true });
    const { x = 0, y = 0 } = (await page.locator('.stage').boundingBox()) ?? {};
    const finger = await page.context().newCDPSession(page);
    const touch = async (
      type: 'touchStart' | 'touchMove' | 'touchEnd',
      ...points: readonly number[]
    ): Promise<void> => {
      await finger.send('Input.dispatchTouchEvent', {
        type,
        touchPoints: points.map((up) => ({ x: x + 50, y: y + 250 - up })),
      });
    };
    await touch('touchStart', 0);
    for (let up = 15; up <= 150; up += 15) await touch('touchMove', up);
    await touch('touchEnd');
    await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(50);
    await page.close();
  });

  test.each([
    ['over https', true],
    ['over plain http, where a browser has no clipboard', false],
  ])('copies its command %s', async (_, hasClipboard) => {
    const { page, complaints } = await open(failing, { hasClipboard });
    await expectCopies(page, 'whitewater replay case.json');
    expect(complaints).toEqual([]);
    await page.close();
  });

  test('explains its keys', async () => {
    const { page } = await open(failing);
    await page.keyboard.press('?');
    expect(await page.getByRole('dialog').textContent()).toContain('Next event');
    await page.screenshot({ path: join(SCREENSHOTS, 'help-light.png') });
    await page.keyboard.press('Escape');
    await expect.poll(() => page.getByRole('dialog').count()).toBe(0);
    await page.keyboard.press('?');
    await expect.poll(() => page.getByRole('dialog').count()).toBe(1);
    await page.close();
  });

  test('is dark where the system is, and light at a click', async () => {
    const { page } = await open(failing, { scheme: 'dark' });
    const ground = (): Promise<string> =>
      page.evaluate(() => getComputedStyle(document.documentElement).backgroundColor);
    expect(await ground()).toBe('rgb(18, 21, 25)');
    await page.screenshot({ path: join(SCREENSHOTS, 'violation-dark.png') });
    await page.getByRole('button', { name: 'Light theme' }).click();
    expect(await ground()).toBe('rgb(245, 244, 241)');
    await page.close();
  });

  test("shows a recording of a system whose code it has not, and offers nothing that it can't do", async () => {
    const packed = JSON.stringify(packRecording(recordRun(failing, raftSystem)));
    const { page, complaints } = await open(failing, { recording: gzipSync(packed).toString('base64') });
    expect(await eventOf(page)).toBe(violation?.event);
    expect(await page.textContent('.digest code')).toBe(outcome.digest);
    expect(await page.textContent('.words')).toMatch(/becomes leader/);
    expect(await page.locator('.run-on').count()).toBe(0);
    expect(complaints).toEqual([]);
    await page.close();
  });

  test.each([
    ['cut short', '{"case":'],
    ['of another program', '{"case":{},"recording":null,"command":"","digest":""}'],
  ])('that is %s says so', async (_, text) => {
    const file = join(folder, `${++pages}.html`);
    const template = readFileSync(TEMPLATE, 'utf8');
    const element = `<script type="application/json" id="${PAGE_DATA_ID}">${text}</script>`;
    writeFileSync(
      file,
      template.replace('<!-- whitewater: data -->', () => element),
    );
    const page = await newPage(browser);
    await page.goto(`file://${file}`);
    await expect.poll(() => page.textContent('.loading')).toMatch(/^The (data|case) in this page cannot be /);
    await page.close();
  });

  test('shows keys, values and names that are markup as text, and runs none of it', async () => {
    const { page, complaints } = await open(wildCase(), { title: WILD });
    await page.keyboard.press('Home');
    for (let i = 0; i < 8; i++) await page.keyboard.press('c');
    expect(await page.textContent('h1')).toContain(WILD_SEED);
    const titles = await page
      .locator('.cell')
      .evaluateAll((cells) => cells.map((cell) => cell.getAttribute('title') ?? ''));
    expect(titles.join('\n')).toContain(WILD);
    expect(
      await page.evaluate(() => [
        document.images.length,
        document.querySelectorAll('body script').length,
        'harmed' in window,
      ]),
    ).toEqual([0, 1, false]);
    expect(complaints).toEqual([]);
    await page.screenshot({ path: join(SCREENSHOTS, 'markup-as-text.png') });
    await page.close();
  });
});

const WILD = '</script><img src=x onerror="window.harmed=1"><script>window.harmed=1</script>';
const WILD_SEED = '</script><img src=x onerror=harmed=1>';

/** Somebody puts keys and values that are markup, all along, and nothing else goes wrong. */
function wildCase(): Case {
  const drawn = raftSeed('calm', 3);
  const asked = Array.from({ length: 400 }, (_, i) => ({
    type: 'request' as const,
    node: drawn.plan.nodes[i % drawn.plan.nodes.length] ?? 1,
    at: 2000 * (i + 1),
    command: { type: 'put', key: WILD, value: WILD },
  }));
  return { ...drawn, plan: { ...drawn.plan, seed: WILD_SEED, faults: asked } };
}
