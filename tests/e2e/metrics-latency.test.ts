import type { BrowserContextOptions, Locator, Page } from 'playwright-core';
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
const hintOf = (panel: Locator) =>
  panel.getByRole('button', { name: /^About/ }).getAttribute('aria-description');
const tabsOf = (page: Page) => page.getByRole('group', { name: 'Latency' }).getByRole('button');
const tabNames = async (page: Page) => (await tabsOf(page).allInnerTexts()).map((text) => text.split(' ')[0]);
const zoomOf = (page: Page) => new URL(page.url()).searchParams.get('zoom');

test('a member that allows only srvr has reads and syncs, and the page says how to measure writes', async () => {
  const { page, faults, close } = await open(pagePaths.metrics('stock'));
  await page.getByRole('button', { name: 'Write latency unknown' }).click();
  await page.getByText(/These members do not report write latency, .*writeProbe/).waitFor();
  await page.keyboard.press('Escape');
  expect(await tabNames(page)).toEqual(['Read', 'Sync', 'Avg']);
  await tabsOf(page).first().click();
  await expect
    .poll(() => hintOf(panelOf(page, 'Latency')))
    .toMatch(/exists .*\nConsole’s probe · slowest per 2/);
  await expect.poll(() => hintOf(panelOf(page, 'Requests'))).toContain('from the console');
  expect(faults).toEqual([]);
  await close();
});

test('a mixed cluster has write latency of both sources, and the keyboard reads each member’s value', async () => {
  const { page, faults, close } = await open(pagePaths.metrics('mixed'));
  const panel = panelOf(page, 'Latency');
  await expect.poll(() => hintOf(panel), patient).toMatch(/Members’ counters .* the console’s slowest probe/);
  await expect.poll(() => panel.locator('path.recharts-line-curve').count(), patient).toBe(2);
  expect(await tabNames(page)).toEqual(['Write', 'Read', 'Sync', 'Avg']);
  await panel.getByRole('application').press('ArrowLeft');
  expect(await panel.getByRole('status').locator('p:has(svg)').count()).toBe(2);
  expect(await page.getByText('since reset').count()).toBe(0);
  expect(faults).toEqual([]);
  await close();
});

/** The area between the grid lines, without the labels of the axes. */
const plotOf = (page: Page, name: string) =>
  panelOf(page, name)
    .locator('svg.recharts-surface')
    .evaluate((svg) => {
      const lines = [...svg.querySelectorAll('line[shape-rendering]')].map((line) =>
        line.getBoundingClientRect(),
      );
      const { left, right, width, bottom } = lines[0]!;
      const { top } = lines.at(-1)!;
      return { left, right, width, top, bottom, height: bottom - top };
    });

test('the latency plot is large and high on the page, and a selection opens beside it, or below it on a phone', async () => {
  const { page, faults, close } = await open(pagePaths.metrics('mixed'));
  const causes = page.getByRole('region', { name: 'Who causes the load?' });
  const expectLayout = async () => {
    await panelOf(page, 'Outstanding requests')
      .locator('path.recharts-curve')
      .first()
      .waitFor({ state: 'attached' });
    const plot = await plotOf(page, 'Latency');
    expect(plot.top).toBeLessThanOrEqual(200);
    expect(plot.width).toBeGreaterThanOrEqual(640);
    expect(plot.height).toBeGreaterThanOrEqual(260);
    expect((await plotOf(page, 'Outstanding requests')).bottom).toBeLessThan(720);
    return plot;
  };
  const { left, top } = await expectLayout();
  await page.mouse.move(left + 300, top + 100);
  await page.mouse.down();
  await page.mouse.move(left + 600, top + 100);
  await page.mouse.up();
  await causes.getByText(/^Write latency on .* reached .* ms/).waitFor();
  const { x } = (await causes.boundingBox())!;
  await expect.poll(async () => (await plotOf(page, 'Latency')).right).toBeLessThan(x);
  expect((await expectLayout()).top).toBe(top);
  await page.waitForURL(/[?&]to=/);

  await page.setViewportSize({ width: 390, height: 844 });
  await expect
    .poll(async () => (await causes.boundingBox())!.y - (await plotOf(page, 'Latency')).bottom)
    .toBeGreaterThan(0);
  await causes.getByRole('button', { name: 'Close causes' }).click();
  await page.waitForURL(/metrics$/);
  // 200 % zoom.
  await page.setViewportSize({ width: 640, height: 360 });
  await expect.poll(async () => (await plotOf(page, 'Latency')).bottom).toBeLessThan(360);
  expect((await plotOf(page, 'Latency')).height).toBeGreaterThan(100);
  expect(faults).toEqual([]);
  await close();
});

test('a typed range is in the chosen time zone and is checked, and the menu returns to the present', async () => {
  const { page, faults, close } = await open(pagePaths.metrics('mixed'), { timezoneId: 'Asia/Kolkata' });
  await page.getByRole('button', { name: 'All values' }).click();
  await page.getByRole('region', { name: 'Values' }).scrollIntoViewIfNeeded();
  const picker = page.getByRole('button', { name: /^Range/ });
  expect((await picker.boundingBox())!.y).toBeGreaterThan(0);
  await picker.click();
  const from = page.getByLabel('From', { exact: true });
  const to = page.getByLabel('To', { exact: true });
  await from.fill('2026-01-02T10:30');
  await to.fill('2026-01-02T09:00');
  await to.press('Enter');
  await page.getByRole('alert').getByText('The end must be after the start.').waitFor();
  expect(await axeFaultsLightAndDark(page)).toEqual([]);
  await to.fill('2026-01-02T11:30:15');
  await to.press('Enter');
  const zoom = `${Date.UTC(2026, 0, 2, 5)}-${Date.UTC(2026, 0, 2, 6, 0, 15)}`;
  await expect.poll(() => zoomOf(page), patient).toBe(zoom);
  const link = page.url();
  for (const name of ['Members', 'Metrics']) {
    await page.getByRole('navigation').getByRole('link', { name, exact: true }).click();
    await page.waitForURL(new RegExp(`/${name}$`, 'i'));
  }

  await page.setViewportSize({ width: 390, height: 720 });
  await page.goto(link);
  await picker.getByText('11:30:15').click();
  expect(await to.inputValue()).toBe('2026-01-02T11:30:15');
  const { x, width } = (await to.boundingBox())!;
  expect(x + width).toBeLessThanOrEqual(390);
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Back to now' }).click();
  await expect.poll(() => zoomOf(page), patient).toBeNull();
  expect(faults).toEqual([]);
  await close();
});

test('figures since the start are on the member’s page', async () => {
  const { page, faults, close } = await open(pagePaths.member('stock', stock.address));
  await page.getByRole('button', { name: 'Latency since start or reset' }).click();
  await panelOf(page, 'Average latency').getByRole('application').waitFor();
  expect(await axeFaultsLightAndDark(page)).toEqual([]);
  expect(faults).toEqual([]);
  await close();
});
