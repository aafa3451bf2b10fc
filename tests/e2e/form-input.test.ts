import type { Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl, permissions, type Acl } from '@/lib/protocol/data';
import { digestId } from '@/lib/services/core/acls/digest';
import { sharedBrowser, type WatchedPage } from '../support/browser';
import type { RunningConsole } from '../support/console';
import { startMember, type Member } from '../support/member';
import { otherClient } from '../support/other-client';
import { axeFaults } from './axe';
import { pageUrl } from './pages';
import { openPageAs, startWithLogin } from './people';
import { chooseAction } from './znode-menu';

// Forms keep their input and other clients' changes, against an Apache member.
let member: Member;
let running: RunningConsole;
let client: ZooKeeperClient;
let watched: WatchedPage;
let page: Page;
beforeAll(async () => {
  member = await startMember('apache');
  client = otherClient(member.port, 30_000);
  await create('/jail', closed);
  running = await startWithLogin({
    users: { ann: [], bob: [], cy: [] },
    roles: [
      "{ name: all, who: ['user:ann', 'user:cy'], can: [all] }",
      "{ name: part, who: ['user:bob'], can: [read, edit], on: { paths: ['/jail/own/**'] } }",
    ],
    config: [
      "masked: [{ paths: ['/vault/secret'] }]",
      "approval: [{ paths: ['/jail/live'] }]",
      `clusters: [{ id: zk, connect: '${member.address}' }, { id: jail, connect: '${member.address}/jail' }]`,
    ].join('\n'),
  });
});
afterAll(async () => {
  client?.close();
  await running?.stop();
  await member?.stop();
});
beforeEach(async () => {
  const viewport = { width: 1280, height: 720 };
  watched = await openPageAs(await sharedBrowser(), running, 'ann', { viewport }, [/status of 40[349]/]);
  ({ page } = watched);
});
afterEach(async () => {
  await watched.close();
  expect(watched.faults).toEqual([]);
});

const closed: Acl[] = [{ scheme: 'ip', id: '127.0.0.1', perms: 31 }];
const create = (path: string, acl: readonly Acl[] = openAcl) => client.create(path, null, acl, 'persistent');
const aclOf = async (path: string) => (await client.getACL(path)).value.acl;
const button = (name: string) => page.getByRole('button', { name, exact: true });
const form = () => page.getByRole('dialog').filter({ has: page.locator('form, [data-request]') });
const field = (name: string) => form().getByLabel(name, { exact: true });
const valueEditor = () => field('Value').and(page.locator('.cm-content'));
const open = (path: string, cluster = 'zk') => page.goto(pageUrl(running.url, cluster, 'tree', path));
async function openCreate(path: string, cluster?: string): Promise<void> {
  await open(path, cluster);
  await button('Create child').first().click();
}

test('a stray click keeps a form open, Escape asks first, and keyboard shortcuts submit it', async () => {
  await create('/source');
  await open('/source');
  await chooseAction(page, 'Duplicate…');
  await field('To path').fill('/target');
  await page.mouse.click(5, 600);
  await page.keyboard.press('Escape');
  await button('Keep editing').waitFor();
  await button('Keep editing').click();
  await field('To path').and(page.locator(':focus')).waitFor();
  await page.keyboard.press('Control+s');
  await expect.poll(async () => (await client.exists('/target')).value).not.toBeNull();
});

test('a choice in a dropdown counts as input, and an untouched form closes at once', async () => {
  await open('/jail');
  await chooseAction(page, 'Duplicate…');
  await field('To path').press('Escape');
  await form().waitFor({ state: 'detached' });
  await chooseAction(page, 'Duplicate…');
  await form().getByRole('combobox').click();
  await page.getByRole('option', { name: /jail/ }).click();
  await button('Close').click();
  await button('Discard input').click();
  await form().waitFor({ state: 'detached' });
});

test('the palette ignores key presses during IME composition', async () => {
  await open('/jail');
  await page.getByRole('treeitem', { selected: true }).waitFor();
  await page.keyboard.press('Control+k');
  const input = page.getByRole('dialog').getByRole('combobox');
  await input.fill('Members');
  for (const key of ['Enter', 'Escape'])
    for (const state of [{ isComposing: true }, { keyCode: 229 }])
      await input.dispatchEvent('keydown', { key, ...state });
  expect(await page.locator('[role=dialog][data-open]').count()).toBe(1);
});

