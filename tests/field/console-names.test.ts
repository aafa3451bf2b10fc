import { expect, test } from 'vitest';
import { fill } from './python-case';
import { create, found, inTree, running, slow } from './values-scene';

/** Tests names that are hard to distinguish in the browser. */

test('names-that-look-alike: distinguishes them in the tree', async () => {
  await fill('names-that-look-alike', running.serverPort);
  await inTree('/menu/price list', async (page) => {
    const rows = page.getByRole('treeitem').filter({ hasText: /^(caf|price)/ });
    const shown = async () => (await rows.allInnerTexts()).map((text) => text.trim().normalize()).sort();
    await expect.poll(shown, slow).toEqual(['café', 'café[NFD]', 'price list', 'price%20list']);
  });
});

// The open page reloads the deleted znode, which is a 404.
test('delete-name-with-blanks: confirms with the trimmed name', async () => {
  await fill('names-with-blanks', running.serverPort);
  for (const name of ['orders ', ' orders', 'orders\u00a0']) {
    // Only a large deletion asks for the name.
    for (let child = 0; child < 49; child += 1) await create(`/blanks/${name}/${child}`, Buffer.alloc(0));
    await inTree(
      `/blanks/${name}`,
      async (page) => {
        await page.getByRole('button', { name: 'More actions' }).click();
        await page.getByRole('menuitem', { name: /^Delete/ }).click();
        const dialog = page.getByRole('dialog');
        await dialog.getByLabel('Type orders to confirm').fill('orders');
        await dialog.getByRole('button', { name: 'Delete 51 znodes' }).click();
        await expect.poll(() => found(name, 'name', '/blanks'), slow).toEqual([]);
      },
      [/404/],
    );
  }
});
