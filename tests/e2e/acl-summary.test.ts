import { readFile } from 'node:fs/promises';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl, type Acl } from '@/lib/protocol/data';
import { digestId } from '@/lib/services/core/acls/digest';
import { connectTo } from '../support/connect';
import { startMember } from '../support/member';
import { axeFaults } from './axe';
import { pageUrl } from './pages';
import { setStage, type Stage } from './scene';

let stage: Stage;
let client: ZooKeeperClient;
/** Its member refuses even the Stat without READ, as current Apache releases do. */
let strict: ZooKeeperClient;
const local: Acl = { scheme: 'ip', id: '127.0.0.1', perms: 31 };
const user = (name: string, perms: number): Acl => ({
  scheme: 'digest',
  id: digestId(name, 'secret'),
  perms,
});

beforeAll(async () => {
  const [member, own] = await Promise.all([
    startMember('apache', { config: { forceSync: 'no' } }),
    startMember('zoodeck'),
  ]);
  const config = JSON.stringify({
    clusters: [
      { id: 'main', connect: member.address, adminServer: false },
      { id: 'strict', connect: own.address, adminServer: false },
    ],
  });
  stage = await setStage([member, own], { config });
  client = connectTo(member.port);
  strict = connectTo(own.port);
});
afterAll(async () => {
  client?.close();
  strict?.close();
  await stage?.stop();
});

async function plant(root: string): Promise<void> {
  const tree: [string, readonly Acl[]][] = [
    ['', [local, user('app', 31)]],
    ['/config', [local, user('app', 31)]],
    ['/reports', [local, user('app2', 1)]],
    ['/<b>jobs', [...openAcl, local]],
    ['/<b>jobs/1', [...openAcl, local]],
    ['/<b>jobs/owner', [local, user('app', 31)]],
  ];
  for (const [name, acl] of tree) await client.create(root + name, null, acl, 'persistent');
}

test('the ACL tab summarizes a subtree, filters and exports it, and shows the result of a revocation', async () => {
  await plant('/shop');
  const { page, faults, close } = await stage.open();
  await page.goto(`${pageUrl(stage.console.url, 'main', 'tree', '/shop')}&tab=acl`);
  await page.getByRole('button', { name: 'Subtree', exact: true }).click();
  const summary = page.getByRole('region', { name: 'ACLs of the subtree' });
  await summary.getByText('Anyone can change 2 of 6 znodes.').waitFor();
  const deletable = summary.getByRole('listitem').filter({ hasText: 'Anyone can delete 1 protected znode.' });
  await deletable.getByRole('link', { name: '/shop/<b>jobs/owner' }).waitFor();
  await summary.getByRole('list', { name: '3 different ACLs' }).getByText('User app2 can read.').waitFor();
  expect(await axeFaults(page)).toEqual([]);

  await summary.getByLabel('Filter by identity').fill('digest:app');
  await page.waitForURL(/identity=/);
  await page.reload();
  await summary.getByText('1 of 3 ACLs, on 3 znodes').waitFor();
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    summary.getByRole('button', { name: 'Download CSV' }).click(),
  ]);
  expect(await readFile(await download.path(), 'utf8')).toContain(
    '\r\nacl,/shop,3,2,"digest:app:cdrwa, ip:127.0.0.1:cdrwa",\r\n',
  );
  const dialog = page.getByRole('dialog');
  await summary.getByRole('button', { name: 'Grant or revoke for User app…' }).click();
  expect(await dialog.getByLabel('ID', { exact: true }).inputValue()).toBe(digestId('app', 'secret'));
  await dialog.getByRole('button', { name: 'Cancel' }).click();
  await dialog.waitFor({ state: 'detached' });

  await summary.getByRole('button', { name: 'Revoke from everyone…' }).click();
  await dialog.getByRole('button', { name: 'Review changes' }).click();
  await dialog.getByRole('button', { name: 'Change 2 ACLs' }).click();
  await summary.getByText('All 6 znodes are protected from changes.').waitFor();
  expect(faults).toEqual([]);
  await close();
});

test('a large subtree is scanned on request, and a check reports its open znodes', async () => {
  await plant('/large');
  for (let from = 0; from < 11_000; from += 1_000) {
    const paths = Array.from({ length: 1_000 }, (_, at) => `/large/config/${from + at}`);
    await client.multi(paths.map((path) => ({ op: 'create', path, data: null, acl: [local], flags: 0 })));
  }
  const { page, faults, close } = await stage.open();
  await page.goto(`${pageUrl(stage.console.url, 'main', 'tree', '/large')}&tab=acl&acl=subtree`);
  await page.getByText('This subtree has more than 10,000 znodes.').waitFor();
  await page.getByRole('button', { name: 'Scan whole subtree' }).click();
  await page.getByText('Anyone can change 2 of 11,006 znodes.').waitFor();

  await page.getByRole('link', { name: 'Alert on open znodes…' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByText('2 of 11,006 znodes fail').waitFor();
  await dialog.getByText('Anyone can change /large/<b>jobs/1').waitFor();
  expect(await axeFaults(page)).toEqual([]);
  await dialog.getByLabel('Name').fill('Nothing is open');
  await dialog.getByRole('button', { name: 'Save check' }).click();
  await dialog.waitFor({ state: 'detached' });
  await page.getByText('1 check is failing').waitFor();
  await page.getByRole('main').getByText('Anonymous clients may only read').waitFor();
  expect(faults).toEqual([]);
  await close();
});

test('after a lockout, the page says that the console cannot read the znode, and drops the old ACL', async () => {
  await strict.create('/shut', null, openAcl, 'persistent');
  const { page, faults, close } = await stage.open({}, [/status of 40[13]/]);
  await page.goto(`${pageUrl(stage.console.url, 'strict', 'tree', '/shut')}&tab=acl`);
  for (const name of ['Read', 'Admin']) await page.getByRole('checkbox', { name }).click();
  await page.getByRole('button', { name: 'Review and save' }).click();
  await page.getByRole('button', { name: 'Save anyway' }).click();
  await page.getByText('The ACL of this znode does not let the console read it.').waitFor();
  expect(await page.getByText(/Everyone can|The ACL does not allow this/).count()).toBe(0);
  expect(faults).toEqual([]);
  await close();
});
