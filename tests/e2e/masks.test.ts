import type { Locator, Page } from 'playwright-core';
import { describe, expect, test } from 'vitest';
import { pagePaths } from '@/lib/queries/paths';
import { axeFaultsLightAndDark } from './axe';
import { maskStage } from './mask-stage';
import { navigate } from './navigation';
import { beginEdit, valueText } from './pages';

const { running, client, create, treeUrl, openAs, openTab, addMask } = maskStage();

const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true });
const valueOf = async (path: string): Promise<string | undefined> =>
  (await client().getData(path)).value.data?.toString();
const patiently = { timeout: 60_000 };

/** Also reads attributes, such as the title that shows a value on hover. */
const waitUntilHidden = (page: Page): Promise<void> =>
  expect.poll(async () => /.{0,80}hunter/.exec(await page.content())?.[0], patiently).toBeUndefined();

describe('a new mask', () => {
  test('hides an open value, the Children table, and the value of a deleted znode', async () => {
    await create(['/a', ''], ['/a/key', 'hunter-key'], ['/a/gone', 'hunter-gone'], ['/a/plain', 'visible']);
    const value = await openAs('ann', treeUrl('/a/key'));
    const table = await openTab(value, treeUrl('/a', 'children'));
    const deleted = await openTab(value, treeUrl('/a/gone'));
    const pages = [value, table, deleted];
    for (const page of pages) await page.getByText('hunter').first().waitFor();
    await client().delete('/a/gone', -1);
    await deleted.getByText('This znode no longer exists').waitFor();
    await addMask(value, '/a/key');
    await addMask(value, '/a/gone');
    for (const page of pages) await waitUntilHidden(page);
    await table.getByText('visible').waitFor();
    await table.getByText('masked', { exact: true }).waitFor();
    await button(value, 'Reveal value').click();
    await value.getByText('hunter-key').waitFor();
  });

  test('hides values in changes, watches, search results and the terminal', async () => {
    await create(['/b', 'hunter-old']);
    const { url } = running();
    const watches = await openAs('ann', `${url}${pagePaths.watches('main')}?watch=%2Fb`);
    const api = `${url}/api/clusters/main`;
    const stateOf = async (): Promise<unknown> =>
      (await (await watches.request.get(`${api}/saved-watches`)).json()).watches[0]?.state;
    await expect.poll(stateOf, patiently).toBe('active');
    const data = Buffer.from('hunter-new').toString('base64');
    await watches.request.put(`${api}/data`, { data: { path: '/b', data, version: 0 } });
    const changes = await openTab(watches, `${url}${pagePaths.changes('main')}`);
    const search = await openTab(watches, `${url}${pagePaths.tree('main')}?search=true&in=%2Fb&text=-new`);
    const terminal = await openTab(watches, `${url}${pagePaths.commands('main')}`);
    await terminal.getByRole('textbox', { name: 'Command line' }).fill('get /b');
    await terminal.keyboard.press('Enter');
    const pages = [watches, changes, search, terminal];
    for (const page of pages) await page.getByText('hunter').first().waitFor();
    await addMask(watches, '/b');
    for (const page of pages) await waitUntilHidden(page);
    await search.getByText('1 masked value is not searched').waitFor();
  });

  test('compares again, and calls no changed value the same', async () => {
    await create(['/d', ''], ['/d/key', 'hunter-one'], ['/e', ''], ['/e/key', 'other']);
    const { url } = running();
    const page = await openAs(
      'ann',
      `${url}${pagePaths.compare('main', { left: 'tree:main:/d', right: 'tree:main:/e' })}`,
    );
    await page.getByText('hunter').first().waitFor();
    const data = Buffer.from('hunter-two').toString('base64');
    await page.request.put(`${url}/api/clusters/main/data`, { data: { path: '/d/key', data, version: 0 } });
    await addMask(page, '/d/key');
    // Ann may reveal, so the value is still compared.
    await page.getByRole('button', { name: /^\/key .*Masked/ }).waitFor();
    await page.getByText('1 znode differs.').waitFor();
    await waitUntilHidden(page);
    await page.goto(`${url}${pagePaths.changes('main')}`);
    await page.getByRole('row').filter({ hasText: '/d/key' }).getByText('Updated').click();
    await page.getByRole('dialog').getByText('Masked.').first().waitFor();
    expect(await page.getByRole('dialog').innerText()).not.toContain('same value');
  });

  test('hides a draft, which a user without reveal can continue as a replacement', async () => {
    await create(['/c', 'hunter']);
    const eve = await openAs('eve', treeUrl('/c'));
    await beginEdit(eve, '/c');
    await eve.keyboard.press('Control+a');
    await eve.keyboard.insertText('typed');
    await button(eve, 'Review and save').click();
    await eve.getByRole('dialog').getByText('hunter').first().waitFor();
    await addMask(await openAs('ann', 'about:blank'), '/c');
    await waitUntilHidden(eve);
    expect(await eve.evaluate(() => JSON.stringify(localStorage))).not.toContain('typed');
    await button(eve, 'Continue draft').click();
    await eve.locator('.cm-content:focus').waitFor();
    await eve.keyboard.press('Control+z');
    await button(eve, 'Review and save').click();
    await eve.getByRole('dialog').getByText('typed').waitFor();
    expect(await eve.content()).not.toContain('hunter');
    await button(eve, 'Save').click();
    await expect.poll(() => valueOf('/c'), patiently).toBe('typed');
  });
});

