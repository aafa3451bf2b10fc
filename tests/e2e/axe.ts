import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type axe from 'axe-core';
import type { Page } from 'playwright-core';

const axeSource = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

/** Waits for loading and colour transitions to finish, because intermediate states should not be checked. */
async function settled(page: Page): Promise<void> {
  await page.locator('h1').first().waitFor({ state: 'attached' });
  await page.waitForFunction(() =>
    [...document.querySelectorAll('.skeleton')]
      .map((skeleton) => skeleton.getBoundingClientRect())
      .every(({ top, bottom, height }) => height === 0 || top >= innerHeight || bottom <= 0),
  );
  await page.waitForFunction(() =>
    document.getAnimations().every((animation) => animation.effect?.getTiming().iterations === Infinity),
  );
}

/** Counts, inside the page, the controls that were enabled, disabled, or replaced while disabled. */
const watchControls = (page: Page) =>
  page.evaluate(() => {
    const counter = window as unknown as { controlChanges?: number };
    if (counter.controlChanges !== undefined) return;
    counter.controlChanges = 0;
    const unusable = ':disabled, [aria-disabled="true"]';
    const hasUnusable = (node: Node) =>
      node instanceof Element && (node.matches(unusable) || node.querySelector(unusable) !== null);
    const isOfControls = ({ type, addedNodes, removedNodes }: MutationRecord) =>
      type === 'attributes' || [...addedNodes, ...removedNodes].some(hasUnusable);
    new MutationObserver((changes) => {
      counter.controlChanges! += changes.filter(isOfControls).length;
    }).observe(document.body, {
      subtree: true,
      childList: true,
      attributes: true,
      attributeFilter: ['disabled', 'aria-disabled'],
    });
  });

const controlChanges = (page: Page) =>
  page.evaluate(() => (window as unknown as { controlChanges: number }).controlChanges);

/** Like a dialog, a tooltip or a menu may be outside the landmarks: it belongs to the control that opens it. */
const regionMatcher = 'dialog, [role=dialog], [role=alertdialog], [role=tooltip], [role=menu], svg';

interface AxeOptions {
  readonly resultTypes: ['violations'];
  readonly runOnly?: string[];
}

/**
 * Runs axe inside the page and keeps only violations. Axe's Playwright driver opens a second page for each scan and
 * describes every passing element. That is four to six times the work, to support frames that the console does not
 * have.
 */
async function violations(page: Page, rules: readonly string[] | null): Promise<string[]> {
  if (await page.evaluate(() => !('axe' in window))) await page.evaluate(axeSource);
  const options: AxeOptions = { resultTypes: ['violations'], ...(rules && { runOnly: [...rules] }) };
  const given = { options, regionMatcher };
  return page.evaluate(async ({ options: said, regionMatcher: matcher }) => {
    const { axe: inPage } = window as unknown as { axe: typeof axe };
    inPage.configure({
      checks: [{ id: 'region', options: { regionMatcher: matcher } }],
      // Rows show a shortened name, and give screen readers the whole one. This rule demands the same words in both.
      rules: [{ id: 'label-content-name-mismatch', enabled: false }],
    });
    const results = await inPage.run(document, said);
    return results.violations.flatMap(({ id, nodes }) =>
      nodes.map((node) => `${id}: ${node.html}\n${node.failureSummary ?? ''}`),
    );
  }, given);
}

/**
 * Axe scans a page over several event loop turns. If a control is enabled or disabled during the scan, axe can see its
 * attribute in one state and its colour in the other. Such a result matches no real state of the page, so the scan is
 * repeated.
 */
async function readAtRest(page: Page, rules: readonly string[] | null): Promise<string[]> {
  await watchControls(page);
  for (;;) {
    await settled(page);
    const before = await controlChanges(page);
    const found = await violations(page, rules);
    if ((await controlChanges(page)) === before) return found;
  }
}

/** Returns axe's violations on the current page, each with its reason. */
export function axeFaults(page: Page): Promise<string[]> {
  return readAtRest(page, null);
}

/** The rules that can fail in one colour scheme and pass in the other. */
const colourRules = ['color-contrast', 'link-in-text-block'];

/** The same for a page that follows the system colour scheme: all rules in light mode, and the colour rules in dark mode. */
export async function axeFaultsLightAndDark(page: Page): Promise<string[]> {
  await page.emulateMedia({ colorScheme: 'light' });
  const light = await axeFaults(page);
  await page.emulateMedia({ colorScheme: 'dark' });
  return [...light, ...(await readAtRest(page, colourRules))];
}
