import { describe, expect, test } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import { pagePaths } from '@/lib/queries/paths';
import { sharedBrowser } from '../support/browser';
import { axeFaultsLightAndDark } from './axe';
import { editingStage } from './editing-stage';
import { beginEdit, replaceValue, valueText } from './pages';
import { openPageAs, passwordOf } from './people';

const { stage, create, go, open, set, valueOf, append, button, dialog, confirm } = editingStage();
const press = (key: string) => stage.page.keyboard.press(key);
const shows = (text: string) => stage.page.getByRole('main').getByText(text).first().waitFor();
const closed = () => dialog().waitFor({ state: 'detached' });
const changed = 'The znode changed while you were editing';
const recreated = 'The znode was deleted and created again';
const ip = (id: string, perms: number) => ({ perms, scheme: 'ip', id });
const aclOf = async (path: string) => (await stage.client.getACL(path)).value.acl;
const stored = () =>
  stage.page.evaluate(() => {
    dispatchEvent(new Event('blur'));
    return Object.keys(localStorage).filter((name) => name.startsWith('zoodeck.draft'));
  });

async function recreate(path: string, value: string) {
  await stage.client.delete(path, -1);
  await create(path, value);
}

describe('merging', () => {
  test('changes to different lines are both saved, and Undo reverts only the user’s own', async () => {
    await open('/lines', 'port: 8080\nhost: cache\n');
    await append('/lines', 'retries: 3');
    await set('/lines', 'port: 9090\nhost: cache\n');
    await shows(changed);
    await press('Control+s');
    await dialog().getByRole('region', { name: 'Their changes' }).getByText('9090').first().waitFor();
    await confirm('Merge and save');
    expect(await valueOf('/lines')).toBe('port: 9090\nhost: cache\nretries: 3');
    await button('Undo').click();
    await stage.page.getByText('Change undone').waitFor();
    expect(await valueOf('/lines')).toBe('port: 9090\nhost: cache\n');
  });

  test('conflicting fields are resolved one by one, and Ctrl+Z does not revert the other change', async () => {
    await open('/fields', '{"a":1,"b":1,"c":1}');
    await replaceValue(stage.page, '/fields', '{ "a": 2, "b": 2, "c": 1 }');
    await set('/fields', '{"a":3,"b":3,"c":3}');
    await button('Compare').click();
    const conflict = (name: string) => dialog().getByRole('group', { name, exact: true });
    await conflict('a').getByRole('button', { name: 'Overwrite with mine' }).click();
    expect(await button('Merge and save').isDisabled()).toBe(true);
    await conflict('b').getByRole('button', { name: 'Use theirs' }).click();
    expect(await axeFaultsLightAndDark(stage.page)).toEqual([]);
    await button('Continue editing').click();
    await closed();
    await beginEdit(stage.page, '/fields');
    await press('Control+z');
    await press('Control+s');
    await confirm('Save');
    expect(await valueOf('/fields')).toBe('{"a":2,"b":3,"c":3}');
  });

  test('bytes at different offsets are both saved', async () => {
    await open('/bytes', Buffer.from('ff00ff00ff', 'hex'));
    await stage.page.getByLabel('Value of /bytes').focus();
    await stage.page.keyboard.type('fd');
    await set('/bytes', Buffer.from('ff00ff07ff', 'hex'));
    await shows(changed);
    await press('Enter');
    await confirm('Merge and save');
    expect(await valueOf('/bytes', 'hex')).toBe('fd00ff07ff');
  });

  test.each([
    ['/db', 'Save'],
    ['/live/db', 'Request approval'],
  ])('%s is not overwritten if it was recreated during the review', async (path, action) => {
    await open(path, 'host=old');
    await append(path, ';pool=9');
    await press('Control+s');
    await button(action).waitFor();
    await recreate(path, 'host=deployed');
    await button(action).click();
    await dialog().getByText(recreated).waitFor();
    await button('Use theirs').click();
    await button('Done').click();
    await shows('deployed');
    expect(await valueOf(path)).toBe('host=deployed');
  });

  test('ACLs are merged by entry, also with a recreated znode', async () => {
    await open('/acl', '', 'acl');
    await stage.page.getByRole('checkbox', { name: 'Delete' }).click();
    await press('Enter');
    await button('Save').waitFor();
    await stage.client.delete('/acl', -1);
    await stage.client.create('/acl', null, [...openAcl, ip('10.0.0.1', 1)], 'persistent');
    await button('Save').click();
    await dialog().getByText(recreated).waitFor();
    await button('Merge and save').click();
    await closed();
    expect(await aclOf('/acl')).toEqual([{ ...openAcl[0], perms: 23 }, ip('10.0.0.1', 1)]);
  });

  test('a request that fails after its approval can be edited and merged again', async () => {
    const { page, running } = stage;
    await open('/live/late', 'a=1\n');
    await append('/live/late', 'b=mine');
    await press('Control+s');
    await confirm('Request approval');
    await shows('Waiting for approval');
    await set('/live/late', 'a=theirs\n');
    const bob = await openPageAs(await sharedBrowser(), running, 'bob');
    await bob.page.goto(
      `${running.url}${await page.getByRole('link', { name: 'View request' }).getAttribute('href')}`,
    );
    await bob.page.getByRole('button', { name: 'Approve', exact: true }).click();
    await shows('but not applied');
    await bob.close();
    await page.reload();
    await button('Edit again').click();
    await button('Compare').click();
    await button('Continue editing').click();
    await valueText(page, '/live/late')
      .filter({ hasText: /a=theirs\s*b=mine/ })
      .waitFor();
    await button('Discard').click();
  });

  test('a request for approval contains the merged ACL', async () => {
    await open('/live/acl', '', 'acl');
    await stage.page.getByRole('checkbox', { name: 'Delete' }).click();
    await stage.client.setACL('/live/acl', [{ ...openAcl[0]!, perms: 27 }, ip('10.0.0.1', 1)], -1);
    await press('Control+s');
    await button('Overwrite with mine').click();
    await button('Request approval').click();
    await closed();
    const bob = await openPageAs(await sharedBrowser(), stage.running, 'bob');
    await bob.page.goto(`${stage.running.url}${pagePaths.jobs('main')}`);
    await bob.page
      .getByRole('list', { name: 'Waiting for approval' })
      .getByRole('button', { name: '/live/acl' })
      .click();
    await bob.page.getByRole('button', { name: 'Approve', exact: true }).click();
    await expect.poll(() => aclOf('/live/acl')).toEqual([{ ...openAcl[0], perms: 23 }, ip('10.0.0.1', 1)]);
    await bob.close();
  });
});

