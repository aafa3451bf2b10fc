import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { ops } from '@/lib/protocol/ops';
import { closePages, openPage, sharedBrowser } from '../support/browser';
import { startConsole, type RunningConsole } from '../support/console';
import { MixedEnsemble } from '../support/ensemble-members';
import { startMember, type Member } from '../support/member';
import { reconfigurable, superAuth, untilMembers } from '../support/reconfig';
import { startTcpProxy, type TcpProxy } from '../support/tcp-proxy';
import { Writer } from '../support/writer';
import { axeFaults, axeFaultsLightAndDark } from './axe';
import { pageUrl, screens } from './pages';
import { chooseAction } from './znode-menu';

// Forms that depend on the members' enabled features: our server with all of them, and an Apache server with its
// defaults.
let members: readonly Member[] = [];
let ensemble: MixedEnsemble;
let console: RunningConsole;
let browser: Browser;
let writer: Writer;
let proxy: TcpProxy;
beforeAll(async () => {
  members = await Promise.all([
    startMember('zoodeck', { config: { extendedTypesEnabled: true, enforceQuota: true } }),
    startMember('apache'),
  ]);
  writer = new Writer(members[0]!.port);
  proxy = await startTcpProxy(members[0]!.port);
  ensemble = await MixedEnsemble.start(reconfigurable(['zoodeck', 'zoodeck', 'zoodeck']));
  const voters = ensemble.members.map(({ address }) => address).join(',');
  const config = [
    'clusters:',
    `  - { id: voters, connect: "${voters}", auth: [{ scheme: digest, secretEnv: SUPER }] }`,
    `  - { id: proxied, connect: "127.0.0.1:${proxy.port}" }`,
    ...members.map(({ kind, address }) => `  - { id: ${kind}, connect: "${address}" }`),
    '',
  ];
  console = await startConsole({ config: config.join('\n'), env: { SUPER: superAuth } });
  await new Writer(members[1]!.port).create('/quiet');
  browser = await sharedBrowser();
});
afterAll(async () => {
  await closePages();
  await console?.stop();
  await proxy?.stop();
  await ensemble?.stop();
  await Promise.all(members.map((member) => member.stop()));
});

/**
 * Checks that the dialog that `open` shows is accessible in light and dark mode, and is not cut off, also in Chinese on
 * a phone.
 */
async function isForEveryone(
  open: (page: Page) => Promise<void>,
  expected: readonly RegExp[] = [],
): Promise<void> {
  for (const screen of screens) {
    const { page, faults, close } = await openPage(browser, screen, expected);
    await open(page);
    expect(await axeFaultsLightAndDark(page)).toEqual([]);
    const cut = await page
      .getByRole('dialog')
      .evaluate(
        (dialog) => dialog.scrollWidth > dialog.clientWidth || dialog.clientWidth > window.innerWidth,
      );
    expect(cut).toBe(false);
    expect(faults).toEqual([]);
    await close();
  }
}

async function openCreate(page: Page, cluster: string): Promise<void> {
  await page.goto(pageUrl(console.url, cluster, 'tree', '/'));
  await page
    .getByRole('button', { name: /^(Create child|新建子节点)$/ })
    .first()
    .click();
  await page
    .getByRole('dialog')
    .getByRole('combobox', { name: /^(Mode|节点类型)$/ })
    .waitFor();
}

test('creates a TTL znode if the members support TTLs', async () => {
  const { page, faults, close } = await openPage(browser);
  const dialog = page.getByRole('dialog');
  await openCreate(page, 'zoodeck');
  await dialog.getByLabel('Name').fill('lease');
  await dialog.getByRole('combobox', { name: 'Mode' }).click();
  await page.getByRole('option', { name: 'Persistent with TTL', exact: true }).click();
  await dialog.getByText('1 to 18,325,193 minutes.').waitFor();
  await dialog.getByLabel('Unit').click();
  await page.getByRole('option', { name: 'days' }).click();
  await dialog.getByLabel('Time to live (TTL)').fill('12726');
  await dialog.getByRole('button', { name: 'Create', exact: true }).click();
  await dialog.getByText('Enter a whole number from 1 to 12,725 days').waitFor();
  await dialog.getByLabel('Time to live (TTL)').fill('12725');
  await dialog.getByRole('button', { name: 'Create', exact: true }).click();
  await page.getByText('Created /lease').waitFor();
  expect(await writer.exists('/lease')).toBe(true);
  expect(faults).toEqual([]);
  await close();
});

test('without TTL support, the disabled option names the setting that enables it', async () => {
  await isForEveryone(async (page) => {
    await openCreate(page, 'apache');
    await page
      .getByRole('dialog')
      .getByText(/Everyone has all permissions|所有人：拥有全部权限/)
      .waitFor();
  });
  const { page, close } = await openPage(browser);
  await openCreate(page, 'apache');
  await page.getByRole('dialog').getByRole('combobox', { name: 'Mode' }).click();
  const option = page.getByRole('option', { name: /^Persistent with TTL.*extendedTypesEnabled=true/ });
  await option.waitFor();
  expect(await option.getAttribute('aria-disabled')).toBe('true');
  expect(await page.getByRole('option', { name: 'Container' }).getAttribute('aria-disabled')).toBeNull();
  await close();
});

