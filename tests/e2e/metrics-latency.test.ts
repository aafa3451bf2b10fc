import type { BrowserContextOptions, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { MetricsResponse } from '@/lib/api/metrics';
import { pagePaths } from '@/lib/queries/paths';
import { closePages, openPage, sharedBrowser } from '../support/browser';
import { startConsole, type RunningConsole } from '../support/console';
import { startMember, type Member } from '../support/member';
import { until } from '../support/wait';
import { axeFaultsLightAndDark } from './axe';

// The Metrics page with an Apache member that allows only srvr, alone and beside a member that reports its sums.
const patient = { timeout: 60_000 };
let stock: Member;
let counting: Member;
let running: RunningConsole;

async function ask(cluster: string, series: string): Promise<MetricsResponse> {
  const response = await fetch(`${running.url}/api/clusters/${cluster}/metrics?series=${series}`);
  return (await response.json()) as MetricsResponse;
}

beforeAll(async () => {
  [stock, counting] = await Promise.all([startMember('apache', { isStock: true }), startMember('zoodeck')]);
  const rest = 'adminServer: false, metricsProvider: false';
  running = await startConsole({
    config: `clusters:
  - { id: stock, connect: "${stock.address}", ${rest} }
  - { id: mixed, connect: "localhost:${stock.port},${counting.address}", writeProbe: true, ${rest} }
`,
    env: { ZOODECK_SAMPLE_SECONDS: '2' },
  });
  await until('each member has been probed a few times', async () => {
    const replies = await Promise.all([ask('stock', 'syncProbeMs'), ask('mixed', 'writeProbeMs')]);
    const series = replies.flatMap(({ members }) =>
      members.map((member) => Object.values(member.series).flat()),
    );
    return series.every((values) => values.filter((value) => value !== null).length >= 3) || undefined;
  });
});
afterAll(async () => {
  await closePages();
  await running?.stop();
  await Promise.all([stock?.stop(), counting?.stop()]);
});

async function open(address: string, options: BrowserContextOptions = {}) {
  const opened = await openPage(await sharedBrowser(), {
    viewport: { width: 1280, height: 720 },
    ...options,
  });
  await opened.page.goto(`${running.url}${address}`);
  return opened;
}

const panelOf = (page: Page, name: string) =>
  page.locator('section').filter({ has: page.getByRole('heading', { level: 3, name, exact: true }) });
const firstRow = async (page: Page) =>
  (await page.getByRole('heading', { level: 3 }).allInnerTexts()).slice(0, 3);
const zoomOf = (page: Page) => new URL(page.url()).searchParams.get('zoom');

test('a member that allows only srvr has its sync first, and the page says how to measure writes', async () => {
  const { page, faults, close } = await open(pagePaths.metrics('stock'));
  await page.getByText(/These members do not report write latency\. .*writeProbe/).waitFor();
  expect(await firstRow(page)).toEqual(['Sync latency', 'Read latency', 'Round trip from the console']);
  await panelOf(page, 'Read latency')
    .getByText(/^Console’s probe · slowest per 2/)
    .waitFor();
  await panelOf(page, 'Requests')
    .getByText(/^Console: /)
    .waitFor();
  expect(faults).toEqual([]);
  await close();
});

test('a mixed cluster has write latency of both sources above the fold, with units', async () => {
  const { page, faults, close } = await open(pagePaths.metrics('mixed'));
  const panel = panelOf(page, 'Write latency');
  await panel.getByText(/^Members’ counters .* the console’s slowest probe$/).waitFor();
  await expect.poll(() => panel.locator('path.recharts-line-curve').count(), patient).toBe(2);
  expect(await firstRow(page)).toEqual(['Write latency', 'Read latency', 'Sync latency']);
  const { y, height } = (await panel.boundingBox())!;
  expect(y + height).toBeLessThan(720);
  await panel
    .locator('svg text')
    .filter({ hasText: /\d m?s$/ })
    .first()
    .waitFor();
  expect(await page.getByText('since reset').count()).toBe(0);
  expect(faults).toEqual([]);
  await close();
});

test('a typed range is in the chosen time zone, is checked, stays in view and is kept', async () => {
  const { page, faults, close } = await open(pagePaths.metrics('mixed'), { timezoneId: 'Asia/Kolkata' });
  await page.getByRole('region', { name: 'Values' }).scrollIntoViewIfNeeded();
  const [from, to] = [page.getByLabel('From', { exact: true }), page.getByLabel('To', { exact: true })];
  expect((await from.boundingBox())!.y).toBeGreaterThan(0);
  await from.fill('2026-01-02T10:30');
  await to.fill('2026-01-02T09:00');
  await to.press('Enter');
  await page.getByRole('alert').getByText('The end must be after the start.').waitFor();
  expect(await axeFaultsLightAndDark(page)).toEqual([]);
  await to.fill('2026-01-02T11:30:15');
  await to.press('Enter');
  const zoom = `${Date.UTC(2026, 0, 2, 5)}-${Date.UTC(2026, 0, 2, 6, 0, 15)}`;
  await expect.poll(() => zoomOf(page), patient).toBe(zoom);
  await from.fill('2025-05-05T05:05');
  await from.press('Escape');
  expect(await from.inputValue()).toMatch(/^2026-01-02T10:30/);

  const entry = (one: Page, name: string) =>
    one.getByRole('navigation').getByRole('link', { name, exact: true });
  await entry(page, 'Members').click();
  await page.waitForURL(/members/);
  const tab = await page.context().newPage();
  await tab.goto(page.url());
  for (const one of [tab, page]) {
    await entry(one, 'Metrics').and(one.locator('[href*=zoom]')).click();
    await expect.poll(() => zoomOf(one), patient).toBe(zoom);
  }
  await page.setViewportSize({ width: 390, height: 720 });
  await page.reload();
  await page.getByRole('button', { name: 'Absolute range' }).click();
  expect(await to.inputValue()).toBe('2026-01-02T11:30:15');
  const { x, width } = (await to.boundingBox())!;
  expect(x + width).toBeLessThanOrEqual(390);
  await page.getByRole('button', { name: 'Back to now' }).click();
  await expect.poll(() => zoomOf(page), patient).toBeNull();
  expect(faults).toEqual([]);
  await close();
});

test('figures since the start are on the member’s page, and an old address still enlarges one', async () => {
  const { page, faults, close } = await open(pagePaths.member('stock', stock.address));
  await page.getByRole('button', { name: 'Latency since start or reset' }).click();
  await panelOf(page, 'Average latency').getByRole('application').waitFor();
  expect(await axeFaultsLightAndDark(page)).toEqual([]);
  await page.goto(`${running.url}${pagePaths.metrics('stock')}?chart=latencyAll`);
  await page.getByRole('dialog', { name: 'Average latency' }).getByRole('application').waitFor();
  expect(faults).toEqual([]);
  await close();
});
