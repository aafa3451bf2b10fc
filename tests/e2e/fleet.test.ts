import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { pagePaths } from '@/lib/queries/paths';
import { startMember, type Member } from '../support/member';
import { freePorts } from '../support/ports';
import { axeFaultsLightAndDark } from './axe';
import { fleetRow } from './pages';
import { setStage, type Stage } from './scene';

let stage: Stage;
let member: Member;
let unused: number;
const patience = { timeout: 60_000 };
const longName = `payments-${'x'.repeat(45)}`;

function config(firstEntries = [`{ id: first, label: ${longName}, connect: '${member.address}' }`]): string {
  const healthy = Array.from(
    { length: 20 },
    (_, n) => `{ id: c${n}, connect: '${member.address}', labels: { env: ${n % 2 ? 'dev' : 'prod'} } }`,
  );
  const down = `{ id: down, label: Orders, connect: '127.0.0.1:${unused}', labels: { env: dev } }`;
  return `clusters: [${[...firstEntries, ...healthy, down].join(', ')}]\n`;
}

beforeAll(async () => {
  member = await startMember('zoodeck');
  [unused] = (await freePorts(1)) as [number];
  stage = await setStage([member], { config: config(), env: { ZOODECK_SAMPLE_SECONDS: '2' } });
});
afterAll(() => stage?.stop());

test('the fleet page lists the worst cluster first, keeps its filters in the URL, and fits a phone', async () => {
  const { page, faults, close } = await stage.open();
  await page.goto(stage.console.url);
  const names = () => page.locator('tbody tr td:first-child').getByRole('link').allInnerTexts();
  await fleetRow(page, 'Orders')
    .getByText(/^for \d/)
    .first()
    .waitFor();
  await expect.poll(async () => (await names())[0], patience).toBe('Orders');
  await fleetRow(page, 'c3').getByText(member.address).waitFor();
  await page.getByRole('combobox', { name: 'Filter by label' }).click();
  await page.getByRole('option', { name: 'env=prod' }).click();
  await page.getByRole('searchbox', { name: 'Filter clusters' }).fill('c18');
  const params = () => Object.fromEntries(new URL(page.url()).searchParams);
  await expect.poll(params, patience).toEqual({ label: 'env=prod', q: 'c18' });
  await page.reload();
  await expect.poll(names, patience).toEqual(['c18']);
  await page.getByRole('button', { name: 'With problems' }).click();
  await page.getByRole('searchbox', { name: 'Filter clusters' }).fill('no such name');
  await page.getByRole('button', { name: 'Clear filters' }).click();
  await expect.poll(async () => (await names()).length, patience).toBe(22);
  expect(await axeFaultsLightAndDark(page)).toEqual([]);
  await page.setViewportSize({ width: 390, height: 844 });
  const overflow = () =>
    page.evaluate(() =>
      [document.documentElement, document.querySelector('[role=region]')!].map(
        (box) => box.scrollWidth - box.clientWidth,
      ),
    );
  await expect.poll(overflow, patience).toEqual([0, 0]);
  await fleetRow(page, 'c3').getByText('env=dev').waitFor();
  expect(faults).toEqual([]);
  await close();
});

test('the list of many clusters arrives compressed', async () => {
  const response = await fetch(`${stage.console.url}/api/clusters`, {
    headers: { 'accept-encoding': 'gzip' },
  });
  expect(response.headers.get('content-encoding')).toBe('gzip');
  expect(((await response.json()) as { clusters: unknown[] }).clusters).toHaveLength(22);
});

test('a tab polls only its own cluster, and the switcher shows health, filters and keeps the page', async () => {
  const { page, faults, close } = await stage.open();
  const lists = new Set<string>();
  page.on('request', (request) => {
    const { pathname, search } = new URL(request.url());
    if (pathname === '/api/clusters') lists.add(search);
  });
  await page.goto(`${stage.console.url}${pagePaths.tree('c19', '/zookeeper')}`);
  await page.getByRole('treeitem', { selected: true }).waitFor();
  const switcher = page.getByRole('button', { name: /Switch cluster/ });
  await switcher.waitFor();
  expect([...lists]).toEqual(['?id=c19']);
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog').getByRole('combobox').fill('orders');
  await page.getByRole('option', { name: /^Orders/ }).waitFor();
  await page.keyboard.press('Escape');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  expect(lists).not.toContain('');
  await switcher.click();
  await page.getByRole('option', { name: 'Orders Unhealthy' }).waitFor();
  const scrolled = () => page.getByRole('listbox', { name: 'Clusters' }).evaluate((list) => list.scrollTop);
  await expect.poll(scrolled, patience).toBeGreaterThan(0);
  await page.getByRole('combobox', { name: 'Filter clusters' }).fill('payments');
  await page.keyboard.press('Enter');
  await page.waitForURL(
    (url) => url.pathname === '/c/first/tree' && url.searchParams.get('path') === '/zookeeper',
  );
  await page.getByRole('button', { name: `Cluster: ${longName}. Switch cluster` }).click();
  await page.getByRole('link', { name: 'All clusters' }).click();
  await page.getByRole('heading', { name: 'All clusters', exact: true }).waitFor();
  expect(faults).toEqual([]);
  await close();
});

test('an open tab follows its cluster when a reload removes it and adds it under another name', async () => {
  const { page, close } = await stage.open({}, [/404/]);
  await page.clock.install();
  const reload = async (text: string) => {
    writeFileSync(path.join(stage.console.dataDir, '..', 'zoodeck.yaml'), text);
    expect((await fetch(`${stage.console.url}/api/settings/reload`, { method: 'POST' })).status).toBe(200);
    // Skip the wait for the tab's next poll.
    await page.clock.fastForward(5_000);
  };
  await page.goto(`${stage.console.url}${pagePaths.tree('first', '/zookeeper')}`);
  await page.getByRole('treeitem', { selected: true }).waitFor();
  await reload('clusters: [');
  const fleet = await stage.open();
  await fleet.page.goto(`${stage.console.url}${pagePaths.fleet()}`);
  await fleet.page.getByText(/^The configuration file is invalid/).waitFor();
  await fleet.close();
  await reload(config([]));
  await page.getByRole('heading', { name: 'No cluster called “first” is configured' }).waitFor();
  await reload(config([`{ id: first, label: Billing, connect: '${member.address}' }`]));
  await page.getByRole('button', { name: 'Cluster: Billing. Switch cluster' }).waitFor();
  await page.getByRole('treeitem', { selected: true }).waitFor();
  await close();
});
