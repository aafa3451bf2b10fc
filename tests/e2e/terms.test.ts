import type { Browser, Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { termSummaryOf } from '@/lib/i18n/terms/sentence';
import { texts as en } from '@/lib/i18n/terms/en';
import { texts as zhCN } from '@/lib/i18n/terms/zh-CN';
import { pagePaths } from '@/lib/queries/paths';
import { closePages, openPage, sharedBrowser } from '../support/browser';
import { startConsole, type RunningConsole } from '../support/console';
import { axeFaults } from './axe';

/** Tests the inline explanations of ZooKeeper terms, by keyboard only. */

let running: RunningConsole;
let browser: Browser;
beforeAll(async () => {
  [running, browser] = await Promise.all([startConsole({ ensemble: true }), sharedBrowser()]);
});
afterAll(() => Promise.all([closePages(), running?.stop()]));

async function tabTo(page: Page, control: Locator): Promise<void> {
  const focused = control.and(page.locator(':focus'));
  for (let steps = 0; steps < 80 && (await focused.count()) === 0; steps += 1)
    await page.keyboard.press('Tab');
  await focused.waitFor();
}

test.each([
  { locale: 'en-GB', texts: en },
  { locale: 'zh-CN', texts: zhCN },
])('in $locale, a term shows its tooltip, its explanation and a link to all terms', async (language) => {
  const { locale, texts } = language;
  const { labels, words } = texts;
  const { page, faults, close } = await openPage(browser, { locale });
  await page.goto(running.url + pagePaths.member('local', `127.0.0.1:${running.serverPort}`));
  const word = page.getByRole('button', { name: /zxid$/ }).and(page.locator('[aria-haspopup]'));
  await word.waitFor();
  await tabTo(page, word);
  await page.getByRole('tooltip').getByText(termSummaryOf(texts, 'zxid')).waitFor();

  await page.keyboard.press('Enter');
  const dialog = (name: string) => page.getByRole('dialog', { name, exact: true });
  await dialog(words.ensemble.zxid[0]).getByText(termSummaryOf(texts, 'zxid')).waitFor();
  expect(await axeFaults(page)).toEqual([]);
  await tabTo(
    page,
    page.getByRole('dialog').getByRole('button', { name: words.ensemble.epoch[0], exact: true }),
  );
  await page.keyboard.press('Enter');
  await dialog(words.ensemble.epoch[0]).getByText(termSummaryOf(texts, 'epoch')).waitFor();

  await tabTo(page, page.getByRole('button', { name: labels.all }));
  await page.keyboard.press('Enter');
  await dialog(labels.title).waitFor();
  expect(await axeFaults(page)).toEqual([]);
  await tabTo(page, page.getByRole('searchbox', { name: labels.search }));
  await page.keyboard.type('ticktime');
  await page.keyboard.press('Enter');
  await dialog('tickTime').getByText(termSummaryOf(texts, 'cfg.tickTime')).waitFor();
  await page.keyboard.press('Escape');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  await word.and(page.locator(':focus')).waitFor();

  await page.keyboard.press('Control+k');
  await page.getByRole('combobox').and(page.locator(':focus')).waitFor();
  await page.keyboard.type(labels.title);
  await page.getByRole('option', { selected: true }).filter({ hasText: labels.title }).waitFor();
  await page.keyboard.press('Enter');
  await dialog(labels.title).waitFor();
  expect(faults).toEqual([]);
  await close();
});
