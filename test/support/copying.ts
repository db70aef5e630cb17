/** Presses the copy button of a page, and looks at what arrives in the clipboard. */
import type { Page } from 'playwright-core';
import { expect } from 'vitest';

/** Runs in a page before its scripts. Browsers have no `navigator.clipboard` on pages from plain http. */
export function withoutClipboard(): void {
  Object.defineProperty(navigator, 'clipboard', { value: undefined });
}

export async function expectCopies(page: Page, command: string): Promise<void> {
  const button = page.locator('.command', { hasText: command }).first().locator('button.copy');
  // The button shows its answer for three seconds only, so the page itself keeps it.
  await button.evaluate((element) => {
    new MutationObserver(() => {
      element.dataset['answer'] ??= element.textContent;
    }).observe(element, { subtree: true, childList: true, characterData: true });
  });
  await button.click();
  await expect.poll(() => button.getAttribute('data-answer')).toBe('Copied');
  await page.evaluate(() => {
    document.body.append(document.createElement('textarea'));
  });
  await page.locator('textarea').focus();
  await page.keyboard.press('Control+V');
  expect(await page.locator('textarea').inputValue()).toBe(command);
}
