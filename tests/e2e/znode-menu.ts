import type { Locator, Page } from 'playwright-core';

/** Returns the tree's row with this name. */
export const treeRow = (page: Page, name: string): Locator =>
  page.getByRole('treeitem').filter({ has: page.getByText(name, { exact: true }) });

export const menuItem = (page: Page, name: string | RegExp): Locator =>
  page.getByRole('menuitem', { name, exact: true });

/** Opens the shown znode's menu, and chooses an item. A submenu's name comes before that of its item. */
export async function chooseAction(page: Page, ...names: readonly (string | RegExp)[]): Promise<void> {
  await page.getByRole('button', { name: /^(More actions|更多操作)$/ }).click();
  for (const name of names) await menuItem(page, name).click();
}

/** Starts an export of the shown znode in the default format. */
export async function exportShown(page: Page): Promise<void> {
  await chooseAction(page, 'Export…');
  await page.getByRole('dialog').getByRole('button', { name: 'Export', exact: true }).click();
}