describe('a user without reveal', () => {
  async function enter(path: string, text: string): Promise<Page> {
    await create([path, 'hunter']);
    const page = await openAs('eve', treeUrl(path));
    await button(page, 'Replace value').click();
    await page.locator('.cm-content:focus').waitFor();
    await page.getByText('What you enter here replaces all of it.').waitFor();
    await page.keyboard.insertText(text);
    return page;
  }

  test('replaces a masked value, and undoes that', async () => {
    const page = await enter('/secrets/db', 'rotated');
    await navigate(page, treeUrl('/secrets'));
    await navigate(page, treeUrl('/secrets/db'));
    await valueText(page, '/secrets/db').getByText('rotated').waitFor();
    expect(await page.evaluate(() => JSON.stringify(localStorage))).not.toContain('rotated');
    await button(page, 'Review and save').click();
    await page.getByRole('dialog', { name: 'Replace the whole value of db?' }).getByText('rotated').waitFor();
    expect(await axeFaultsLightAndDark(page)).toEqual([]);
    await button(page, 'Save').click();
    await button(page, 'Replace value').waitFor();
    expect(await valueOf('/secrets/db')).toBe('rotated');
    await button(page, 'Undo').click();
    await page.getByText('Change undone').waitFor();
    expect(await valueOf('/secrets/db')).toBe('hunter');
    expect(await page.content()).not.toMatch(/hunter|rotated/);
  });

  test('is warned of an empty value, and overwrites another change only on purpose', async () => {
    const page = await enter('/secrets/raced', '');
    await button(page, 'Review and save').click();
    await page.getByText('Saving erases the masked value.').waitFor();
    await button(page, 'Cancel').click();
    await beginEdit(page, '/secrets/raced');
    await page.keyboard.insertText('mine');
    await client().setData('/secrets/raced', Buffer.from('hunter-theirs'), -1);
    await button(page, 'Compare').click();
    await page.getByText('Their change cannot be read').waitFor();
    expect(await button(page, 'Merge and save').isDisabled()).toBe(true);
    expect(await page.content()).not.toContain('hunter');
    await button(page, 'Overwrite theirs').click();
    await expect.poll(() => valueOf('/secrets/raced'), patiently).toBe('mine');
  });

  test('requests approval for a replacement', async () => {
    const eve = await enter('/secrets/live', 'approved-value');
    await button(eve, 'Review and save').click();
    await button(eve, 'Request approval').click();
    await eve.getByRole('main').getByText('Waiting for approval').waitFor();
    expect(await valueOf('/secrets/live')).toBe('hunter');
    const ann = await openAs('ann', `${running().url}${pagePaths.jobs('main')}`);
    await ann.getByRole('list', { name: 'Waiting for approval' }).getByRole('button').first().click();
    await button(ann, 'Approve').click();
    await eve.getByRole('main').getByText('Approved by ann').first().waitFor();
    await expect.poll(() => valueOf('/secrets/live'), patiently).toBe('approved-value');
    for (const page of [ann, eve]) expect(await page.content()).not.toContain('hunter');
  });
});