test('a create whose reply was lost shows its actual outcome', async () => {
  await writer.create('/taken');
  await isForEveryone(
    async (page) => {
      await openCreate(page, 'proxied');
      const dialog = page.getByRole('dialog');
      await dialog.getByLabel(/^(Name|名称)$/).fill('taken');
      proxy.cutAtReplyTo(ops.create2.code);
      await dialog.getByRole('button', { name: /^(Create|新建)$/ }).click();
      await dialog.getByText(/^Nothing was created, because|已存在，未创建节点/).waitFor();
    },
    [/504/],
  );
  const { page, faults, close } = await openPage(browser, {}, [/504/]);
  await openCreate(page, 'proxied');
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Name').fill('lock-');
  await dialog.getByRole('combobox', { name: 'Mode' }).click();
  await page.getByRole('option', { name: 'Persistent, sequential', exact: true }).click();
  proxy.cutAtReplyTo(ops.create2.code);
  await dialog.getByRole('button', { name: 'Create', exact: true }).click();
  await page.getByText(/^Created \/lock-\d{10}$/).waitFor();
  expect(faults).toEqual([]);
  await close();
});

async function openQuota(page: Page, cluster: string, path: string): Promise<void> {
  await page.goto(pageUrl(console.url, cluster, 'tree', path));
  await chooseAction(page, /^(Tools|工具)$/, /^(Quota|配额)…$/);
  await page.getByRole('dialog').locator('form').waitFor();
}

test('a quota is previewed, saved, shown with its usage, undone and deleted', async () => {
  await writer.create('/shop');
  await writer.create('/shop/cart', 'seven b');
  const { page, faults, close } = await openPage(browser);
  const dialog = page.getByRole('dialog');
  await openQuota(page, 'zoodeck', '/shop');
  await dialog.getByText('ZooKeeper starts counting usage once a quota exists.').waitFor();
  const save = dialog.getByRole('button', { name: 'Save quota' });
  expect(await save.isDisabled()).toBe(true);
  await dialog.getByLabel('Znodes, soft').fill('5');
  await dialog.getByLabel('Bytes, hard').fill('2048');
  await dialog.getByText('Bytes, hard: no limit → 2 KiB').waitFor();
  await dialog.getByText('enforceQuota=true', { exact: true }).waitFor();
  await save.click();
  await page.getByText('Quota of /shop saved').waitFor();
  const limits = '/zookeeper/quota/shop/zookeeper_limits';
  expect((await writer.data(limits)).text).toBe('count=5,bytes=-1=;byteHardLimit=2048;countHardLimit=-1');

  await openQuota(page, 'zoodeck', '/shop');
  await dialog.getByText('7 B').waitFor();
  await dialog.getByLabel('Znodes, soft').fill('1');
  await dialog.getByText('Znodes, soft: already exceeded.').waitFor();
  await save.click();
  await page.getByText('Quota of /shop saved').waitFor();
  await openQuota(page, 'zoodeck', '/shop/cart');
  await dialog.getByText('There is a quota above this path:').waitFor();
  expect(await dialog.getByLabel('Znodes, soft').isDisabled()).toBe(true);

  await writer.create('/stock', 'x'.repeat(2_048));
  await page.goto(pageUrl(console.url, 'zoodeck', 'tree', '/stock'));
  await chooseAction(page, 'Duplicate…');
  await dialog.getByLabel('To path').fill('/shop/stock');
  await dialog.getByText('The plan exceeds a hard quota:').waitFor();
  await dialog.getByText('7 B of 2 KiB used, 2 KiB more planned').waitFor();

  await page.goto(pageUrl(console.url, 'zoodeck', 'changes'));
  await page
    .getByRole('row')
    .filter({ hasText: 'Changed quota' })
    .getByText('/shop', { exact: true })
    .first()
    .click();
  await dialog.getByRole('button', { name: 'Undo change' }).click();
  await page.getByText('Change undone').first().waitFor();
  expect((await writer.data(limits)).text).toContain('count=5,');

  await openQuota(page, 'zoodeck', '/shop');
  await dialog.getByRole('button', { name: 'Delete quota…' }).click();
  await page.getByRole('alertdialog').getByRole('button', { name: 'Delete quota' }).click();
  await page.getByText('Quota of /shop deleted').waitFor();
  expect(await writer.exists('/zookeeper/quota/shop')).toBe(false);
  expect(faults).toEqual([]);
  await close();
});

test('the quota form is accessible and fits a phone', async () => {
  await isForEveryone((page) => openQuota(page, 'apache', '/quiet'));
});

