import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ManagedClustersResponse } from '@/lib/api/managed-clusters';
import { permissions } from '@/lib/protocol/data';
import { pagePaths } from '@/lib/queries/paths';
import { startApacheEnsemble, type Ensemble } from '../support/ensemble';
import { connectTo } from '../support/connect';
import { ConsoleApi } from '../support/console-api';
import { freePort } from '../support/ports';
import { axeFaults, axeFaultsLightAndDark } from './axe';
import { replaceValue } from './pages';
import { setStage, type Stage } from './scene';

// A console with an empty data folder and no configuration, and a tutorial's three Apache members, with a znode that needs credentials.
const password = 'digest-password';
const patience = { timeout: 60_000 };
let ensemble: Ensemble;
let stage: Stage;
let owner: ReturnType<typeof connectTo>;
beforeAll(async () => {
  [ensemble, stage] = await Promise.all([
    startApacheEnsemble(3, { hasAdjacentPorts: true, isStock: true }),
    setStage([], {}),
  ]);
  const credentials = [{ scheme: 'digest', auth: Buffer.from(`ann:${password}`) }];
  owner = connectTo(ensemble.members[0]!.port, { credentials });
  await owner.create(
    '/config',
    Buffer.from('old'),
    [{ perms: permissions.ALL, scheme: 'auth', id: '' }],
    'persistent',
  );
  // A new JVM is slow to serve its first session, and the connection test waits only a few seconds.
  for (const { port } of ensemble.members) {
    const client = connectTo(port, { credentials });
    await client.getACL('/').finally(() => client.close());
  }
});
afterAll(async () => {
  owner?.close();
  await Promise.all([stage?.stop(), ensemble?.stop()]);
});

test('a newcomer adds three Apache members with digest credentials, first with a typo, and edits a znode', async () => {
  const { page, faults, close } = await stage.open();
  await page.goto(`${stage.console.url}${pagePaths.addCluster()}`);
  const connect = page.getByRole('textbox', { name: 'Connection string' });
  const [first, second] = ensemble.members.map(({ address }) => address);
  const typo = `127.0.0.1:${await freePort()}`;
  await connect.fill(`${first},${typo}`);
  await page.getByRole('button', { name: 'Password, SSH, TLS and more' }).click();
  await page.getByRole('textbox', { name: 'Name', exact: true }).fill('Orders');
  await page.getByLabel('User name').fill('ann');
  await page.keyboard.press('Enter');
  await page.getByText('This field is required.').waitFor();
  await page.keyboard.type(password);
  await page.keyboard.press('Enter');
  await page.getByText('Connected to 1 of 2 members').waitFor();
  expect(await page.getByRole('main').innerText()).not.toContain('4lw');
  await page.getByRole('button', { name: 'Show details' }).click();
  const row = page.getByRole('row').filter({ hasText: typo });
  expect((await row.getByRole('cell').allTextContents())[2]).toContain('Failed');
  expect(await axeFaultsLightAndDark(page)).toEqual([]);
  await page.getByRole('button', { name: 'Add anyway' }).click();
  await page.getByRole('button', { name: 'Only these 2' }).waitFor();

  await connect.fill(`${first},${first!.replace('127.0.0.1', 'localhost')}`);
  await connect.press('Enter');
  await page.getByText('Connected, but check the connection string').waitFor();
  await page.getByText(/report the same id/).waitFor();

  await connect.fill(`dubbo.registry.address=zookeeper://${second}`);
  await connect.press('Enter');
  await page.getByRole('button', { name: 'Add all 3' }).and(page.locator(':focus')).waitFor();
  expect(await axeFaultsLightAndDark(page)).toEqual([]);
  await page.keyboard.press('Enter');
  await page.waitForURL(`**${pagePaths.tree('orders')}`);
  const listed = await fetch(`${stage.console.url}/api/settings/clusters`);
  const { clusters } = (await listed.json()) as ManagedClustersResponse;
  const stored = clusters.find(({ id }) => id === 'orders')!.connect;
  expect(stored.split(',').sort()).toEqual(ensemble.address.split(',').sort());
  await page.getByRole('button', { name: 'Cluster: Orders. Switch cluster' }).waitFor();

  await page.goto(`${stage.console.url}${pagePaths.tree('orders', '/config')}`);
  await replaceValue(page, '/config', 'new');
  await page.getByRole('button', { name: 'Review and save' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Save', exact: true }).click();
  await expect
    .poll(async () => (await owner.getData('/config')).value.data?.toString(), patience)
    .toBe('new');
  expect(faults).toEqual([]);
  await close();
});

test('a new address in the full form stops once, to offer the other members', async () => {
  const { page, faults, close } = await stage.open();
  const [first, second] = ensemble.members.map(({ address }) => address);
  const api = new ConsoleApi(stage.console.url);
  await api.send('POST', '/settings/clusters', { id: 'moved', connect: first });
  await page.goto(`${stage.console.url}${pagePaths.editCluster('moved')}`);
  const connect = page.getByRole('textbox', { name: 'Connection string' });
  await connect.fill(second!);
  await connect.press('Enter');
  await page.getByRole('button', { name: 'Use selected members' }).click();
  await page.getByText('Connected to all 3 members').waitFor();
  expect((await connect.inputValue()).split(',').sort()).toEqual(ensemble.address.split(',').sort());
  await connect.press('Enter');
  await page.waitForURL(`**${pagePaths.clusterSettings()}`);
  expect(faults).toEqual([]);
  await close();
  await api.send('DELETE', '/settings/clusters/moved');
});

test('the cluster is edited without entering its password again, copied as YAML and removed', async () => {
  const { page, faults, close } = await stage.open({ viewport: { width: 390, height: 844 } });
  await page.goto(`${stage.console.url}${pagePaths.clusterSettings()}`);
  await page.getByRole('link', { name: 'Edit Orders' }).click();
  await page.getByRole('button', { name: 'Add label' }).click();
  await page.getByRole('textbox', { name: 'Key of label 1' }).fill('env');
  await page.getByRole('textbox', { name: 'Value of label 1' }).fill('test');
  expect(await axeFaults(page)).toEqual([]);
  await page.getByRole('button', { name: 'Save cluster' }).click();
  const rows = page.getByRole('region', { name: 'Clusters' }).getByRole('row');
  await rows.filter({ hasText: 'env=test' }).waitFor();
  expect((await fetch(`${stage.console.url}/api/clusters/orders/node?path=/config`)).status).toBe(200);
  expect(await rows.filter({ hasText: 'Bundled server' }).getByRole('button').count()).toBe(0);
  expect(await page.getByRole('main').evaluate((main) => main.scrollWidth - main.clientWidth)).toBe(0);

  await page.getByRole('button', { name: 'Copy Orders as YAML' }).click();
  const yaml = await page.getByRole('dialog', { name: 'Copy Orders as YAML' }).locator('pre').innerText();
  expect(yaml).toContain('id: orders');
  expect(yaml).not.toContain(password);
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Remove Orders' }).click();
  await page.getByRole('button', { name: 'Remove cluster' }).click();
  await expect
    .poll(() => page.getByRole('row').filter({ hasText: 'Bundled server' }).count(), patience)
    .toBe(1);
  await expect.poll(() => rows.filter({ hasText: 'env=test' }).count(), patience).toBe(0);
  expect(faults).toEqual([]);
  await close();
});
