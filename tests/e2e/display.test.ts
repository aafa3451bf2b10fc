import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { chooseLive, liveIndicator, pageUrl } from './pages';
import { sharedScene, type Scene } from './scene';

// Tests display settings: the time zone of shown times, and automatic refresh.
let scene: Scene;
beforeAll(async () => {
  scene = await sharedScene();
});
afterAll(async () => {
  await scene?.stop();
});

test('absolute times use the time zone from the display menu or from a link', async () => {
  await scene.writers.zoodeck.create('/zoned', 'x');
  const { page, faults, close } = await scene.open({ timezoneId: 'America/New_York' });
  await page.goto(pageUrl(scene.console.url, 'zoodeck', 'tree', '/zoned'));
  await page.getByRole('tab', { name: 'Stat' }).click();
  const time = page
    .locator('time')
    .filter({ hasText: /\d{2}:\d{2}:\d{2}\.\d{3} / })
    .first();
  /** Returns the full time of the tooltip, if the page shows the same clock time. */
  const shownTime = async () => {
    const full = (await time.getAttribute('title'))!;
    return (await time.innerText()).includes(full.split(' ')[1]!) ? full : '';
  };
  await expect.poll(shownTime).toMatch(/(EST|EDT|GMT-[45])$/);
  await page.getByRole('button', { name: 'Display settings' }).click();
  await page.getByRole('menuitem', { name: 'Other zone…' }).click();
  const dialog = page.getByRole('dialog');
  const hasFocus = (field: Locator) => () => field.evaluate((element) => element === document.activeElement);
  await expect.poll(hasFocus(dialog.getByLabel('Zone', { exact: true }))).toBe(true);
  await dialog.getByLabel('Zone', { exact: true }).fill('Mars/Olympus');
  await dialog.getByText('This browser does not know the zone “Mars/Olympus”').waitFor();
  expect(await dialog.getByRole('button', { name: 'Use this zone' }).isDisabled()).toBe(true);
  await dialog.getByLabel('Zone', { exact: true }).fill('Asia/Kolkata');
  await dialog.getByText(/^Now: .* GMT\+5:30$/).waitFor();
  await page.keyboard.press('Enter');
  await expect.poll(shownTime).toMatch(/GMT\+5:30$/);
  await expect.poll(hasFocus(page.getByRole('button', { name: 'Display settings' }))).toBe(true);
  // The choice survives a reload. A link's time zone applies to its own tab.
  await page.reload();
  await page.getByRole('tab', { name: 'Stat' }).click();
  await expect.poll(shownTime).toMatch(/GMT\+5:30$/);
  await page.goto(`${pageUrl(scene.console.url, 'zoodeck', 'tree', '/zoned')}&zone=utc`);
  await page.getByRole('tab', { name: 'Stat' }).click();
  await expect.poll(shownTime).toMatch(/ UTC$/);
  expect(faults).toEqual([]);
  await close();
});

/** Makes the page believe its tab is hidden, or shown. */
async function setHidden(page: Page, hidden: boolean): Promise<void> {
  await page.evaluate((to) => {
    Object.defineProperty(document, 'visibilityState', {
      configurable: true,
      get: () => (to ? 'hidden' : 'visible'),
    });
    Object.defineProperty(document, 'hidden', { configurable: true, get: () => to });
    document.dispatchEvent(new Event('visibilitychange', { bubbles: true }));
  }, hidden);
}

/** Returns the URLs fetched since the last call. They are recorded inside the page, where the order is reliable. */
async function fetched(page: Page): Promise<string[]> {
  return page.evaluate(() => (window as unknown as { fetched: string[] }).fetched.splice(0));
}

/** Advance the clock only when no request is pending, or the page would time out and retry. */
async function answered(page: Page): Promise<void> {
  const awaited = () => page.evaluate(() => (window as unknown as { awaited: number }).awaited);
  await expect.poll(awaited).toBe(0);
}

