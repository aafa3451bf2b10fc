import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { MetricsResponse } from '@/lib/api/metrics';
import { pagePaths } from '@/lib/queries/paths';
import { closePages, sharedBrowser } from '../support/browser';
import type { RunningConsole } from '../support/console';
import { startMember, type Member } from '../support/member';
import { until } from '../support/wait';
import { Writer } from '../support/writer';
import { axeFaultsLightAndDark } from './axe';
import { openPageAs, startWithLogin } from './people';

// Charts of two members, Apache's and ours, which the console treats as one cluster.
const patient = { timeout: 60_000 };
const namedKey = 'zk_sum_payroll_write_per_namespace';
let members: Member[];
let running: RunningConsole;
beforeAll(async () => {
  members = await Promise.all([startMember('apache'), startMember('zoodeck')]);
  await new Writer(members[0]!.port).create('/payroll', 'salaries');
  running = await startWithLogin({
    config: `clusters:\n  - { id: main, connect: "${members.map(({ address }) => address).join(',')}" }\n`,
    roles: [
      "{ name: all, who: ['user:sam'], can: [all] }",
      "{ name: orders, who: ['user:ann'], on: { paths: ['/orders/**'] }, can: [read] }",
    ],
    users: { sam: [], ann: [] },
    env: { ZOODECK_SAMPLE_SECONDS: '2' },
  });
});
afterAll(async () => {
  await closePages();
  await running?.stop();
  await Promise.all((members ?? []).map((member) => member.stop()));
});

const open = async (name: string) => openPageAs(await sharedBrowser(), running, name);
const panelOf = (page: Page, name: string) =>
  page.locator('section').filter({ has: page.getByRole('heading', { level: 3, name, exact: true }) });
const linesOf = (panel: Locator) => panel.locator('path.recharts-line-curve');
const hintOf = (panel: Locator) =>
  panel.getByRole('button', { name: /^About/ }).getAttribute('aria-description');
const parameter = (page: Page, name: string) => new URL(page.url()).searchParams.get(name);

async function ask(page: Page, query: string): Promise<MetricsResponse> {
  const response = await page.request.get(`${running.url}/api/clusters/main/metrics?${query}`);
  return (await response.json()) as MetricsResponse;
}

test('a legend hides a member, and a chart is zoomed by dragging and by keyboard, and enlarged', async () => {
  const { page, faults, close } = await open('sam');
  // The range is pinned once it has enough samples, so that no chart appears or moves under the pointer.
  const { to } = await until('both members have samples', async () => {
    const reply = await ask(page, 'range=5m&series=znodes');
    const counts = reply.members.map(
      ({ series }) => series.znodes?.filter((value) => value !== null).length ?? 0,
    );
    return Math.min(...counts) >= 4 ? reply : undefined;
  });
  await page.goto(`${running.url}${pagePaths.metrics('main', { range: '24h', at: to })}`);
  const panel = panelOf(page, 'Connections');
  const chart = panel.getByRole('application');
  await expect.poll(() => linesOf(panel).count(), patient).toBe(2);
  await page.getByRole('group', { name: 'Members' }).getByTitle(members[0]!.address).click();
  await expect.poll(() => linesOf(panel).count(), patient).toBe(1);
  await expect.poll(() => parameter(page, 'members'), patient).toBe(members[1]!.address);

  await chart.hover();
  const { x, y, width, height } = (await chart.boundingBox())!;
  await page.mouse.move(x + width * 0.3, y + height / 2);
  await page.mouse.down();
  await page.mouse.move(x + width * 0.9, y + height / 2);
  await page.mouse.up();
  await page.getByRole('button', { name: 'Zoom in' }).click();
  await expect.poll(() => parameter(page, 'zoom'), patient).toMatch(/^\d+-\d+$/);
  // The chart began at the first sample, not a day ago.
  const { oldest } = await ask(page, 'series=');
  expect(Number(parameter(page, 'zoom')!.split('-')[0])).toBeGreaterThan(oldest! - 60_000);
  await page.goBack();
  await page.getByRole('button', { name: 'Zoom in' }).waitFor();
  expect(parameter(page, 'zoom')).toBeNull();

  await page.reload();
  await panel.getByRole('button', { name: 'Enlarge chart' }).click();
  const dialog = page.getByRole('dialog', { name: 'Connections' });
  await linesOf(dialog).waitFor({ state: 'attached' });
  expect(await axeFaultsLightAndDark(page)).toEqual([]);
  await dialog.getByRole('application').focus();
  for (const key of ['Home', 'Shift+End', 'Enter']) await page.keyboard.press(key);
  await expect.poll(() => parameter(page, 'zoom'), patient).not.toBeNull();
  await dialog.getByRole('button', { name: 'Reset zoom' }).click();
  await expect.poll(() => parameter(page, 'zoom'), patient).toBeNull();
  expect(parameter(page, 'to')).toBe(String(to));
  expect(faults).toEqual([]);
  await close();
});

test('any mntr key is charted, a counter as a rate or as its value, and survives a restart of the console', async () => {
  const { page, faults, close } = await open('sam');
  await page.goto(`${running.url}${pagePaths.metrics('main')}`);
  await page.getByRole('button', { name: 'Add chart' }).click();
  const dialog = page.getByRole('dialog', { name: 'Add chart' });
  await dialog.getByRole('searchbox').fill('payroll sum write');
  await dialog.getByRole('checkbox', { name: `${namedKey} Counter` }).waitFor();
  await dialog.getByRole('searchbox').press('Enter');
  await dialog.waitFor({ state: 'detached' });
  const panel = panelOf(page, namedKey);
  await expect.poll(() => hintOf(panel), patient).toContain('Counter · increase per second');
  await panel.getByRole('button', { name: 'Value', exact: true }).click();
  await expect.poll(() => parameter(page, 'keys'), patient).toBe(`value:${namedKey}`);
  await page.reload();
  await expect.poll(() => hintOf(panel), patient).toContain('Counter · total since start or reset');
  // The write counts the bytes of its path and its value.
  await panel.locator('header').getByText('16', { exact: true }).waitFor();
  const since = async () => (await ask(page, `series=&key=${namedKey}`)).key!.since;
  const first = await since();
  await page.goto('about:blank');
  await running.killAndRestart();
  expect(await since()).toBe(first);
  await page.goto(`${running.url}${pagePaths.metrics('main')}`);
  await expect.poll(() => hintOf(panel), patient).toContain('stored each minute for 7 days');
  await panel.getByRole('button', { name: 'Remove chart' }).click();
  await expect.poll(() => parameter(page, 'keys'), patient).toBeNull();
  expect(faults).toEqual([]);
  await close();
});

test('a user who may read one subtree sees no key that names a znode', async () => {
  const sam = await open('sam');
  const ann = await open('ann');
  const query = `series=&keys=true&key=${namedKey}`;
  await expect.poll(async () => (await ask(sam.page, query)).key?.since, patient).toBeTypeOf('number');
  const { key, keys } = await ask(ann.page, query);
  expect(key).toMatchObject({ since: null, times: [] });
  expect(keys).toContainEqual({ name: 'zk_znode_count', kind: 'gauge' });
  expect(JSON.stringify(keys)).not.toContain('payroll');
  await Promise.all([sam.close(), ann.close()]);
});
