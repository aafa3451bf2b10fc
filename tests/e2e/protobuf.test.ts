import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { orderBytes, shopFiles } from '../support/protobuf';
import { chooseForValue, replaceValue, valueText } from './pages';
import { inTree, readOnlyCluster, setScene } from './scene';

test('an added protobuf message type decodes the fields, which can then be edited and searched', async () => {
  const scene = await setScene();
  const writer = scene.writers.apache;
  const path = '/shop/orders/17';
  for (const parent of ['/shop', '/shop/orders', path]) await writer.create(parent);
  await writer.set(path, Buffer.from(orderBytes));
  try {
    const addAndEdit = async (page: Page): Promise<void> => {
      await chooseForValue(page, 'Read as', 'Protobuf…');
      const dialog = page.getByRole('dialog');
      const add = dialog.locator('input[type=file]');
      const files = shopFiles.map(({ name, bytes }) => ({
        name,
        mimeType: 'text/plain',
        buffer: Buffer.from(bytes),
      }));
      // A file without its import is rejected with the line number.
      await add.setInputFiles(files.slice(0, 1));
      await dialog.getByText('orders.proto, line 21: common.Money is not defined').waitFor();
      await add.setInputFiles(files);
      await dialog.getByLabel('Message', { exact: true }).fill('shop.v1.Order');
      await dialog.getByText('"state": "STATE_PAID"').waitFor();
      await dialog.getByRole('button', { name: 'Use this message' }).click();
      await valueText(page, path).getByText('STATE_PAID').waitFor();
      const text = (await valueText(page, path).textContent())!;
      expect(text).toContain('9007199254740993');

      await replaceValue(page, path, '{"order_id": "A-18", "customer": 9007199254740995}');
      await page.keyboard.press('Control+s');
      await page.getByRole('dialog').getByRole('button', { name: 'Save', exact: true }).click();
      await page.getByText('Saved as version 2').waitFor();
    };
    // The browser logs the 400 for the rejected file.
    await inTree(scene, 'apache', path, addAndEdit, {}, [/status of 400/]);
    // Field 1 is saved as text, and field 2 keeps all its digits.
    expect((await writer.data(path)).text).toContain('A-18');

    const api = `${scene.console.url}/api/clusters/apache`;
    const headers = { 'content-type': 'application/json' };
    const body = JSON.stringify({ path: '/shop', text: '9007199254740995', places: ['value'] });
    const begun = await fetch(`${api}/searches`, { method: 'POST', headers, body });
    const { id } = (await begun.json()) as { id: string };
    await expect
      .poll(async () => (await fetch(`${api}/searches/${id}`)).json())
      .toMatchObject({ state: 'done', results: [{ path, places: ['value'] }] });

    // Adding messages does not change the cluster, so a read-only cluster can have them too.
    await inTree(scene, readOnlyCluster, path, async (page) => {
      await chooseForValue(page, 'Read as', 'Protobuf…');
      await page.getByRole('dialog').getByText('No files yet').waitFor();
    });
  } finally {
    await scene.stop();
  }
});
