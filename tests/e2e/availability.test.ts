import { afterAll, beforeAll, expect, test } from 'vitest';
import type { OverviewResponse } from '@/lib/api/overview';
import { closePages, openPage, sharedBrowser } from '../support/browser';
import { startConsole, type RunningConsole } from '../support/console';
import { startMember, type Member } from '../support/member';
import { until } from '../support/wait';
import { axeFaultsLightAndDark } from './axe';
import { fleetRow, overflowOf, pageUrl, screens } from './pages';

/** A server stops for some seconds. The Overview's strip, the list of clusters and the metrics show that. */

let member: Member;
let console: RunningConsole;

async function availability() {
  const response = await fetch(`${console.url}/api/clusters/shop/overview`);
  return ((await response.json()) as OverviewResponse).availability!;
}

beforeAll(async () => {
  member = await startMember('zoodeck');
  const config = `clusters:\n  - { id: shop, connect: "${member.address}", adminServer: false, metricsProvider: false }\n`;
  console = await startConsole({ config, env: { ZOODECK_SAMPLE_SECONDS: '2' } });
  await until('the server is observed', async () => (await availability()).observedMs > 0 || undefined);
  await member.kill();
  await until('the silence is recorded', async () => {
    const { episodes } = (await availability()).lastHour;
    return episodes.some(({ member: name, from, to }) => name === null && to - from > 10_000) || undefined;
  });
  expect((await availability()).downMs).toBe(0);
  await member.restart();
  await until('the restart shows an outage', async () => (await availability()).downMs > 10_000 || undefined);
  await until('the outage has ended', async () => {
    const { observed, episodes } = (await availability()).lastHour;
    return episodes.every(({ to }) => to < observed.at(-1)!.to) || undefined;
  });
});

afterAll(async () => {
  await closePages();
  await console?.stop();
  await member?.stop();
});

test('an outage in the strip opens Metrics at its time, with the keyboard', async () => {
  const { page, faults } = await openPage(await sharedBrowser());
  await page.goto(pageUrl(console.url, 'shop', 'overview'));
  const strip = page.getByRole('region', { name: 'Availability' });
  await strip.getByText(/^Available \d+(\.\d+)?% of the .* observed$/).waitFor();
  expect(await strip.locator('[data-minute]').count()).toBe(60);
  expect(await strip.locator('[data-minute=unknown]').count()).toBeGreaterThan(55);
  await strip.getByRole('link', { name: /No member served for \d+ s/ }).focus();
  await page.keyboard.press('Enter');
  await page.waitForURL(/\/metrics\?zoom=/);
  const [from, to] = new URL(page.url()).searchParams.get('zoom')!.split('-').map(Number);
  const outage = (await availability()).lastHour.episodes.find(({ kind }) => kind === 'noAnswer')!;
  expect([from! < outage.from, to! >= outage.to]).toEqual([true, true]);
  expect(faults).toEqual([]);
});

test.each(screens)('the strip is accessible, and fits in $locale', async (screen) => {
  const { page } = await openPage(await sharedBrowser(), screen);
  await page.goto(pageUrl(console.url, 'shop', 'overview'));
  await page.locator('[data-minute=danger]').first().waitFor();
  expect(await axeFaultsLightAndDark(page)).toEqual([]);
  expect(await overflowOf(page)).toBe(0);
});

test('the list of clusters and the metrics have the same downtime', async () => {
  const { downMs } = await availability();
  const metrics = await (await fetch(`${console.url}/api/metrics`)).text();
  expect(metrics).toContain(`zoodeck_cluster_downtime_seconds{cluster="shop"} ${downMs / 1_000}\n`);
  const { page } = await openPage(await sharedBrowser());
  await page.goto(`${console.url}/clusters`);
  await fleetRow(page, 'shop')
    .getByTitle(`Downtime: ${Math.floor(downMs / 1_000)} s in`)
    .waitFor();
});
