import type { Browser, Page } from 'playwright-core';
import { pagePaths } from '@/lib/queries/paths';
import type { RunningConsole } from '../support/console';
import { openPage } from '../support/browser';
import type { Line } from './console-line';
import { interactionDurations, observeInteractions, reportedFromMs } from './interaction-timing';
import { percentile } from './median';

/**
 * Measures interaction to next paint (INP) with the browser's event timing, in a tree of a million znodes with a parent
 * of 100,000 children expanded. Keys, clicks and typing are real browser input, not scripted events.
 */

const inpMaxMs = 100;

/** Navigates the list and its znodes like a user. Returns the number of interactions. */
async function work(page: Page): Promise<number> {
  const keys = [
    'ArrowDown',
    'ArrowDown',
    'PageDown',
    'Enter',
    'ArrowUp',
    'End',
    'Home',
    'ArrowDown',
    'Enter',
  ];
  const tree = page.getByRole('tree');
  const rest = 60;
  let count = 0;
  for (let round = 0; round < 6; round += 1) {
    await tree.focus();
    for (const key of keys) {
      await page.keyboard.press(key);
      count += 1;
      await page.waitForTimeout(rest);
    }
    for (const index of [1, 4, 8]) {
      await page.getByRole('treeitem').filter({ hasText: /^n0/ }).nth(index).click();
      count += 1;
      await page.waitForTimeout(rest);
    }
    for (const name of ['Stat', 'ACL', 'Value']) {
      await page.getByRole('tab', { name }).first().click();
      count += 1;
      await page.waitForTimeout(rest);
    }
  }
  return count;
}

export async function benchInteraction(
  browser: Browser,
  console: RunningConsole,
  cluster: string,
  znodes: number,
): Promise<Line[]> {
  const { page, close } = await openPage(browser, { reducedMotion: 'no-preference' });
  await observeInteractions(page);
  await page.goto(`${console.url}${pagePaths.tree(cluster, '/')}`);
  await page.getByRole('treeitem').filter({ hasText: /^many/ }).click();
  await page.getByRole('tree').focus();
  await page.keyboard.press('ArrowRight');
  await page.getByRole('treeitem').filter({ hasText: /^n0/ }).first().waitFor();
  const made = (await work(page)) + 2;
  await page.waitForTimeout(500);
  const all = await interactionDurations(page, made);
  await close();
  const p95 = percentile(all, 0.95);
  return [
    {
      what: `interaction to next paint, ${znodes.toLocaleString('en')} znodes, 100,000 children open, p95`,
      value: `${p95.toFixed(0)} ms (worst ${Math.max(...all).toFixed(0)} ms of ${all.length})`,
      limit: `${inpMaxMs} ms`,
      good: p95 < inpMaxMs && Math.max(...all) > reportedFromMs,
    },
  ];
}
