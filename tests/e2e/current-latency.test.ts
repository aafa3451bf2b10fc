import type { Browser, Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { MembersView } from '@/lib/api/members';
import { createClient } from '@/lib/client';
import { pagePaths } from '@/lib/queries/paths';
import { closePages, openPage, sharedBrowser } from '../support/browser';
import { startConsole, type RunningConsole } from '../support/console';
import { startMember, type Member } from '../support/member';
import { createSlowDisk, type SlowDisk } from '../support/slow-disk';
import { axeFaults } from './axe';

/** The pages lead with current latency, even for a member that allows only `srvr`. */

const diskDelayMs = 300;

let disk: SlowDisk;
let stock: Member;
let full: Member;
let console: RunningConsole;
let browser: Browser;
let client: ReturnType<typeof createClient>;

beforeAll(async () => {
  disk = await createSlowDisk();
  [stock, full] = await Promise.all([
    startMember('apache', { isStock: true, env: disk.env }),
    startMember('apache'),
  ]);
  // It connects first, because the console shares a reading of the sessions for ten seconds.
  client = createClient(full.address);
  client.connect();
  await client.exists('/');
  const config = `clusters:\n  - { id: full, connect: "${full.address}", adminServer: false, metricsProvider: false }\n`;
  console = await startConsole({ config, env: { ZOODECK_SAMPLE_SECONDS: '2' } });
  browser = await sharedBrowser();
});

afterAll(async () => {
  await closePages();
  await Promise.all([client?.close(), console?.stop()]);
  await Promise.all([stock?.stop(), full?.stop()]);
  await disk?.remove();
});

const post = (route: string, body: object) =>
  fetch(`${console.url}/api/${route}`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', origin: console.url },
    body: JSON.stringify(body),
  });

const tileOf = (page: Page, name: string): Locator =>
  page.locator('section', { has: page.getByRole('link', { name, exact: true }) });

const hintOf = (tile: Locator) =>
  tile.getByRole('button', { name: /^About/ }).getAttribute('aria-description');

/** At least 270 ms. */
const slow = String.raw`((2[7-9]\d|[3-9]\d\d|\d+,\d{3}) ms|\d s)`;

test('a stock member has no write latency until the write probe is switched on, and then its slow writes on every page', async () => {
  const entry = { id: 'stock', connect: stock.address, adminServer: false, metricsProvider: false };
  expect((await post('settings/clusters', entry)).status).toBe(200);
  await disk.setDelay(diskDelayMs);
  const { page, faults, close } = await openPage(browser);
  await page.goto(console.url + pagePaths.overview('stock'));
  // A sync that waits for the slow disk takes the place of the read.
  const probed = tileOf(page, 'Read latency').or(tileOf(page, 'Sync latency'));
  await expect.poll(() => hintOf(probed)).toMatch(/(read|sync) probe at/);
  await page.getByRole('cell').getByRole('button', { name: 'Unknown', exact: true }).waitFor();
  await probed.getByRole('button', { name: 'Write latency unknown' }).click();
  const settings = page.getByRole('link', { name: 'the cluster’s settings' });
  await settings.waitFor();
  expect(await axeFaults(page)).toEqual([]);
  await settings.click();

  const writeProbe = page.getByRole('switch', { name: 'Write probe' });
  for (const [name, reason] of [
    ['Read-only', 'never sends writes to a read-only cluster'],
    ['Latency probe', 'turn on the latency probe first'],
  ] as const) {
    await page.getByRole('switch', { name }).click();
    await page.getByText(reason).waitFor();
    expect(await writeProbe.isDisabled()).toBe(true);
    await page.getByRole('switch', { name }).click();
  }
  await writeProbe.click();
  expect(await axeFaults(page)).toEqual([]);
  await page.getByRole('button', { name: 'Save cluster' }).click();
  await page.waitForURL(console.url + pagePaths.clusterSettings());

  await page.goto(`${console.url}${pagePaths.fleet()}?sort=-latency`);
  await page
    .getByRole('row')
    .nth(1)
    .filter({ hasText: new RegExp(`^stock.*Write(≥ )?${slow}`) })
    .waitFor();
  await page.getByRole('link', { name: 'stock' }).click();
  // The list has such a cell too, and a problem's link that names the member.
  const tile = tileOf(page, 'Write latency');
  await tile.waitFor();
  await page
    .getByRole('cell', { name: new RegExp(`^(≥ )?${slow}`) })
    .last()
    .waitFor();
  await page.getByRole('link', { name: stock.address, exact: true }).click();
  await page.getByRole('button', { name: 'About “Write”' }).click();
  await page
    .getByRole('tooltip')
    .getByText(/^The console’s write probe at/)
    .waitFor();
  await page.keyboard.press('Escape');
  await page.getByText('Since start, avg / max').waitFor();
  expect(await axeFaults(page)).toEqual([]);
  await tile
    .locator('p')
    .getByText(new RegExp(`${slow}$`))
    .waitFor();
  await tile.getByRole('link', { name: 'Write latency' }).click();
  await page.getByRole('heading', { name: 'Latency', exact: true }).first().waitFor();
  expect(new URL(page.url()).pathname).toBe('/c/stock/metrics');
  expect(faults).toEqual([]);
  await close();
});

test('the Overview and Members count the clients, and show the console’s connections separately', async () => {
  const { page, faults, close } = await openPage(browser);
  await page.goto(console.url + pagePaths.overview('full'));
  const tile = tileOf(page, 'Connections');
  await tile.locator('p').getByText('1', { exact: true }).waitFor();
  await expect.poll(() => hintOf(tile)).toMatch(/Not included: [\d.]+ from the console/);
  await page.getByRole('link', { name: 'Members', exact: true }).click();
  await page.getByTitle(/^1 from clients, and \d more from the console$/).waitFor();
  expect((await post('clusters/full/sessions', {})).status).toBe(200);
  const { reading } = (await (await post('clusters/full/ensemble', {})).json()) as { reading: MembersView };
  expect(reading.balance).toMatchObject({ total: 1, hosts: { rows: [{ connections: 1 }] } });
  expect(faults).toEqual([]);
  await close();
});
