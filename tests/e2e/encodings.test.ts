import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { toLegacy } from '../support/legacy-encodings';
import { otherClient } from '../support/other-client';
import { replaceValue, valueText } from './pages';
import { inTree, setScene } from './scene';

test('a user opens a GBK value, keeps GBK for its folder, and fixes a word', async () => {
  const scene = await setScene();
  const writer = scene.writers.apache;
  const client = otherClient(scene.members.apache.port);
  const path = '/labels/title';
  try {
    for (const one of ['/labels', path, '/labels/city']) await writer.create(one);
    await writer.set(path, toLegacy('订单测试环境', 'gbk'));
    await writer.set('/labels/city', toLegacy('北京', 'gbk'));
    await inTree(scene, 'apache', path, async (page) => {
      await page.getByText('This value is not UTF-8 text.').waitFor();
      await page.getByRole('button', { name: 'GBK 订单测试环境' }).click();
      await valueText(page, path).getByText('订单测试环境').waitFor();
      await page.getByRole('button', { name: 'Keep for /labels', exact: true }).click();
      await page.getByText('Values in /labels are now read as GBK').first().waitFor();

      await replaceValue(page, path, '订单生产环境');
      await page.keyboard.press('Control+s');
      const review = page.getByRole('dialog', { name: 'Save title?' });
      await review.getByText('Encoding: GBK').waitFor();
      await review.getByRole('button', { name: 'Save', exact: true }).click();
      await page.getByText('Saved as version 2').waitFor();

      await page.getByRole('treeitem').getByText('labels', { exact: true }).click();
      await expect
        .poll(() => page.locator('[data-value]').allTextContents())
        .toEqual(['北京', '订单生产环境']);
    });
    expect((await client.getData(path)).value.data).toEqual(toLegacy('订单生产环境', 'gbk'));
  } finally {
    await client.close();
    await scene.stop();
  }
});

test('a save uses a declaration that was made meanwhile, or an encoding that was only chosen', async () => {
  const scene = await setScene();
  const writer = scene.writers.apache;
  const client = otherClient(scene.members.apache.port);
  const save = async (page: Page, path: string): Promise<void> => {
    await page.keyboard.press('Control+s');
    const review = page.getByRole('dialog', { name: `Save ${path.slice(1)}?` });
    await review.getByText('Encoding: GBK').waitFor();
    await review.getByRole('button', { name: 'Save', exact: true }).click();
    await page.getByText('Saved as version 2').waitFor();
    expect((await client.getData(path)).value.data).toEqual(toLegacy('生产', 'gbk'));
  };
  try {
    for (const path of ['/late', '/chosen']) await writer.create(path);
    await writer.set('/late', Buffer.from('staging'));
    await writer.set('/chosen', toLegacy('测试', 'gbk'));
    await inTree(scene, 'apache', '/late', async (page) => {
      await replaceValue(page, '/late', '生产');
      const url = new URL('/api/clusters/apache/encodings', page.url()).href;
      expect((await page.request.put(url, { data: { path: '/late', encoding: 'gbk' } })).status()).toBe(200);
      await save(page, '/late');
    });
    await inTree(scene, 'apache', '/chosen', async (page) => {
      await page.getByRole('button', { name: 'GBK 测试' }).click();
      await valueText(page, '/chosen').getByText('测试').waitFor();
      await replaceValue(page, '/chosen', '生产');
      await save(page, '/chosen');
    });
  } finally {
    await client.close();
    await scene.stop();
  }
});
