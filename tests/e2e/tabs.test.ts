import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { closePages, openPage, sharedBrowser } from '../support/browser';
import { startConsole, type RunningConsole } from '../support/console';
import { Writer } from '../support/writer';
import { pageUrl, valueText } from './pages';

/** Many tabs of one browser, which opens at most six connections to the console. */

let running: RunningConsole;
let browser: Browser;
beforeAll(async () => {
  [running, browser] = await Promise.all([startConsole(), sharedBrowser()]);
});
afterAll(() => Promise.all([closePages(), running?.stop()]));

/** Simulates other users' pages that use up the console's watch limit for one cluster. */
async function useUpWatches(): Promise<() => void> {
  const streams: AbortController[] = [];
  const events = `${running.url}/api/clusters/local/events`;
  for (let stream = 0; stream < 3; stream += 1) {
    const ending = new AbortController();
    const { body } = await fetch(events, { signal: ending.signal });
    let text = '';
    const reader = body!.pipeThrough(new TextDecoderStream()).getReader();
    while (!/"stream":"[^"]+"/.test(text)) text += (await reader.read()).value;
    const watches = Array.from({ length: 200 }, (_, index) => ({
      path: `/w${stream}-${index}`,
      mode: 'node',
    }));
    const answer = await fetch(`${events}/${/"stream":"([^"]+)"/.exec(text)![1]}`, {
      method: 'PUT',
      headers: { origin: running.url, 'content-type': 'application/json' },
      body: JSON.stringify({ watches }),
    });
    expect(answer.status).toBe(200);
    streams.push(ending);
  }
  return () => {
    for (const ending of streams) ending.abort();
  };
}

test('a znode that cannot be watched is polled instead', async () => {
  const writer = new Writer(running.serverPort);
  await writer.create('/unwatched', 'before');
  const free = await useUpWatches();
  const { page, faults, close } = await openPage(browser);
  await page.goto(pageUrl(running.url, 'local', 'tree', '/unwatched'));
  await valueText(page, '/unwatched').getByText('before').waitFor();
  await writer.set('/unwatched', 'after');
  await valueText(page, '/unwatched').getByText('after').waitFor();
  await writer.remove('/unwatched');
  await page.getByText('This znode no longer exists').first().waitFor();
  expect(faults.filter((fault) => !fault.includes('404'))).toEqual([]);
  await close();
  free();
});

test('eight tabs all load, and each shows live changes', async () => {
  const writer = new Writer(running.serverPort);
  await writer.create('/tabs', 'before');
  const context = await browser.newContext();
  const pages = [];
  for (let count = 0; count < 8; count += 1) {
    const page = await context.newPage();
    await page.goto(pageUrl(running.url, 'local', 'tree', '/tabs'));
    await valueText(page, '/tabs').getByText('before').waitFor();
    pages.push(page);
  }
  await writer.set('/tabs', 'after');
  for (const page of pages) {
    await valueText(page, '/tabs').getByText('after').waitFor();
    expect(await page.getByText(/Reconnecting|Updates delayed/).count()).toBe(0);
  }
  await context.close();
});
