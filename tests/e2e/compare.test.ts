import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { connectTo } from '../support/connect';
import { startApacheEnsemble, type Ensemble } from '../support/ensemble';
import { config, makeConfig, onPurpose, plant, treeOf } from '../support/planted';
import { axeFaultsLightAndDark } from './axe';
import { setStage, type Stage } from './scene';
import { chooseAction } from './znode-menu';

/**
 * Two Apache ensembles. The second has a copy of the first one's configuration, with 20 seeded differences of every
 * kind. Five of them are intentional.
 */

let ensembles: Ensemble[];
let stage: Stage;
let clients: ZooKeeperClient[];
beforeAll(async () => {
  ensembles = [await startApacheEnsemble(3), await startApacheEnsemble(3)];
  clients = ensembles.map(({ members }) => connectTo(members[0]!.port));
  for (const client of clients) await makeConfig(client);
  await clients[1]!.create('/other', Buffer.from('untouched'), openAcl, 'persistent');
  await plant(clients[1]!);
  const [staging, production] = ensembles.map(({ address }) => address);
  const lines = ['clusters:', '  - id: staging', `    connect: ${staging}`, '  - id: production'];
  stage = await setStage([], { config: [...lines, `    connect: ${production}`, ''].join('\n') });
});
afterAll(async () => {
  for (const client of clients ?? []) client.close();
  await stage?.stop();
  for (const ensemble of ensembles ?? []) await ensemble.stop();
});

test('finds the differences, ignores five of them by rules, and syncs the rest', async () => {
  const before = await treeOf(clients[1]!, '/');
  const { page, faults, close } = await stage.open({}, [/comparisons\/gone/]);
  await page.goto(`${stage.console.url}/c/staging/tree?path=%2Fconfig`);
  await chooseAction(page, 'Tools', 'Compare with…');
  const right = page.getByRole('group', { name: 'Right side' });
  await right.getByText('production').first().waitFor();
  expect(await right.getByLabel('Path').inputValue()).toBe('/config');
  await page.getByRole('button', { name: 'Compare', exact: true }).click();
  await page.getByText('18 znodes differ.').waitFor();
  await page.getByText('2 ACLs differ.').waitFor();
  await page.getByRole('switch', { name: 'Include ACLs' }).click();
  await page.getByText('20 znodes differ.').waitFor();

  // Create ignore rules from the listed differences.
  const open = async (path: string) =>
    page.getByRole('button', { name: new RegExp(`^${path}( |$)`) }).click();
  await page.getByRole('button', { name: /^\/orders\/db .*prod-db.*dev-db/ }).waitFor();
  await right.waitFor({ state: 'detached' });
  await open('/orders/db');
  await page.getByRole('button', { name: 'Treat dev-db as prod-db in all values' }).click();
  await page.getByText('17 znodes differ.').waitFor();
  await open('/orders/limits.properties');
  await page.getByRole('button', { name: 'Ignore this field' }).click();
  await page.getByText('16 znodes differ.').waitFor();
  await page.getByRole('button', { name: 'Ignore rules (1) and substitutions (1)' }).waitFor();
  await page.getByRole('button', { name: /^Only in production/ }).click();
  await open('/common/pager');
  await page.getByRole('button', { name: 'Ignore this path' }).click();
  await page.getByText('15 znodes differ.').waitFor();
  await page.getByRole('button', { name: /^\/common\/pager / }).waitFor({ state: 'detached' });
  expect(await axeFaultsLightAndDark(page)).toEqual([]);
  const shared = page.url();

  await page.getByRole('button', { name: 'Sync all to production /config' }).click();
  const dialog = page.getByRole('dialog');
  await dialog
    .getByText('4 znodes to create · 6 values to set · 2 ACLs to set · 3 znodes to delete')
    .waitFor();
  await dialog.getByRole('button', { name: 'Sync', exact: true }).click();
  await page.getByText('Synced 15 changes').waitFor();
  await page.getByText('Both sides are equal').waitFor();

  // The ignored differences are unchanged, and so is everything else.
  const source = await treeOf(clients[0]!, '/config');
  const after = await treeOf(clients[1]!, '/');
  for (const path of onPurpose) {
    expect(after[path], path).toBe(before[path]);
    delete source[path];
  }
  expect(after).toMatchObject(source);
  expect(after['/other']).toBe(before['/other']);
  expect(Object.keys(after).filter((path) => path.startsWith('/config')).length).toBe(
    Object.keys(config).length + 1,
  );

  // The URL contains both sides and the rules.
  await page.goto(shared.replace(/run=[^&]*/, 'run=gone'));
  await page.getByText('Both sides are equal').waitFor();
  await page.getByRole('button', { name: 'Save…' }).click();
  await dialog.getByLabel('Name').fill('staging and production');
  await dialog.getByRole('button', { name: 'Save', exact: true }).click();
  const saved = page.getByRole('region', { name: 'Saved comparisons' });
  await saved.getByText('Equal').waitFor();
  await saved.getByText('Daily at 06:00').waitFor();

  // The plan counts and marks substitutions.
  await clients[0]!.create('/config/report', Buffer.from('url=dev-db:1'), openAcl, 'persistent');
  await page.getByRole('button', { name: 'Refresh', exact: true }).click();
  await page.getByText('1 znode differs.').waitFor();
  await page.getByRole('button', { name: 'Copy missing znodes' }).click();
  await dialog.getByText('Rules make 1 substitution in 1 znode:').waitFor();
  await dialog.getByRole('button', { name: 'Details' }).click();
  expect(
    await dialog
      .getByRole('list', { name: '1 substitution', exact: true })
      .getByRole('insertion')
      .textContent(),
  ).toBe('prod-db');
  expect(faults).toEqual([]);
  await close();
});

