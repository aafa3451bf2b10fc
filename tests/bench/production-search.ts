import type { Locator, Page } from 'playwright-core';
import { pagePaths } from '@/lib/queries/paths';
import type { Model } from '../stage/model';
import { clusterResource } from '../stage/reading';
import { addLogin, stageCluster } from '../stage/stage-console';
import { launchBrowser, openPage } from '../support/browser';
import type { ConsoleApi } from '../support/console-api';
import type { Line } from './console-line';
import { interactionDurations, observeInteractions } from './interaction-timing';
import { median, percentile } from './median';

/** Measures Ctrl+K and the search of Applications on the production stage: their requests, and typing in Chromium. */

const searchMaxMs = 100;
const samples = 10;
const resultWithinMs = 10_000;
const limit = `${searchMaxMs} ms`;

/** The class names of interfaces of the last applications. They differ, so that no cache has the reply. */
function wantedNames({ applications }: Model): string[] {
  const names = applications.flatMap(({ provides }) => provides.map(({ name }) => name.split('.').at(-1)!));
  return [...new Set(names)].slice(-samples);
}

/** A console that has not read an application has no result to measure. */
async function lineOf(what: string, share: number, measure: () => Promise<number[]>): Promise<Line> {
  try {
    const times = await measure();
    const figure = share === 0.5 ? median(times) : percentile(times, share);
    const value = `${figure.toFixed(0)} ms (slowest ${Math.max(...times).toFixed(0)} ms)`;
    return { what, value, limit, good: figure <= searchMaxMs };
  } catch (error) {
    console.error(`${what}: ${String(error)}`);
    return { what, value: 'not reached', limit, good: false };
  }
}

async function requestTimes(api: ConsoleApi, resources: readonly string[]): Promise<number[]> {
  const times: number[] = [];
  for (const resource of resources) {
    const began = performance.now();
    await (await api.fetch('GET', clusterResource(resource))).arrayBuffer();
    times.push(performance.now() - began);
  }
  return times;
}

/** Resolves with the time from the next input to the first frame in which a row has the name. Runs in the page. */
function timeToResult(
  field: Element,
  [rows, name, withinMs]: readonly [string, string, number],
): Promise<number> {
  return new Promise((resolve, reject) => {
    const began = performance.now();
    const check = (): void => {
      const tookMs = performance.now() - began;
      // The palette also offers to search the tree for the text, so only the package proves a result.
      const texts = [...document.querySelectorAll(rows)].map((row) => row.textContent);
      if (texts.some((text) => text.includes(name) && text.includes('example'))) resolve(tookMs);
      else if (tookMs > withinMs) reject(new Error(`No row has ${name}.`));
      else requestAnimationFrame(check);
    };
    // React ignores a value that is assigned through the element's own setter.
    Reflect.set(HTMLInputElement.prototype, 'value', name, field);
    field.dispatchEvent(new InputEvent('input', { bubbles: true }));
    requestAnimationFrame(check);
  });
}

async function fieldLines(
  page: Page,
  label: string,
  field: Locator,
  rows: string,
  names: readonly string[],
): Promise<Line[]> {
  const results = await lineOf(`${label}, from a pasted name to its row`, 0.5, async () => {
    const times: number[] = [];
    for (const name of names) {
      // The row must not be left over from the list before.
      await field.fill('no-such-name');
      await page.locator(rows, { hasText: 'example' }).first().waitFor({ state: 'detached' });
      times.push(await field.evaluate(timeToResult, [rows, name, resultWithinMs] as const));
    }
    return times;
  });
  const keys = await lineOf(`${label}, from a key to the next paint, p95`, 0.95, async () => {
    const typed = names.slice(0, 3);
    const times: number[] = [];
    for (const name of typed) {
      await field.fill('');
      await interactionDurations(page, 0);
      await page.keyboard.type(name, { delay: 100 });
      times.push(...(await interactionDurations(page, name.length)));
    }
    return times;
  });
  return [results, keys];
}

export async function searchLines(api: ConsoleApi, cookie: string, model: Model): Promise<Line[]> {
  const names = wantedNames(model);
  const knownNames = names.map(() => 'known-names');
  const filters = names.map((name) => `lenses/registry?path=/dubbo&filter=${name}`);
  const answers = model.applications
    .flatMap(({ provides }) => provides.slice(0, 1))
    .slice(-samples)
    .map(({ name }) => `lenses/service?path=/dubbo/${name}/providers&key=${name}:9.9`);
  const lines = [
    await lineOf('GET known-names', 0.5, () => requestTimes(api, knownNames)),
    await lineOf('GET lenses/registry with a filter', 0.5, () => requestTimes(api, filters)),
    await lineOf('GET lenses/service, the first time for an interface', 0.5, () =>
      requestTimes(api, answers),
    ),
  ];
  const browser = await launchBrowser();
  try {
    const { page } = await openPage(browser);
    page.setDefaultTimeout(30_000);
    await addLogin(page, api.url, cookie);
    await observeInteractions(page);
    await page.goto(`${api.url}${pagePaths.systems(stageCluster, { system: 'dubbo', root: '/dubbo' })}`);
    const search = page.locator('main').getByRole('searchbox').first();
    lines.push(...(await fieldLines(page, 'Applications', search, 'main tbody tr', names)));
    await page.keyboard.press('Control+k');
    const palette = page.getByRole('dialog', { name: 'Command palette' }).getByRole('combobox');
    lines.push(...(await fieldLines(page, 'Ctrl+K', palette, '[role=dialog] [role=option]', names)));
    return lines;
  } finally {
    await browser.close();
  }
}
