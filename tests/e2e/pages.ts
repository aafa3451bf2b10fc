import type { Locator, Page } from 'playwright-core';
import { pages, type PageName } from '@/components/layout/pages';
import { pagePaths } from '@/lib/queries/paths';

/** Addresses of the console's pages, and what tests ask of its HTTP resources. */
export const pageNames = pages.map(({ name }) => name);

/** The tree page opens on a node of the sample tree, where there is something to see. */
const shownPath = '/zoodeck-sample';

export function pageUrl(console: string, cluster: string, name: PageName, znode = shownPath): string {
  if (name === 'tree') return `${console}${pagePaths.tree(cluster, znode)}`;
  return `${console}${pagePaths[name](cluster)}`;
}

/** The id of the first cluster a console knows. */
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

/** What shows the value of a znode as text, whether it is only looked at or edited. */
export function valueText(page: Page, path: string): Locator {
  return page.getByRole('textbox', { name: `Value of ${path}`, exact: true });
}

/** Begins to edit the value by a click into its text; what is typed from then on goes there. */
export async function beginEdit(page: Page, path: string): Promise<void> {
  await valueText(page, path).click();
  await page.locator('.cm-content:focus').waitFor();
}

/** Puts a text in place of the value, as a person types it; nothing is saved yet. */
export async function replaceValue(page: Page, path: string, text: string): Promise<void> {
  await beginEdit(page, path);
  await page.keyboard.press('Control+a');
  await page.keyboard.insertText(text);
}

/** The problems that the overview shows: the worst one in its first line, the others in the list below. */
export const problemsOn = (page: Page): Locator => page.locator('[data-problem]');

/** A cluster's row on the fleet page. */
export const fleetRow = (page: Page, label: string): Locator =>
  page.getByRole('row').filter({ has: page.getByRole('link', { name: label, exact: true }) });

/** Where a feature must be accessible and fit. */
export const screens = [
  { locale: 'en-GB', viewport: { width: 1280, height: 800 } },
  { locale: 'zh-CN', viewport: { width: 390, height: 800 } },
] as const;

/** The pixels by which the page is wider than its window. */
export const overflowOf = (page: Page): Promise<number> =>
  page.evaluate(() => Math.max(0, document.documentElement.scrollWidth - window.innerWidth));
