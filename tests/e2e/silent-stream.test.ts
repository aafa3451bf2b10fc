import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { closePages, openPage, sharedBrowser } from '../support/browser';
import { startConsole, type RunningConsole } from '../support/console';
import { openEvents } from '../support/event-stream';
import { startRelay } from '../support/relay';
import { Writer } from '../support/writer';
import { pageUrl, valueText } from './pages';

/** A tunnel between the browser and the console keeps its connections open, but they carry nothing. */

let running: RunningConsole;
beforeAll(async () => void (running = await startConsole()));
afterAll(() => Promise.all([closePages(), running?.stop()]));

/** A stalled connection never recovers. After `resume`, new ones work. */
async function startTunnel() {
  let epoch = 0;
  let isStalled = false;
  const relay = await startRelay(Number(new URL(running.url).port), (browser, open) => {
    const server = open();
    const born = epoch;
    const carries = (): boolean => !isStalled && born === epoch;
    browser.on('data', (bytes) => carries() && server.write(bytes));
    server.on('data', (bytes) => carries() && browser.write(bytes));
  });
  onTestFinished(() => relay.stop());
  return {
    url: `http://127.0.0.1:${relay.port}`,
    stall: () => void (isStalled = true),
    resume: () => {
      isStalled = false;
      epoch += 1;
    },
  };
}

test('a page stops saying Live, and shows the present value once new connections work', async () => {
  const writer = new Writer(running.serverPort);
  const tunnel = await startTunnel();
  await writer.create('/silent', 'first');
  const { page } = await openPage(await sharedBrowser());
  await page.clock.install();
  await page.goto(pageUrl(tunnel.url, 'local', 'tree', '/silent'));
  await valueText(page, '/silent').getByText('first').waitFor();
  await writer.set('/silent', 'second');
  await valueText(page, '/silent').getByText('second').waitFor();

  tunnel.stall();
  await writer.set('/silent', 'third');
  const reconnected = page.waitForRequest(/\/events\?lastEventId=/);
  await page.clock.runFor(40_000);
  await reconnected;
  await page.locator('[data-live]:not([data-live=live])').waitFor();

  tunnel.resume();
  await page.clock.runFor(20_000);
  await valueText(page, '/silent').getByText('third').waitFor();
  await page.locator('[data-live=live]').waitFor();
});

test('every stream gets heartbeat events, also with the parameter that once requested them', async () => {
  const url = `${running.url}/api/clusters/local/events`;
  for (const { unread } of [await openEvents(url), await openEvents(`${url}?heartbeat=true`)])
    await expect.poll(unread, { timeout: 30_000 }).toContain('event: heartbeat\ndata: {}\n\n');
});
