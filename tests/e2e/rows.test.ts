import type { Locator, Page, Route } from 'playwright-core';
import { expect, test } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import { axeFaultsLightAndDark } from './axe';
import { everydayStage, laptop, phone } from './everyday-stage';
import { menuItem, treeRow } from './znode-menu';

const { stage, create, open } = everydayStage();

const childRow = (page: Page, name: string): Locator =>
  page.getByRole('row').filter({ has: page.getByText(name, { exact: true }) });

/** Whether no ancestor clips the element. */
const isInView = (target: Locator): Promise<boolean> =>
  target.evaluate(
    (element) =>
      new Promise<boolean>((resolve) =>
        new IntersectionObserver(([entry]) => resolve(entry!.intersectionRatio > 0.95)).observe(element),
      ),
  );

/** Holds the next POST to the URL, and returns it. */
const hold = (page: Page, url: string): Promise<Route> =>
  new Promise((resolve) => {
    void page.route(url, (route) =>
      route.request().method() === 'POST' ? resolve(route) : route.continue(),
    );
  });

test.each([laptop, phone])('the filter keeps its match in view at $viewport.width px', async (screen) => {
  const page = await open(undefined, { screen });
  for (const [text, match] of [
    ['HIKARI', 'hikari'],
    ['api.orderrefund', 'api.OrderRefund'],
    ['side=prov', 'side=prov'],
    ['20.3.12', '20.3.12'],
    ['/config/pay', 'pay'],
  ] as const) {
    await page.getByRole('searchbox', { name: 'Find a name or /path' }).fill(text);
    const mark = page.locator('[role=tree] mark').getByText(match, { exact: true }).first();
    await expect.poll(() => isInView(mark)).toBe(true);
  }
});

test('a match that spans the package and the class is marked inside the name', async () => {
  const page = await open();
  await page.getByRole('searchbox', { name: 'Find a name or /path' }).fill('api.orderrefund');
  const name = page.locator('[role=tree] bdi:has(mark)').first();
  await name.waitFor();
  for (let width = 1_200; width <= 1_400; width += 20) {
    await page.setViewportSize({ width, height: 720 });
    await expect.poll(() => name.textContent()).toMatch(/\.api\.OrderRefundService$/);
  }
});

test('a row is marked as protected until its ACL is opened', async () => {
  await create({ '/guarded/closed': '1', '/guarded/open': '2' });
  const owner = { ...openAcl[0]!, scheme: 'ip', id: '127.0.0.1' };
  await stage.dev.setACL('/guarded/closed', [owner], -1);
  const page = await open('/guarded');
  await treeRow(page, 'guarded').click();
  await childRow(page, 'closed').getByTitle('Protected').waitFor();
  await treeRow(page, 'closed').getByTitle('Protected').waitFor();
  expect(await page.getByTitle('Protected').count()).toBe(2);
  await stage.dev.setACL('/guarded/closed', openAcl, -1);
  await stage.dev.setData('/guarded/closed', Buffer.from('3'), -1);
  await expect.poll(() => page.getByTitle('Protected').count()).toBe(0);
});

test('a middle click and the menu open a new tab', async () => {
  const page = await open('/config');
  const openedBy = async (target: Locator, button: 'left' | 'middle') => {
    const [tab] = await Promise.all([page.context().waitForEvent('page'), target.click({ button })]);
    await tab.waitForURL(/path=/);
    await tab.close();
    return new URL(tab.url()).searchParams.get('path');
  };
  expect(await openedBy(treeRow(page, 'kafka'), 'middle')).toBe('/kafka');
  expect(await openedBy(childRow(page, 'payment'), 'middle')).toBe('/config/payment');
  await treeRow(page, 'dubbo').click({ button: 'right' });
  expect(await openedBy(menuItem(page, 'Open in new tab'), 'left')).toBe('/dubbo');
});

test('* expands a subtree, and reports its limit', async () => {
  await create(Object.fromEntries(Array.from({ length: 55 }, (_, index) => [`/many/n${index}/leaf`, ''])));
  await create({ '/deep/a/b/bottom': '' });
  const page = await open('/');
  await treeRow(page, 'deep').click();
  await page.keyboard.press('*');
  await treeRow(page, 'bottom').waitFor();
  await treeRow(page, 'many').click();
  await page.keyboard.press('*');
  await page.getByText('Only a part was expanded').first().waitFor();
});

test('a long value leaves its size in view', async () => {
  await create({ '/widths/long': 'x '.repeat(100), '/widths/short': 'x' });
  const page = await open('/widths');
  const size = childRow(page, 'long').getByText('200 B');
  await expect.poll(() => isInView(size)).toBe(true);
  expect(await isInView(childRow(page, 'short').getByText('1 B'))).toBe(true);
  expect(await axeFaultsLightAndDark(page)).toEqual([]);
});

test('rows show a rename and a deletion until they fail', async () => {
  await create({ '/busy/old': '1' });
  const page = await open('/busy', { expected: [/ERR_FAILED/] });
  const expectMarks = (text: string, count: number) =>
    expect.poll(() => page.getByText(text, { exact: true }).count()).toBe(count);
  await treeRow(page, 'busy').click();
  const plan = hold(page, '**/jobs');
  await treeRow(page, 'old').click({ button: 'right' });
  await menuItem(page, /^Rename/).click();
  await page.getByRole('textbox', { name: 'New name' }).fill('new');
  // The dialog of a slow job must not take over.
  await page.clock.install();
  await page.clock.pauseAt(Date.now() + 60_000);
  await page.keyboard.press('Enter');
  await expectMarks('renaming…', 2);
  await page.clock.resume();
  await (await plan).abort();
  await expectMarks('renaming…', 0);
  await page.keyboard.press('Escape');
  await page.unrouteAll();

  const run = hold(page, '**/jobs/*');
  await treeRow(page, 'old').click({ button: 'right' });
  await menuItem(page, /^Delete/).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Delete 1 znode' }).click();
  await expectMarks('deleting…', 2);
  await (await run).abort();
  await expectMarks('deleting…', 0);
});
