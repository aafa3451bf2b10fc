import { readFile } from 'node:fs/promises';
import { gunzipSync } from 'node:zlib';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { closePages, openPage, sharedBrowser } from '../support/browser';
import { startConsole, type RunningConsole } from '../support/console';
import { startHttpProxy, type HttpProxyOptions } from '../support/http-proxy';
import { Writer } from '../support/writer';
import { pageUrl } from './pages';
import { exportShown } from './znode-menu';

// Tests the console below a sub-path that is set at startup or by the proxy. No URL that it generates may leave the
// sub-path.
const cluster = 'local';
let running: RunningConsole;
let browser: Browser;
let writer: Writer;
beforeAll(async () => {
  running = await startConsole({
    env: { ZOODECK_BASE_PATH: '/zk', ZOODECK_TRUSTED_PROXIES: '127.0.0.1', ZOODECK_SAMPLE_SECONDS: '2' },
  });
  browser = await sharedBrowser();
  writer = new Writer(running.serverPort);
});
afterAll(async () => {
  await closePages();
  await running?.stop();
});

const ways: readonly (Omit<HttpProxyOptions, 'target'> & { readonly name: string })[] = [
  { name: 'a plain proxy', prefix: '/zk', strips: false },
  { name: 'a proxy that strips the prefix', prefix: '/zk', strips: true },
  {
    name: 'a proxy that names a prefix of its own',
    prefix: '/tools/zookeeper',
    strips: true,
    forwards: true,
  },
];

describe.each(ways)('behind $name', (way) => {
  test('pages, links, live changes, writes and downloads work without requests outside the sub-path', async () => {
    const proxy = await startHttpProxy({ target: running.port, ...way });
    const path = `/behind-${way.prefix.length}-${String(way.strips)}`;
    await writer.create(path, 'value 0');
    const { page, faults, close } = await openPage(browser, { isCompressed: true });
    const asked: string[] = [];
    page.on('request', (request) => asked.push(request.url()));
    try {
      await page.goto(proxy.url);
      await page.getByText('The server is up').waitFor();
      expect(page.url()).toBe(pageUrl(proxy.url, cluster, 'overview'));
      // The router handles a link, and the browser handles a reload.
      await page.getByRole('navigation').first().getByRole('link', { name: 'Tree' }).click();
      await page.waitForURL(`${proxy.url}/c/${cluster}/tree**`);
      await page.goto(pageUrl(proxy.url, cluster, 'tree', path));
      await page.getByText('value 0').waitFor();
      await writer.set(path, 'value 1');
      await page.getByText('value 1').waitFor();
      await page.getByRole('button', { name: 'Display settings' }).click();
      await page.getByRole('menuitemradio', { name: 'Dark' }).click();
      const cookies = await page.context().cookies(proxy.url);
      expect(cookies.map((cookie) => [cookie.name, cookie.path])).toContainEqual([
        'zoodeck_theme',
        way.prefix,
      ]);
      // A write from the page counts as same-origin, whichever host name the proxy forwards.
      const status = await page.evaluate(
        async ([url, target]) => {
          const body = JSON.stringify({ path: `${target}/child`, data: null, mode: 'persistent', acl: null });
          const headers = { 'content-type': 'application/json' };
          return (await fetch(url!, { method: 'POST', headers, body })).status;
        },
        [`${proxy.url}/api/clusters/${cluster}/node`, path],
      );
      expect(status).toBe(200);
      await page.keyboard.press('Escape');
      const [file] = await Promise.all([page.waitForEvent('download'), exportShown(page)]);
      expect(gunzipSync(await readFile((await file.path())!)).toString()).toContain('"path":"/child"');
      expect(asked.filter((url) => !url.startsWith(proxy.url))).toEqual([]);
      expect(proxy.strays).toEqual([]);
      expect(faults).toEqual([]);
    } finally {
      await close();
      await proxy.stop();
    }
  });
});

test('a redirect stays below the sub-path', async () => {
  const answer = await fetch(`${running.url}/zk/c/${cluster}/tree/`, { redirect: 'manual' });
  expect([answer.status, answer.headers.get('location')]).toEqual([308, `/zk/c/${cluster}/tree`]);
});

test('the address of a cluster redirects to its Overview below the sub-path', async () => {
  const answer = await fetch(`${running.url}/zk/c/${cluster}?path=%2Fapp&change=7`, { redirect: 'manual' });
  const location = new URL(answer.headers.get('location') ?? '', running.url);
  expect(location.pathname).toBe(`/zk/c/${cluster}/overview`);
  expect(Object.fromEntries(location.searchParams)).toEqual({ path: '/app', change: '7' });
});

test('rejects an invalid X-Forwarded-Prefix with the reason', async () => {
  const answer = await fetch(`${running.url}/`, { headers: { 'x-forwarded-prefix': '//elsewhere' } });
  expect(answer.status).toBe(400);
  expect(await answer.text()).toContain('X-Forwarded-Prefix \\"//elsewhere\\" must be a path such as /zk');
});