const operators = { scheme: 'ip', id: '127.0.0.1', perms: 31 };
const aclOf = (user: string) => [
  { scheme: 'digest', id: `${user}:${'a'.repeat(27)}=`, perms: 31 },
  operators,
];

test('promotes a release between environments with their own users, with the defaults', async () => {
  const [staging, production] = clients as [ZooKeeperClient, ZooKeeperClient];
  const released = {
    '/shop': '',
    '/shop/pool': '50',
    '/shop/routes': 'b: 2\na: 1\n',
    '/shop/checkout': 'on',
  };
  for (const [path, value] of Object.entries(released))
    await staging.create(path, Buffer.from(value), aclOf('shop-test'), 'persistent');
  for (const [path, value] of Object.entries({
    '/shop': '',
    '/shop/pool': '20',
    '/shop/routes': 'a: 1\nb: 2\n',
  }))
    await production.create(path, Buffer.from(value), aclOf('shop-live'), 'persistent');
  const { page, faults, close } = await stage.open();
  await page.goto(
    `${stage.console.url}/c/staging/compare?left=tree:staging:/shop&right=tree:production:/shop`,
  );
  await page.getByText('2 znodes differ.').waitFor();
  await page.getByText('3 ACLs differ.').waitFor();
  await page.getByText('1 value differs only in comments, layout or the order of keys.').waitFor();
  await page.getByRole('switch', { name: 'Include comments and order' }).click();
  await page.getByRole('button', { name: /^\/routes .*Only comments, layout or order/ }).waitFor();
  await page.getByRole('button', { name: /^Sync all/ }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('radio', { name: 'Use the ACLs of the target', checked: true }).waitFor();
  expect(await axeFaultsLightAndDark(page)).toEqual([]);
  await dialog.getByRole('button', { name: 'Sync', exact: true }).click();
  await page.getByText('Both sides are equal').waitFor();
  for (const [path, value] of Object.entries(released)) {
    expect(String((await production.getData(path)).value.data ?? '')).toBe(value);
    expect((await production.getACL(path)).value.acl).toEqual(aclOf('shop-live'));
  }
  expect(faults).toEqual([]);
  await close();
});

test('an import and a copy from staging get the user of production, and a restore keeps its own', async () => {
  const [staging, production] = clients as [ZooKeeperClient, ZooKeeperClient];
  for (const path of ['/pay', '/pay/key']) await staging.create(path, null, aclOf('pay-test'), 'persistent');
  await production.create('/pay', null, aclOf('pay-live'), 'persistent');
  const buffer = Buffer.from(
    await (await fetch(`${stage.console.url}/api/clusters/staging/export?path=/pay`)).arrayBuffer(),
  );
  const { page, faults, close } = await stage.open();
  const dialog = page.getByRole('dialog', { name: /^(Import|Copy)/ });
  const review = async (cluster: string) => {
    await page.goto(`${stage.console.url}/c/${cluster}/tree?path=%2Fpay`);
    await chooseAction(page, 'Import…');
    await dialog.getByLabel('File', { exact: true }).setInputFiles({ name: 'pay.gz', mimeType: '', buffer });
    await dialog.getByRole('button', { name: 'Review changes' }).click();
  };
  await review('production');
  await dialog.getByRole('radio', { name: 'Use the ACLs of the target', checked: true }).waitFor();
  await dialog.getByRole('button', { name: 'Import', exact: true }).click();
  await page.getByText('Imported with 1 change').waitFor();

  await page.goto(`${stage.console.url}/c/staging/tree?path=%2Fpay%2Fkey`);
  await chooseAction(page, 'Duplicate…');
  // The path comes first, because the default one is taken in production.
  await dialog.getByLabel('To path').fill('/pay/copy');
  await dialog.getByRole('combobox', { name: 'To cluster' }).click();
  await page.getByRole('option', { name: 'production' }).click();
  await dialog.getByRole('radio', { name: 'Use the ACLs of the target', checked: true }).waitFor();
  await dialog.getByRole('button', { name: /^Copy/ }).first().click();
  await page.getByText(/^Copied/).waitFor();
  for (const path of ['/pay', '/pay/key', '/pay/copy'])
    expect((await production.getACL(path)).value.acl, path).toEqual(aclOf('pay-live'));

  await staging.setACL('/pay', aclOf('pay-new'), -1);
  await review('staging');
  await expect.poll(() => dialog.innerText()).toMatch(/pay-new loses all[^]*pay-test gains all/);
  await dialog.getByRole('button', { name: 'Import', exact: true }).click();
  await expect.poll(async () => (await staging.getACL('/pay')).value.acl).toEqual(aclOf('pay-test'));
  expect(faults).toEqual([]);
  await close();
});
