import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { parentPath } from '@/lib/protocol/path';
import { startMember } from '../support/member';
import { otherClient } from '../support/other-client';
import { providerPath, springInstance } from '../support/recorded-instances';
import { axeFaults } from './axe';
import { pageUrl } from './pages';
import { setStage, type Stage } from './scene';

// The search and the rows of instances on Changes. The server is standalone, so the recorder works by watches.

let stage: Stage;
let client: ZooKeeperClient;

beforeAll(async () => {
  const member = await startMember('zoodeck');
  stage = await setStage([member], { config: `clusters:\n  - { id: prod, connect: "${member.address}" }\n` });
  client = otherClient(member.port);
});
afterAll(async () => {
  client?.close();
  await stage?.stop();
});

async function create(
  path: string,
  value = '',
  mode: 'persistent' | 'ephemeral' = 'persistent',
): Promise<void> {
  if ((await client.exists(parentPath(path))).value === null) await create(parentPath(path));
  await client.create(path, Buffer.from(value), openAcl, mode);
}

test('a search finds instances that join and leave while it is open, as one row each', async () => {
  const { page, faults, close } = await stage.open();
  await page.goto(pageUrl(stage.console.url, 'prod', 'changes'));
  const offer = page.getByRole('region', { name: /^Changes by other clients/ });
  expect(await offer.innerText()).not.toContain('who made');
  await offer.getByRole('button', { name: 'Start recording' }).click();
  await page.getByRole('button', { name: 'Recording', exact: true }).waitFor();
  await page.getByRole('searchbox').fill('10.30.2.23');
  await page.keyboard.press('Enter');
  await page.getByText('No changes match the filters').waitFor();

  const providers = Array.from({ length: 8 }, (_, at) =>
    providerPath(`Service${at}`, '10.30.2.23:20880', 'members'),
  );
  const cart = springInstance('cart', '3f2b8c1e-0a4d-4c6b-9e7f-1a2b3c4d5e6f', '10.30.2.23:8080');
  for (const path of [providerPath('Service0', '10.30.2.24:20880', 'members'), ...providers])
    await create(path, '', 'ephemeral');
  await create(cart.path, cart.value, 'ephemeral');
  await page.getByText('9 changes', { exact: true }).waitFor();
  for (const path of [cart.path, ...providers]) await client.delete(path, -1);
  await page.getByText('18 changes', { exact: true }).waitFor();
  const rows = page.getByRole('row');
  expect(await rows.count()).toBe(4);
  for (const verb of ['left', 'joined']) {
    await rows.filter({ hasText: new RegExp(`members.*10.30.2.23:20880 ${verb}8 znodes`) }).waitFor();
    await rows.filter({ hasText: new RegExp(`cart.*10.30.2.23:8080 ${verb}`) }).waitFor();
  }
  expect(await axeFaults(page)).toEqual([]);

  const grid = page.getByRole('grid', { name: 'Changes' });
  for (const key of ['Home', 'ArrowRight', 'ArrowDown']) await grid.press(key);
  await page.locator('[aria-rowcount="12"]').waitFor();
  await grid.press('Enter');
  await page
    .getByRole('dialog')
    .getByText(/Service\d/)
    .first()
    .waitFor();
  await page.getByRole('button', { name: 'Close', exact: true }).last().click();

  await page.getByRole('searchbox').fill('/services');
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: 'Filter by this path' }).click();
  await page.waitForURL(
    ({ searchParams }) => searchParams.get('path') === '/services' && !searchParams.has('q'),
  );
  expect(faults).toEqual([]);
  await close();
});