/** Advances the clock by a minute, in steps that let the page's requests finish. */
async function passMinute(page: Page): Promise<void> {
  for (let step = 0; step < 60; step += 1) {
    await page.clock.runFor(1_000);
    await answered(page);
  }
}

/** The page's clock runs ahead of the console's, so the stream would seem silent without these. */
function sendHeartbeats(): void {
  window.EventSource = class extends EventSource {
    constructor(url: string | URL) {
      super(url);
      const heartbeat = () => new MessageEvent('heartbeat', { data: '{}' });
      setInterval(() => this.readyState !== this.CLOSED && this.dispatchEvent(heartbeat()), 15_000);
    }
  };
}

test.each(['overview', 'metrics', 'console'] as const)(
  'on %s, a hidden tab polls only health, Pause stops polling, and Refresh reloads at once',
  async (name) => {
    const { page, faults, close } = await scene.open();
    await page.clock.install();
    await page.addInitScript(sendHeartbeats);
    await page.addInitScript(() => {
      const asked: string[] = [];
      const state = Object.assign(window, { fetched: asked, awaited: 0 });
      const { fetch } = window;
      window.fetch = (input, init) => {
        // Router prefetches do not count as polling.
        if (!String(input).startsWith('/api/')) return fetch(input, init);
        asked.push(String(input));
        state.awaited += 1;
        return fetch(input, init).finally(() => (state.awaited -= 1));
      };
    });
    const own = name === 'console' ? '/api/console' : `/api/clusters/zoodeck/${name}`;
    const ownAsked = async () => (await fetched(page)).filter((url) => url.startsWith(own)).length;
    await page.goto(pageUrl(scene.console.url, 'zoodeck', name));
    await landmark(page, name).waitFor();
    await answered(page);
    await fetched(page);
    await passMinute(page);
    expect(await ownAsked()).toBeGreaterThan(0);
    await setHidden(page, true);
    await answered(page);
    // Discard the requests from before the tab was hidden.
    await fetched(page);
    await page.clock.runFor(600_000);
    // The favicon and the title show the health.
    expect(new Set(await fetched(page))).toEqual(new Set(['/api/clusters?id=zoodeck']));
    await setHidden(page, false);
    await expect.poll(ownAsked).toBeGreaterThan(0);
    await chooseLive(page, 'Pause');
    await liveIndicator(page, 'paused').waitFor();
    await fetched(page);
    await page.clock.runFor(120_000);
    expect(await ownAsked()).toBe(0);
    await chooseLive(page, 'Refresh');
    await expect.poll(ownAsked).toBe(1);
    expect(faults).toEqual([]);
    await close();
  },
);

test('the live indicator reports a refresh that fails, and then its recovery', async () => {
  const { page, faults, close } = await scene.open({}, [/ERR_FAILED/]);
  // An interval that an earlier release stored does not pause the page.
  await page.context().addCookies([{ name: 'zoodeck_refresh', value: '60', url: scene.console.url }]);
  await page.goto(pageUrl(scene.console.url, 'zoodeck', 'overview'));
  await landmark(page, 'overview').waitFor();
  await liveIndicator(page, 'live').waitFor();
  await page.route('**/api/clusters/zoodeck/overview', (route) => route.abort());
  await liveIndicator(page, 'stale')
    .getByText(/^Stale since \d/)
    .waitFor();
  await page.unrouteAll();
  await liveIndicator(page, 'live').waitFor();
  await page.getByRole('link', { name: 'Clients', exact: true }).click();
  await liveIndicator(page, 'asOf').waitFor();
  expect(faults).toEqual([]);
  await close();
});

/** Returns an element that appears only after the page has its data. */
function landmark(page: Page, name: 'overview' | 'metrics' | 'console') {
  if (name === 'overview') return page.getByText('The server is up');
  if (name === 'metrics') return page.getByRole('heading', { name: 'Outstanding requests' });
  return page.getByRole('region', { name: 'Requests to members, by purpose' });
}