describe('editing in place', () => {
  test('compact JSON is edited at the click position, and "Go to error" jumps to a syntax error', async () => {
    const value = '{"v":1.0,"name":"caf\\u00e9","config":{"owner":"checkout"}}';
    await open('/topic', value);
    await valueText(stage.page, '/topic').getByText('checkout').click();
    await stage.page.locator('.cm-content:focus').waitFor();
    await stage.page.keyboard.type('@');
    await press('End');
    await stage.page.keyboard.type(' x');
    await press('Control+Home');
    await press('Control+s');
    await confirm('Go to error');
    await stage.page.locator('main .cm-content:focus').waitFor();
    await press('End');
    await press('Backspace');
    await press('Control+s');
    await dialog().getByText('config.owner').waitFor();
    await confirm('Save');
    expect(await valueOf('/topic')).toBe(value.replace('checkout', 'chec@kout'));
  });

  test('keys typed while the editor loads are kept, and can be undone after switching tabs', async () => {
    const { page } = stage;
    await open('/early', 'one');
    await page.mouse.move(0, 0);
    await page.reload();
    await button('Edit').waitFor();
    let release = (): void => undefined;
    const held = new Promise<void>((resolve) => (release = resolve));
    await page.route('**/*.js', (route) => held.then(() => route.continue()));
    await valueText(page, '/early').click();
    await press('End');
    await page.keyboard.type(' go?');
    expect(await page.locator('.cm-content').count()).toBe(0);
    release();
    await shows('one go?');
    await button('Review and save').waitFor();
    await page.unrouteAll({ behavior: 'wait' });
    await page.getByRole('tab', { name: 'Stat' }).click();
    await valueText(page, '/early').waitFor({ state: 'detached' });
    await page.getByRole('tab', { name: 'Value' }).click();
    await beginEdit(page, '/early');
    await press('Control+z');
    await button('Review and save').waitFor({ state: 'detached' });
  });

  test('Edit begins at the visible line, and Escape leaves the editor there', async () => {
    await open('/long', Array.from({ length: 400 }, (_, at) => `line ${at + 1}`).join('\n'));
    const line = valueText(stage.page, '/long').getByText('line 300', { exact: true });
    await line.scrollIntoViewIfNeeded();
    const { y } = (await line.boundingBox())!;
    const hasMoved = async () => Math.abs((await line.boundingBox())!.y - y) > 4;
    await button('Edit').click();
    await stage.page.locator('.cm-content:focus').waitFor();
    await expect.poll(hasMoved).toBe(false);
    await press('Escape');
    await button('Edit').and(stage.page.locator(':focus')).waitFor();
    expect([await stage.page.locator('.cm-content').count(), await hasMoved()]).toEqual([0, false]);
  });

  test('one changed field of 500 KB alters only its bytes, also after a reload and a merge', async () => {
    const routes = Array.from(
      { length: 10_000 },
      (_, at) => `{"from":"/r${at}","to":"caf\\u00e9-svc","weight":1.50}`,
    );
    const value = `{"owner":"checkout","routes":[${routes.join()}]}`;
    await open('/large', value);
    await stage.page.getByRole('button', { name: /^Load/ }).click();
    await valueText(stage.page, '/large').getByText('checkout').dblclick();
    await stage.page.keyboard.type('payments');
    await set('/large', value.replace('/r9000', '/theirs'));
    await stage.page.reload();
    await button('Compare').click();
    await confirm('Merge and save');
    expect(
      (await valueOf('/large')) === value.replace('/r9000', '/theirs').replace('checkout', 'payments'),
    ).toBe(true);
  });
});

