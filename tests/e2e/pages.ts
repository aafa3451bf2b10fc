import type { Locator, Page } from 'playwright-core';
import { pages, type PageName } from '@/components/layout/pages';
import { pagePaths } from '@/lib/queries/paths';

/** The URLs of the console's pages, and helpers for its HTTP API. */
export const pageNames = pages.map(({ name }) => name);

/** The tree page opens on a znode of the sample tree, so that it has content to show. */
const shownPath = '/zoodeck-sample';

export function pageUrl(console: string, cluster: string, name: PageName, znode = shownPath): string {
  if (name === 'tree') return `${console}${pagePaths.tree(cluster, znode)}`;
  return `${console}${pagePaths[name](cluster)}`;
}

/** Returns the id of the console's first cluster. */
export async function bundledCluster(console: string): Promise<string> {
  const response = await fetch(`${console}/api/clusters`);
  const { clusters } = (await response.json()) as { clusters: { id: string }[] };
  return clusters[0]!.id;
}

/** Loads the sample tree through the console, as its button does. */
export async function loadSample(
  console: string,
  cluster: string,
  headers: Record<string, string> = {},
): Promise<void> {
  const response = await fetch(`${console}/api/clusters/${encodeURIComponent(cluster)}/sample`, {
    method: 'POST',
    headers: { ...headers, origin: console, 'content-type': 'application/json' },
    body: '{}',
  });
  if (!response.ok) throw new Error(`the sample tree: ${response.status} ${await response.text()}`);
}

/** The element that shows a znode's value as text, in the read-only view or in the editor. */
export function valueText(page: Page, path: string): Locator {
  return page.getByRole('textbox', { name: `Value of ${path}`, exact: true });
}

/** Starts editing by clicking the value's text. Later key presses go to the editor. */
export async function beginEdit(page: Page, path: string): Promise<void> {
  await valueText(page, path).click();
  await page.locator('.cm-content:focus').waitFor();
}

/** Replaces the value's text like a user would, without saving. */
export async function replaceValue(page: Page, path: string, text: string): Promise<void> {
  await beginEdit(page, path);
  await page.keyboard.press('Control+a');
  await page.keyboard.insertText(text);
}

/** Chooses an item of the value's menu. Several names lead through a submenu. */
export async function chooseForValue(page: Page, ...names: readonly string[]): Promise<void> {
  await page.getByRole('button', { name: /^(More value actions|更多数据操作)$/ }).click();
  for (const name of names) await page.getByRole('menu').getByText(name, { exact: true }).click();
}

/** The problems that the Overview or Alerts lists. */
export const problemsOn = (page: Page, kind?: string): Locator =>
  page.locator(kind === undefined ? '[data-problem]' : `[data-problem=${kind}]`);

/** A cluster's row on the fleet page. */
export const fleetRow = (page: Page, label: string): Locator =>
  page.getByRole('row').filter({ has: page.getByRole('link', { name: label, exact: true }) });

/** The screens on which a feature must be accessible and must fit. */
export const screens = [
  { locale: 'en-GB', viewport: { width: 1280, height: 800 } },
  { locale: 'zh-CN', viewport: { width: 390, height: 800 } },
] as const;

/** The pixels by which the page is wider than its window. */
export const overflowOf = (page: Page): Promise<number> =>
  page.evaluate(() => Math.max(0, document.documentElement.scrollWidth - window.innerWidth));

/** The live indicator in the top bar, optionally only in this state. */
export const liveIndicator = (page: Page, state?: string): Locator =>
  page.locator(state === undefined ? '[data-live]' : `[data-live="${state}"]`);

/** Presses a button in the live indicator's panel, and closes that again. */
export async function chooseLive(page: Page, name: 'Pause' | 'Resume' | 'Refresh'): Promise<void> {
  const panel = page.getByRole('dialog', { name: 'Page updates' });
  await liveIndicator(page).click();
  await panel.getByRole('button', { name }).click();
  await page.keyboard.press('Escape');
  await panel.waitFor({ state: 'hidden' });
}