test('a new child’s draft survives Escape and a reload, and its toast undoes it by keyboard', async () => {
  await openCreate('/', 'jail');
  await field('Name').fill('kept');
  await page.keyboard.press('Tab');
  await page.keyboard.type('typed');
  await expect.poll(storage).toContain('typed');
  await page.keyboard.press('Escape');
  await page.reload();
  await button('Continue').click();
  expect(await valueEditor().innerText()).toBe('typed');
  await form().getByText('127.0.0.1 has all permissions').waitFor();
  await valueEditor().press('Control+Enter');
  await button('Undo').waitFor();
  expect(await aclOf('/jail/kept')).toEqual(closed);
  expect(await storage()).not.toContain('typed');
  await page.getByRole('region', { name: '/kept' }).waitFor();
  for (const key of ['F6', 'Tab', 'Tab', 'Enter']) await page.keyboard.press(key);
  await page.getByText('Change undone').first().waitFor();
  await button('Undo').waitFor({ state: 'detached' });
  expect((await client.exists('/jail/kept')).value).toBeNull();
});

/** The store writes its pending drafts when the window loses the focus. */
const storage = () =>
  page.evaluate(() => {
    window.dispatchEvent(new Event('blur'));
    return JSON.stringify([localStorage, sessionStorage]);
  });

test('a value that may be masked stays out of browser storage', async () => {
  await create('/vault');
  await openCreate('/vault');
  await valueEditor().fill('hunter2');
  expect(await storage()).not.toContain('hunter2');
  await field('Name').fill('secret');
  await form().getByText('This draft is masked').waitFor();
  await field('Name').press('Escape');
  await button('Create child').first().click();
  expect(await valueEditor().innerText()).toBe('hunter2');
  expect(await storage()).not.toContain('hunter2');
});

test('a relative path gets the current ACL of its nearest ancestor', async () => {
  await create('/near');
  await openCreate('/');
  await field('Name').fill('near/leaf');
  await form().getByText('Same as /near').waitFor();
  await client.setACL('/near', closed, 0);
  await page.keyboard.press('Enter');
  await form().getByText('The parent’s ACL has just changed').waitFor();
  await page.keyboard.press('Enter');
  await page.getByText('Created /near/leaf').waitFor();
  expect(await aclOf('/near/leaf')).toEqual(closed);
});

test('an approval request for a new znode includes the parent’s ACL', async () => {
  await openCreate('/jail');
  await field('Name').fill('live');
  const sent = page.waitForRequest((request) => request.postData()?.includes('"kind":"change"') === true);
  await button('Request approval').click();
  expect((await sent).postData()).toContain('"scheme":"ip"');
  await form().waitFor({ state: 'detached' });
});

test('a znode and its missing parents are one request, and the approver sees them all', async () => {
  await openCreate('/jail');
  await field('Name').fill('live/pool/size');
  await form().getByText('The missing parents /jail/live and /jail/live/pool will be created too').waitFor();
  await button('Request approval').click();
  await form().waitFor({ state: 'detached' });
  const cy = await openPageAs(await sharedBrowser(), running, 'cy');
  await cy.page.goto(pageUrl(running.url, 'zk', 'tree', '/jail'));
  await cy.page.getByText('3 znodes').waitFor();
  await cy.page.getByRole('link', { name: 'Review' }).first().click();
  const review = cy.page.getByRole('dialog');
  await review.getByText('2 missing parents are created too').waitFor();
  for (const path of ['/jail/live', '/jail/live/pool', '/jail/live/pool/size'])
    await review.getByText(path, { exact: true }).first().waitFor();
  await review.getByRole('button', { name: /^Approve/ }).click();
  await expect.poll(() => aclOf('/jail/live/pool/size').catch(() => null)).toEqual(closed);
  expect(await aclOf('/jail/live')).toEqual(closed);
  await cy.close();
});

