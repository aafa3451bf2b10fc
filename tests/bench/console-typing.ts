import type { Browser, Locator, Page } from 'playwright-core';
import { pagePaths } from '@/lib/queries/paths';
import { valueText } from '../e2e/pages';
import { openPage } from '../support/browser';
import type { RunningConsole } from '../support/console';
import type { Member } from '../support/member';
import { Writer } from '../support/writer';
import { interactionDurations, observeInteractions } from './interaction-timing';
import type { Line } from './console-line';
import { percentile } from './median';

/**
 * Measures key press to next paint in 500 KB of compact JSON, compared with a plain text area that holds the same
 * indented text.
 */

const paintMaxMs = 50;
const path = '/typing';
const word = 'abcdefghij';
const words = 12;

/** The pauses between words vary, so that some keys arrive while the draft is stored or checked. */
async function typeInto(page: Page, field: Locator): Promise<{ p95: number; text: string }> {
  await field.click();
  await page.waitForTimeout(1_500);
  await interactionDurations(page, 0);
  for (let index = 0; index < words; index += 1) {
    await page.keyboard.type(word, { delay: 100 });
    await page.waitForTimeout(150 + index * 50);
  }
  const all = await interactionDurations(page, words * word.length);
  const p95 = percentile(all, 0.95);
  return { p95, text: `${p95.toFixed(0)} ms (worst ${Math.max(...all).toFixed(0)} ms of ${all.length})` };
}

export async function benchTyping(
  browser: Browser,
  console: RunningConsole,
  cluster: string,
  member: Member,
): Promise<Line[]> {
  const routes = Array.from({ length: 10_000 }, (_, at) => ({
    from: `/r${at}`,
    to: `service-${at}`,
    weight: 10,
  }));
  const value = { owner: 'checkout', routes };
  await new Writer(member.port).create(path, JSON.stringify(value));
  const { page, close } = await openPage(browser, { reducedMotion: 'no-preference' });
  await observeInteractions(page);
  await page.goto(`${console.url}${pagePaths.tree(cluster, path)}`);
  await page.getByRole('button', { name: /^Load/ }).click();
  const text = await typeInto(page, valueText(page, path).getByText('checkout'));
  await page.getByRole('button', { name: 'Fields' }).click();
  const fields = await typeInto(page, page.getByRole('textbox', { name: 'owner', exact: true }));
  await page.goto(`data:text/html,<textarea rows=40 cols=100 spellcheck=false></textarea>`);
  const area = page.getByRole('textbox');
  await area.evaluate(
    (element: HTMLTextAreaElement, all) => void (element.value = all),
    JSON.stringify(value, null, 2),
  );
  const peer = await typeInto(page, area);
  await close();
  return Object.entries({ text, fields }).map(([view, measured]) => ({
    what: `key to next paint in 500 KB of compact JSON, as ${view}, p95`,
    value: `${measured.text}; a plain text area: ${peer.text}`,
    limit: `${paintMaxMs} ms`,
    good: measured.p95 < paintMaxMs,
  }));
}
