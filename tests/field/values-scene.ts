import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect } from 'vitest';
import type { SearchView } from '@/lib/api/searches';
import { bundledCluster, pageUrl } from '../e2e/pages';
import { launchBrowser, openPage } from '../support/browser';
import { startConsole, type RunningConsole } from '../support/console';
import { until } from '../support/wait';

/** A console and a browser for the test file that imports this module. */

export const slow = { timeout: 30_000 };
export let running: RunningConsole;
export let browser: Browser;
export let cluster: string;
beforeAll(async () => {
  [running, browser] = await Promise.all([startConsole(), launchBrowser()]);
  cluster = await bundledCluster(running.url);
});
afterAll(async () => {
  await browser?.close();
  await running?.stop();
});

export async function ask<Reply>(resource: string, body?: object, method = 'POST'): Promise<Reply> {
  const reply = await fetch(`${running.url}/api/clusters/${cluster}/${resource}`, {
    ...(body && { method, body: JSON.stringify(body) }),
    headers: { origin: running.url, 'content-type': 'application/json' },
  });
  expect(reply.status, resource).toBe(200);
  return (await reply.json()) as Reply;
}
export const create = (at: string, data: Buffer, mode = 'persistent') =>
  ask('node', { path: at, data: data.toString('base64'), mode, acl: null });

export async function found(text: string, place: 'name' | 'value', below = '/'): Promise<string[]> {
  const { id } = await ask<SearchView>('searches', { path: below, text, places: [place] });
  const view = await until('the search ends', async () => {
    const now = await ask<SearchView>(`searches/${id}`);
    return now.state === 'running' ? undefined : now;
  });
  return view.results.map((result) => result.path);
}

export async function inTree(
  at: string,
  work: (page: Page) => Promise<void>,
  expected: RegExp[] = [],
): Promise<void> {
  const { page, faults, close } = await openPage(browser, {}, expected);
  await page.goto(pageUrl(running.url, cluster, 'tree', at));
  await work(page);
  expect(faults).toEqual([]);
  await close();
}
