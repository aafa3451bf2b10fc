import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { launchBrowser, openPage } from '../support/browser';
import { startConsole, type RunningConsole } from '../support/console';
import { siteName } from '../support/proxy-client';
import { proxyLogin, startWebProxy, webProxyKinds } from '../support/web-proxy';

/** Runs the sub-path configurations from docs/deploy/proxies.md in the real proxy programs. */

let running: RunningConsole;
let browser: Browser;
beforeAll(async () => {
  const config = `allowedHosts: [${siteName}]\ntrustedProxies: [127.0.0.1]\nbasePath: /zk\n`;
  [running, browser] = await Promise.all([
    startConsole({ config }),
    launchBrowser({ localNames: [siteName, 'evil.example'] }),
  ]);
});
afterAll(() => Promise.all([browser?.close(), running?.stop()]));

test.each(webProxyKinds)(
  'behind %s, pages open below a sub-path and their links stay below it',
  async (kind) => {
    const [username, password] = proxyLogin.split(':') as [string, string];
    const site = await startWebProxy(kind, { target: running.port, subPath: true });
    const { page, faults, close } = await openPage(browser, {
      isCompressed: true,
      ignoreHTTPSErrors: true,
      httpCredentials: { username, password },
    });
    await page.goto(`https://${siteName}:${site.port}/zk/c/local/overview`);
    await page.getByRole('navigation').first().getByRole('link', { name: 'Tree' }).click();
    await page.getByRole('treeitem').filter({ hasText: 'zookeeper' }).waitFor();
    expect(new URL(page.url()).pathname).toBe('/zk/c/local/tree');
    // Over HTTP/1.1 a browser opens only six connections, and each tab keeps one for its events.
    const protocols = await page.evaluate(() =>
      performance
        .getEntriesByType('resource')
        .map((entry) => (entry as PerformanceResourceTiming).nextHopProtocol)
        // A cancelled request has no protocol.
        .filter((name) => name !== ''),
    );
    expect(new Set(protocols)).toEqual(new Set(['h2']));
    expect(faults).toEqual([]);
    await close();
    await site.stop();
  },
);

test('another site that resolves to the console’s address (DNS rebinding) cannot read anything', async () => {
  const { page, close } = await openPage(browser, {}, [/421/]);
  await page.goto(`http://evil.example:${running.port}/`);
  const statuses = await page.evaluate(async () => {
    const headers = { 'accept-language': '', 'user-agent': 'Prometheus/2.42.0' };
    const urls = ['/', '/api/clusters', '/api/health', '/api/health/ready', '/api/metrics'];
    return Promise.all(urls.map(async (url) => (await fetch(url, { headers })).status));
  });
  expect(statuses).toEqual([421, 421, 421, 421, 421]);
  await close();
});