async function openMembers(page: Page, cluster: string): Promise<void> {
  await page.goto(pageUrl(console.url, cluster, 'members'));
  await page.getByRole('button', { name: /^(More actions|更多操作)$/ }).click();
  await page.getByRole('menuitem', { name: /^(Change members|调整服务器)…$/ }).click();
  await page.getByRole('dialog').waitFor();
}

test('the members dialog previews the effect on the quorum, and reconfigures the ensemble', async () => {
  const { page, faults, close } = await openPage(browser);
  const dialog = page.getByRole('dialog');
  await openMembers(page, 'voters');
  await dialog.getByText('version 100000000', { exact: false }).waitFor();
  await dialog.getByRole('list', { name: 'Members' }).getByText('Leader').waitFor();
  await dialog.getByRole('button', { name: 'Add a member' }).click();
  await dialog.getByLabel('Id (myid)').fill('3');
  await dialog.getByLabel('Host').fill('zk4');
  await dialog.getByText('Another member has this id.').waitFor();
  await dialog.getByLabel('Id (myid)').fill('4');
  await dialog.getByText('Quorum: 2 of 3 → 3 of 4').waitFor();
  await dialog
    .getByText('An even number of voters tolerates no more failures than one voter fewer.')
    .waitFor();
  await dialog.getByRole('button', { name: 'Do not add' }).click();

  await dialog.getByRole('combobox', { name: 'Role of server 1' }).click();
  await page.getByRole('option', { name: 'Observer' }).click();
  await dialog.getByText('Quorum: 2 of 3 → 2 of 2').waitFor();
  await dialog.getByText('Voters that may fail: 1 → 0').waitFor();
  await dialog.getByText(/^reconfig -v 100000000 -add server\.1=/).waitFor();
  await dialog.getByRole('button', { name: 'Change members…' }).click();
  await page.getByRole('alertdialog').getByRole('button', { name: 'Change members' }).click();
  await page.getByText('Members changed').first().waitFor();
  const lines = ensemble.members.map(
    (member) => `server.${member.id}=${member.line(member.id === 1 ? 'observer' : 'participant')}`,
  );
  await untilMembers(ensemble, lines);
  await page.goto(pageUrl(console.url, 'voters', 'changes'));
  await page
    .getByRole('row')
    .filter({ hasText: 'Changed members' })
    .filter({ hasText: '/zookeeper/config' })
    .waitFor();
  expect(faults).toEqual([]);
  await close();
});

test('the members form is accessible and fits a phone', async () => {
  await isForEveryone(async (page) => {
    await openMembers(page, 'voters');
    await page.getByRole('button', { name: /^(Add a member|添加服务器)$/ }).click();
    await page.getByLabel(/^(Id \(myid\)|ID（myid）)$/).fill('4');
    await page.getByLabel(/^(Host|主机)$/).fill('zk4');
    await page.getByRole('button', { name: /^(Remove server 2|移除 server\.2)$/ }).click();
    await page.getByText(/^(Result|调整结果)$/).waitFor();
  });
});

test('a deletion lists affected watches and clients on request, and shows as done afterwards', async () => {
  await writer.create('/gone');
  await writer.create('/gone/leaf', 'x');
  const { page, faults, close } = await openPage(browser, {}, [/404/]);
  const dialog = page.getByRole('dialog');
  await page.goto(pageUrl(console.url, 'zoodeck', 'tree', '/gone'));
  await page.getByRole('button', { name: 'More actions' }).click();
  await page.getByRole('menuitem', { name: /^Delete/ }).click();
  await dialog.getByText('This deletes 2 znodes (1 B), and you can undo it.').waitFor();
  await dialog.getByRole('button', { name: 'Details' }).click();
  await dialog.getByRole('button', { name: 'Show affected watches and clients' }).click();
  await dialog.getByText(/watch(es)? would fire/).waitFor();
  expect(await axeFaults(page)).toEqual([]);
  await dialog.getByRole('button', { name: 'Delete 2 znodes' }).click();
  await page.getByText('Deleted 2 znodes').waitFor();
  expect(faults).toEqual([]);
  await close();

  const phone = await openPage(browser, { viewport: { width: 390, height: 844 } });
  await phone.page.goto(pageUrl(console.url, 'zoodeck', 'jobs'));
  const state = phone.page
    .locator('[data-change]')
    .filter({ hasText: '/gone' })
    .getByText('Done', { exact: true });
  await state.waitFor();
  const box = (await state.boundingBox())!;
  expect(box.x + box.width).toBeLessThanOrEqual(390);
  await phone.page.getByRole('button', { name: 'Deleted subtree: /gone' }).click();
  await phone.page.getByText('2 of 2 done').waitFor();
  expect(await axeFaults(phone.page)).toEqual([]);
  expect(phone.faults).toEqual([]);
  await phone.close();
});
