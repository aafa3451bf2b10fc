import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { axeFaultsLightAndDark } from './axe';
import { beginEdit, pageUrl, valueText } from './pages';
import { inTree, sharedScene, type Scene } from './scene';

// Tests an open page whose scripts or texts fail to load, as after an upgrade or without a network.
let scene: Scene;
beforeAll(async () => {
  scene = await sharedScene();
});
afterAll(async () => {
  await scene?.stop();
});

const scripts = '**/_next/static/chunks/**';
const texts = '**/_next/static/page-texts/**';
const notLoaded = 'Part of this page could not be loaded';
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

async function withValue(path: string, work: (page: Page) => Promise<void>): Promise<void> {
  await scene.writers.zoodeck.create(path, 'size: 20');
  await inTree(scene, 'zoodeck', path, work, {}, [/Failed to load resource|Refused to execute script/]);
}

test('after an upgrade, the page offers to reload, and the draft can then be saved', async () => {
  await withValue('/upgraded', async (page) => {
    await beginEdit(page, '/upgraded');
    await page.keyboard.press('Control+End');
    await page.keyboard.type('0');
    await button(page, 'Review and save').waitFor();
    // The console itself answers for a script that it does not have.
    await page.route(scripts, (route) => route.continue({ url: `${route.request().url()}.gone.js` }));
    await button(page, 'Review and save').click();
    const notice = page.getByRole('alert').filter({ hasText: 'The console was updated' });
    await notice.getByText('Your drafts are kept').waitFor();
    expect(await axeFaultsLightAndDark(page)).toEqual([]);
    await page.unrouteAll();
    await page.keyboard.press('F6');
    await Promise.all([page.waitForEvent('load'), page.keyboard.press('Enter')]);
    await button(page, 'Review and save').click();
    await button(page, 'Save').click();
    await page.getByText('Saved as version 1').waitFor();
    await valueText(page, '/upgraded').getByText('200').waitFor();
  });
});

test('after a network failure, Try again loads a tab without a reload', async () => {
  await withValue('/offline', async (page) => {
    const tab = page.getByRole('tab', { name: 'Stat' });
    await tab.waitFor();
    await page.evaluate(() => void Object.assign(window, { isSamePage: true }));
    await page.route(scripts, (route) => route.abort());
    await tab.click();
    await page.getByText(notLoaded).waitFor();
    await page.unrouteAll();
    await button(page, 'Try again').click();
    await page.getByText('mzxid').first().waitFor();
    expect(await page.evaluate(() => 'isSamePage' in window)).toBe(true);
  });
});

test('the page keeps its language until the texts of another one have loaded', async () => {
  await withValue('/language', async (page) => {
    await page.route(texts, (route) => route.abort());
    await button(page, 'Display settings').click();
    await page.getByRole('menuitemradio', { name: '简体中文' }).click();
    await page.getByText(notLoaded).waitFor();
    await page.unrouteAll();
    await button(page, 'Try again').click();
    await page.getByRole('link', { name: '概览' }).waitFor();
  });
});

test('a page whose first texts fail to load offers to reload', async () => {
  const { page, close } = await scene.open();
  await page.route(texts, (route) => route.abort());
  await page.goto(pageUrl(scene.console.url, 'zoodeck', 'tree', '/'));
  await page.getByText('This page could not be loaded').waitFor();
  await page.unrouteAll();
  await page.getByRole('button', { name: 'Reload page' }).click();
  await page.getByRole('treeitem', { selected: true }).waitFor();
  await close();
});
