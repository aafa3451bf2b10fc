import { afterAll, beforeAll, expect, test } from 'vitest';
import { iconUrl, logoUrl } from '@/components/ui/logo';
import { pagePaths } from '@/lib/queries/paths';
import { startMember } from '../support/member';
import { freePorts } from '../support/ports';
import { axeFaults } from './axe';
import { setStage, type Stage } from './scene';

// The frame around all pages: the navigation, and the status in the browser's tab.
let stage: Stage;
beforeAll(async () => {
  const member = await startMember('zoodeck');
  const [unused] = await freePorts(1);
  const clusters = `[{ id: up, connect: '${member.address}' }, { id: down, label: Orders, connect: '127.0.0.1:${unused}' }]`;
  stage = await setStage([member], { config: `clusters: ${clusters}\n` });
});
afterAll(() => stage?.stop());

const patience = { timeout: 60_000 };

test('the title and the favicon show an unhealthy cluster on every page, and only that cluster', async () => {
  const { page, close } = await stage.open();
  const icon = () => page.locator('link[rel=icon]').first().getAttribute('href');
  await page.goto(`${stage.console.url}${pagePaths.overview('down')}`);
  await expect.poll(() => page.title(), patience).toBe('⚠ Orders is unhealthy · Overview · Zoodeck');
  await expect.poll(icon, patience).toBe(logoUrl('#c3262c'));
  await page.getByRole('navigation', { name: 'Pages' }).getByRole('link', { name: 'Metrics' }).click();
  await expect.poll(() => page.title(), patience).toBe('⚠ Orders is unhealthy · Metrics · Zoodeck');
  await page.getByRole('button', { name: /Switch cluster/ }).click();
  await page.getByRole('option', { name: /^up/ }).click();
  await expect.poll(() => page.title(), patience).toBe('Metrics · Zoodeck');
  await expect.poll(icon, patience).toBe(iconUrl);
  await close();
});

test('the Settings pages keep the navigation of the cluster that was open', async () => {
  const { page, close } = await stage.open();
  await page.goto(`${stage.console.url}${pagePaths.console('down')}`);
  await page.getByRole('button', { name: 'Cluster: Orders. Switch cluster' }).waitFor();
  const tabs = page.getByRole('navigation', { name: 'Settings' });
  await tabs.getByRole('link', { name: 'API' }).click();
  await page.getByRole('heading', { name: 'Znodes' }).waitFor();
  await tabs.getByRole('link', { name: 'Access' }).click();
  await page.getByText('This console has no login').waitFor();
  expect(await axeFaults(page)).toEqual([]);
  const tree = page.getByRole('navigation', { name: 'Pages' }).getByRole('link', { name: 'Tree' });
  expect(await tree.getAttribute('href')).toBe(pagePaths.tree('down'));
  await close();
});
