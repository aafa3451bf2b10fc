import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { LoadResponse } from '@/lib/api/load';
import { pagePaths } from '@/lib/queries/paths';
import { closePages, sharedBrowser } from '../support/browser';
import type { RunningConsole } from '../support/console';
import { HostClient, loop } from '../support/host-client';
import { startMember, type Member } from '../support/member';
import { until } from '../support/wait';
import { Writer } from '../support/writer';
import { axeFaultsLightAndDark } from './axe';
import { openPageAs, startWithLogin } from './people';

// Two members that the console treats as one cluster. The second allows only `srvr`.
const patient = { timeout: 60_000 };
let members: Member[];
let running: RunningConsole;
let loops: ReturnType<typeof loop>[] = [];
beforeAll(async () => {
  members = await Promise.all([startMember('apache'), startMember('apache', { isStock: true })]);
  const { port } = members[0]!;
  for (const path of ['/payroll', '/orders']) await new Writer(port).create(path);
  const from = (address: string) => () => HostClient.open(port, address);
  loops = [
    loop(10, from('127.0.0.61'), (client) => client.read('/payroll')),
    loop(100, from('127.0.0.62'), (client) => client.write('/orders')),
  ];
  running = await startWithLogin({
    config: `clusters:\n  - { id: main, connect: "${members.map(({ address }) => address).join(',')}" }\n`,
    roles: [
      "{ name: all, who: ['user:sam'], can: [all] }",
      "{ name: orders, who: ['user:ann'], on: { paths: ['/orders/**'] }, can: [read] }",
    ],
    users: { sam: [], ann: [] },
    env: { ZOODECK_SAMPLE_SECONDS: '2' },
  });
  const { page, close } = await open('sam');
  await until('eight seconds are summarized', async () => {
    const reply = await page.request.get(`${running.url}/api/clusters/main/load`);
    return ((await reply.json()) as LoadResponse).clients!.period!.knownMs > 8_000 || undefined;
  });
  await close();
});
afterAll(async () => {
  await closePages();
  await Promise.all(loops.map(({ stop }) => stop()));
  await running?.stop();
  await Promise.all((members ?? []).map((member) => member.stop()));
});

const open = async (name: string, options = {}) => openPageAs(await sharedBrowser(), running, name, options);
const causesOf = (page: Page) => page.getByRole('region', { name: 'Who causes the load?' });
const firstOf = (page: Page, list: string) =>
  causesOf(page).getByRole('group', { name: list }).getByRole('listitem').first().getByRole('link').first();

async function expectInView(page: Page): Promise<void> {
  await expect.poll(() => firstOf(page, 'Top clients').textContent(), patient).toBe('127.0.0.61');
  const { y, height } = (await firstOf(page, 'Top clients').boundingBox())!;
  expect(y).toBeGreaterThan(0);
  expect(y + height).toBeLessThan(page.viewportSize()!.height);
}

test('a drag on the Overview opens the busiest client and path, and each links to its page', async () => {
  const { page, faults, close } = await open('sam');
  await page.goto(`${running.url}${pagePaths.overview('main')}`);
  const chart = page.getByRole('application', { name: /Requests/ });
  await chart.hover();
  const { x, y, width, height } = (await chart.boundingBox())!;
  await page.mouse.move(x + width * 0.3, y + height / 2);
  await page.mouse.down();
  await page.mouse.move(x + width * 0.9, y + height / 2);
  await page.mouse.up();
  await expectInView(page);
  expect(await firstOf(page, 'Top paths').textContent()).toContain('/payroll');
  expect(await firstOf(page, 'Top paths').getAttribute('href')).toBe(pagePaths.tree('main', '/payroll'));
  await causesOf(page).getByText(`${members[1]!.address} did not allow cons`).waitFor();
  await causesOf(page).getByRole('button', { name: 'Show more' }).click();
  const text = await causesOf(page).textContent();
  expect(text).toContain('4lw.commands.whitelist=');
  expect(await axeFaultsLightAndDark(page)).toEqual([]);
  await firstOf(page, 'Top clients').click();
  await page.getByRole('heading', { level: 1, name: /127\.0\.0\.61/ }).waitFor();
  expect(faults).toEqual([]);
  await close();
});

test('a key and a tap pin a time in a chart far down the page, and the lists are in view', async () => {
  const { page, faults, close } = await open('sam', {
    viewport: { width: 390, height: 800 },
    hasTouch: true,
  });
  await page.goto(`${running.url}${pagePaths.metrics('main')}`);
  const chart = page.getByRole('application', { name: /Connections/ });
  await chart.focus();
  for (const key of ['End', 'ArrowLeft', 'ArrowLeft', 'Enter']) await page.keyboard.press(key);
  await expectInView(page);
  await page.getByRole('button', { name: 'Close causes' }).tap();
  await firstOf(page, 'Top clients').waitFor({ state: 'detached' });
  await chart.tap();
  await expectInView(page);
  expect(faults).toEqual([]);
  await close();
});

test('a user who may read one subtree opens the causes from the menu, and sees only that', async () => {
  const { page, faults, close } = await open('ann');
  await page.goto(`${running.url}${pagePaths.metrics('main')}`);
  await page.getByRole('application').first().waitFor();
  await page.getByRole('button', { name: 'More actions' }).click();
  await page.getByRole('menuitem', { name: 'Who causes the load?' }).click();
  expect(await firstOf(page, 'Top paths').textContent()).toContain('/orders');
  const text = await causesOf(page).textContent();
  expect(text).toContain('You need the "clients" permission');
  expect(text).not.toMatch(/payroll|127\.0\.0\.6/);
  expect(faults).toEqual([]);
  await close();
});