describe('drafts', () => {
  test('survive other pages, Back, another cluster and a reload, and the tree marks them', async () => {
    const { page } = stage;
    await create('/other/kept', 'elsewhere');
    await open('/kept', 'one');
    await append('/kept', '-draft');
    await page.getByRole('tab', { name: 'ACL' }).click();
    await button('Add').click();
    await page.getByRole('menuitem', { name: 'Other identity' }).click();
    await page.getByRole('menu').waitFor({ state: 'hidden' });
    await page.keyboard.type('half-typed');
    await page.getByRole('navigation').getByRole('link', { name: 'Members' }).click();
    await page.getByRole('heading', { name: 'Members', level: 1 }).waitFor();
    await page.goBack();
    await page.locator('input[value=half-typed]').waitFor();
    await go('/kept', 'value', 'other');
    await shows('elsewhere');
    await go('/live');
    await page.reload();
    await page.getByRole('treeitem', { name: /^kept.*draft/ }).click();
    await shows('one-draft');
    await button('Discard').click();
    await button('1 draft').waitFor();
    await button('Undo').click();
    await shows('one-draft');
    await button('2 drafts').click();
    await page.getByRole('menuitem', { name: 'ACL' }).click();
    await page.locator('input[value=half-typed]').waitFor();
  });

  test('can recreate a deleted znode after a reload', async () => {
    await open('/deleted', 'one');
    await append('/deleted', '-draft');
    await stage.client.delete('/deleted', -1);
    await stage.page.reload();
    await button('Review and save').click();
    await confirm('Create znode');
    expect(await valueOf('/deleted')).toBe('one-draft');
  });

  test('keep a masked value out of storage, and are merged after it is revealed again', async () => {
    await open('/secrets/db', 'password=old\n');
    await button('Reveal value').click();
    await append('/secrets/db', 'token=mine');
    expect((await stored()).join()).not.toContain('/secrets');
    await go('/live');
    await set('/secrets/db', 'password=theirs\n');
    await go('/secrets/db');
    await shows('Reveal the value to continue');
    await button('Reveal value').click();
    await shows('mine');
    await button('Compare').click();
    await confirm('Merge and save');
    expect(await valueOf('/secrets/db')).toBe('password=theirs\ntoken=mine');
  });

  test('survive an expired login, are hidden from the next user, and are cleared on logout', async () => {
    const { page, running } = stage;
    await open('/login', 'one');
    await append('/login', '-draft');
    for (const [name, text] of [
      ['bob', 'one'],
      ['ann', 'one-draft'],
    ] as const) {
      await page.goto('about:blank');
      await page.context().clearCookies();
      await page.request.post(`${running.url}/api/login`, { data: { name, password: passwordOf(name) } });
      await go('/login');
      await valueText(page, '/login').getByText(text, { exact: true }).waitFor();
    }
    await page.getByRole('button', { name: /ann$/ }).click();
    await page.getByRole('menuitem', { name: /Log out.*Discards/ }).click();
    await page.waitForURL(/logged-out/);
    expect(await stored()).toEqual([]);
  });
});
