import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { pagePaths } from '@/lib/queries/paths';
import { runToEnd } from '../support/child';
import { describeMatrix } from '../support/extended';
import { memberKinds } from '../support/member';
import { axeFaultsLightAndDark } from './axe';
import { replaceValue } from './pages';
import { inTree, sharedScene, type Scene } from './scene';

let scene: Scene;
beforeAll(async () => {
  scene = await sharedScene();
});
afterAll(() => scene?.stop());

const permissions = ['clipboard-read', 'clipboard-write'];
const lineOf = (page: Page) => page.getByRole('textbox', { name: 'Command line' });

/** Returns when the terminal is ready again, or asks for confirmation. */
async function enter(page: Page, text: string): Promise<void> {
  await lineOf(page).fill(text);
  await lineOf(page).press('Enter');
  await page.getByPlaceholder('Running…').waitFor({ state: 'detached' });
}

/** Copies the last command in the element, and runs it in a shell that has Apache's zkCli.sh. */
async function runCopied(within: Locator): Promise<void> {
  const button = within.getByRole('button', { name: 'Copy for zkCli.sh' }).last();
  await within.page().evaluate(() => navigator.clipboard.writeText(''));
  await button.click();
  const copied = () => within.page().evaluate(() => navigator.clipboard.readText());
  await expect.poll(copied).toMatch(/^zkCli\.sh -server 127\.0\.0\.1:/);
  const env = {
    PATH: `/usr/share/zookeeper/bin:${process.env.PATH}`,
    LC_ALL: 'C.UTF-8',
    CLIENT_JVMFLAGS: '-XX:TieredStopAtLevel=1',
  };
  await runToEnd('sh', ['-c', await copied()], { env });
}

describeMatrix(memberKinds, { extended: ['zoodeck'] })('on %s', (kind) => {
  test('the terminal completes paths, reads, watches, writes and keeps a history', async () => {
    const writer = scene.writers[kind];
    const { page, faults, close } = await scene.open({}, [/status of 404.*shop%2Fnew/]);
    await page.goto(scene.console.url + pagePaths.commands(kind));
    const line = lineOf(page);
    const log = page.getByRole('log');
    await enter(
      page,
      '# it\'s a runbook\r\nhelp\r\n\r\nzkCli.sh create /shop\ncreate /shop/cart "<b>two</b> apples"\nruok',
    );
    await log.getByText('Deletes a subtree, after a plan').waitFor();
    await log.getByText('imok').waitFor();
    await line.fill('get -w /shop/c');
    await line.press('Tab');
    await expect.poll(() => line.inputValue()).toBe('get -w /shop/cart');
    await line.press('Enter');
    await log.getByText('<b>two</b> apples', { exact: true }).waitFor();
    await writer.set('/shop/cart', 'pears');
    await log.getByText('type:NodeDataChanged path:/shop/cart').waitFor();
    await enter(page, 'stat -w /shop/new');
    await writer.create('/shop/new');
    await log.getByText('type:NodeCreated path:/shop/new').waitFor();
    await enter(page, 'addWatch /shop');
    await writer.remove('/shop/new');
    await log.getByText('type:NodeDeleted path:/shop/new').waitFor();

    await enter(page, 'removewatches -r /shop\nls /shop');
    await log.getByRole('link', { name: 'cart', exact: true }).click();
    await page.getByRole('textbox', { name: 'Value of /shop/cart' }).getByText('pears').waitFor();
    await page.goBack();
    await log.getByText('The watch was removed.').waitFor();

    await enter(page, 'deleteall /shop');
    await page.getByRole('alert').getByText(`Run this plan on ${kind}?`).waitFor();
    expect(await axeFaultsLightAndDark(page)).toEqual([]);
    await line.press('Escape');
    await log.getByText('Nothing was changed.').waitFor();
    expect(await writer.exists('/shop/cart')).toBe(true);
    await enter(page, 'deleteall /shop');
    await enter(page, 'yes');
    await log.getByText('The change is in the history.').waitFor();
    expect(await writer.exists('/shop')).toBe(false);

    await page.reload();
    await line.press('ArrowUp');
    await line.press('ArrowUp');
    expect(await line.inputValue()).toBe('ls /shop');
    expect(await page.evaluate(() => JSON.stringify(localStorage))).not.toContain('apples');
    expect(faults).toEqual([]);
    await close();
  });
});

test('a copied command has the same effect in Apache’s zkCli.sh', async () => {
  const writer = scene.writers.apache;
  // The console rejects every command on this cluster, so only the copied command can have made the change.
  const { page, close } = await scene.open({ permissions });
  await page.goto(scene.console.url + pagePaths.commands('apache-read-only'));
  const copy = async (line: string): Promise<void> => {
    await enter(page, line);
    await runCopied(page.getByRole('log'));
  };
  await copy(`create '/a b' "-it's \\"$HOME\\" * 中\n;" world:anyone:rwa`);
  expect((await writer.data('/a b')).text).toBe(`-it's "$HOME" * 中\n;`);
  expect(await writer.acl('/a b')).toMatchObject([{ perms: 19 }]);
  await copy(`set '/a b' '"quoted"' 0`);
  expect(await writer.data('/a b')).toEqual({ text: '"quoted"', version: 1 });
  await copy(`setquota -n 5 -B 90 '/a b'`);
  expect((await writer.data('/zookeeper/quota/a b/zookeeper_limits')).text).toMatch(
    /count=5.*byteHardLimit=90/,
  );
  await copy(`rmr '/a b'`);
  expect(await writer.exists('/a b')).toBe(false);
  await close();
});

test('dialogs show an equivalent command that Apache’s zkCli.sh can run', async () => {
  const writer = scene.writers.zoodeck;
  await writer.create('/same', 'old');
  const work = async (page: Page): Promise<void> => {
    const dialog = page.getByRole('dialog');
    const runInstead = async (line: string): Promise<void> => {
      await dialog.getByText(/^(Details|Show zkCli command)$/).click();
      await dialog.getByText(line, { exact: true }).waitFor();
      await runCopied(dialog);
    };
    await page.getByRole('button', { name: 'Create child' }).first().click();
    await dialog.getByLabel('Name', { exact: true }).fill('child');
    await runInstead("create /same/child ''");
    expect(await axeFaultsLightAndDark(page)).toEqual([]);
    expect((await writer.data('/same/child')).text).toBe('');
    await dialog.getByRole('button', { name: 'Cancel' }).click();
    await replaceValue(page, '/same', 'new value');
    await page.getByRole('button', { name: 'Review and save' }).click();
    await runInstead("set -v 0 /same 'new value'");
    expect((await writer.data('/same')).text).toBe('new value');
  };
  await inTree(scene, 'zoodeck', '/same', work, { permissions });
});