test('roles hide the ACL of a parent that the user may not read', async () => {
  const bob = await openPageAs(await sharedBrowser(), running, 'bob');
  const reply = await bob.page.request.get(`${running.url}/api/clusters/zk/create-modes?path=/jail`);
  expect(await reply.json()).toMatchObject({ parentAcl: { state: 'unknown', acl: null } });
  await bob.close();
});

const world = { scheme: 'world', id: 'anyone', perms: permissions.READ | permissions.CREATE };
test.each([
  ['/lockout', [world], 'the console would lack'],
  [
    '/hashed',
    [world, { scheme: 'digest', id: digestId('app', 'pass'), perms: 31 }],
    'cannot read the complete ACL',
  ],
])('below %s the user chooses the ACL', async (path, acl, cause) => {
  await create(path, acl);
  await openCreate(path);
  await form().getByText(cause).waitFor();
  await field('Name').fill('child');
  await page.keyboard.press('Enter');
  await form().getByText('The new znode needs an ACL').waitFor();
  await field('ACL').click();
  await page.getByRole('option', { name: /^Open/ }).click();
  await form().getByText('everyone can write').waitFor();
  await button('Create').click();
  await page.getByText(`Created ${path}/child`).waitFor();
});

test('a quota draft survives a reload, and merges with a recreated quota', async () => {
  const limits = '/zookeeper/quota/shop/zookeeper_limits';
  const stored = async () => (await client.getData(limits)).value.data?.toString();
  await create('/shop');
  await open('/shop');
  await chooseAction(page, 'Tools', 'Quota…');
  await field('Znodes, soft').fill('5');
  await page.keyboard.press('Enter');
  await button('Undo').waitFor();
  await chooseAction(page, 'Tools', 'Quota…');
  await field('Znodes, soft').fill('6');
  await page.reload();
  await chooseAction(page, 'Tools', 'Quota…');
  expect(await field('Znodes, soft').inputValue()).toBe('6');
  await client.delete(limits, 0);
  await client.create(limits, Buffer.from('count=7,bytes=900'), openAcl, 'persistent');
  await button('Save quota').click();
  await form().getByText('Bytes, soft: no limit → 900').waitFor();
  expect(await button('Save quota').isDisabled()).toBe(true);
  expect(await axeFaults(page)).toEqual([]);
  await button('Overwrite with mine').click();
  await page.keyboard.press('Control+s');
  await expect.poll(stored).toContain('count=6,bytes=900');
  await button('Undo').click();
  await expect.poll(stored).toContain('count=7,bytes=900');
});

/** Returns the buttons that a toast covers. */
const coveredButtons = () =>
  page.evaluate(() =>
    [...document.querySelectorAll('button')].flatMap((control) => {
      const { x, y, width, height } = control.getBoundingClientRect();
      const hits = document.elementsFromPoint(x + width / 2, y + height / 2);
      const below = hits.findIndex((hit) => hit.closest('[data-toasts]') === null);
      return below > 0 && control.contains(hits[below]!) ? [control.outerHTML] : [];
    }),
  );

test.each([1280, 390])(
  'toasts stay at the bottom edge, and cover no button or dialog at %i px',
  async (width) => {
    await page.setViewportSize({ width, height: 720 });
    await openCreate('/jail');
    await field('Name').fill(`toast${width}`);
    await page.keyboard.press('Enter');
    await page.getByRole('region', { name: `/jail/toast${width}` }).waitFor();
    await page.getByRole('tab', { name: 'ACL' }).click();
    await page.getByRole('checkbox', { name: 'Write' }).click();
    await button('Review and save').waitFor();
    await expect.poll(coveredButtons).toEqual([]);
    await button('Create child').first().click();
    await form().waitFor();
    await expect.poll(coveredButtons).toEqual([]);
    const toasts = page.locator('[data-toasts]');
    const dialog = (await form().boundingBox())!;
    const area = (await toasts.boundingBox())!;
    expect(area.y + area.height).toBe(720);
    expect(dialog.y + dialog.height).toBeLessThanOrEqual(area.y);
    expect(await toasts.innerText()).toContain('Undo');
  },
);
