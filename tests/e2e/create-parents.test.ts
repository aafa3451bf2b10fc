import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { until } from '../support/wait';
import { axeFaults } from './axe';
import { pageUrl } from './pages';
import { sharedScene, type Scene } from './scene';

// Tests the editor of Create child, and creating a znode together with its missing parents.
let scene: Scene;
beforeAll(async () => {
  scene = await sharedScene();
});
afterAll(async () => {
  await scene?.stop();
});

// This browser behaviour does not depend on the server, so one server is enough.
describe('against our server', () => {
  const kind = 'zoodeck';

  const writer = () => scene.writers[kind];

  test('missing parents are named, created, and undone with the znode', async () => {
    await writer().create('/lacks');
    const { page, faults, close } = await scene.open({}, [/404/]);
    await page.goto(pageUrl(scene.console.url, kind, 'tree', '/lacks'));
    await page.getByRole('button', { name: 'Create child' }).first().click();
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel('Name').fill('x/y/leaf');
    await dialog.getByText('The missing parents /lacks/x and /lacks/x/y will be created too').waitFor();
    const submit = dialog.getByRole('button', { name: 'Create', exact: true });
    expect(await axeFaults(page)).toEqual([]);
    await submit.click();
    await page.getByText('Created /lacks/x/y/leaf').first().waitFor();
    await page.getByRole('region', { name: '/lacks/x/y/leaf' }).waitFor();
    expect(await writer().exists('/lacks/x/y/leaf')).toBe(true);

    await page.goto(pageUrl(scene.console.url, kind, 'changes'));
    await page.getByRole('row').filter({ hasText: 'Created path' }).getByText('/lacks/x/y/leaf').click();
    await page.getByRole('button', { name: 'Undo job…' }).click();
    await page.getByRole('button', { name: 'Undo 3 changes' }).click();
    await until('undone', async () => ((await writer().exists('/lacks/x')) ? undefined : true));
    expect(await writer().exists('/lacks')).toBe(true);
    expect(faults).toEqual([]);
    await close();
  });

  async function openCreate(path: string) {
    await writer().create(path);
    const opened = await scene.open({}, [/404/]);
    await opened.page.goto(pageUrl(scene.console.url, kind, 'tree', path));
    const button = opened.page.getByRole('button', { name: 'Create child' }).first();
    await button.waitFor();
    return { ...opened, button, dialog: opened.page.getByRole('dialog') };
  }

  test('a parent that the dialog has not named is not created', async () => {
    const { page, button, dialog, faults, close } = await openCreate('/unnamed');
    await writer().create('/unnamed/gone');
    await button.click();
    await dialog.getByLabel('Name').fill('gone/new/leaf');
    await dialog.getByText('The missing parent /unnamed/gone/new will').waitFor();
    await writer().remove('/unnamed/gone');
    await page.keyboard.press('Enter');
    await dialog.getByText('Nothing was created yet').waitFor();
    await dialog.getByText('The missing parents /unnamed/gone and /unnamed/gone/new will').waitFor();
    expect(await writer().exists('/unnamed/gone')).toBe(false);
    await page.keyboard.press('Enter');
    await page.getByText('Created /unnamed/gone/new/leaf').first().waitFor();
    expect(faults).toEqual([]);
    await close();
  });

  test('the editor takes over what was typed, checks it by its name, and leaves the form its keys', async () => {
    const { page, button, dialog, faults, close } = await openCreate('/typed');
    let release = (): void => undefined;
    const released = new Promise<void>((resolve) => (release = resolve));
    await page.route('**/_next/static/**/*.js', async (route) => {
      const response = await route.fetch();
      if ((await response.text()).includes('cm-scroller')) await released;
      await route.fulfill({ response });
    });
    await button.click();
    await dialog.getByLabel('Name').fill('app.yml');
    await page.keyboard.press('Tab');
    await dialog.locator('textarea:focus').waitFor();
    await page.keyboard.type('名称: [a b');
    for (const key of ['ArrowLeft', 'ArrowLeft']) await page.keyboard.press(key);
    release();
    const editor = dialog.locator('.cm-content:focus');
    await editor.waitFor();
    await page.keyboard.type(',');
    await dialog.locator('.cm-syntaxError').waitFor();
    expect(await axeFaults(page)).toEqual([]);
    const warning = dialog.getByText('1 value has invalid syntax');
    expect(await warning.count()).toBe(0);
    await page.keyboard.press('Control+Enter');
    await warning.waitFor();
    expect(await writer().exists('/typed/app.yml')).toBe(false);
    await page.keyboard.press('End');
    await page.keyboard.type(']');
    await dialog.locator('.cm-syntaxError').waitFor({ state: 'detached' });

    await page.keyboard.press('Control+f');
    await dialog.locator('.cm-search input:focus').waitFor();
    await page.keyboard.press('Escape');
    await editor.waitFor();
    await page.keyboard.press('Tab');
    await dialog.getByRole('group', { name: 'Value format' }).locator(':focus').waitFor();
    await page.keyboard.press('Shift+Tab');
    await editor.waitFor();
    await page.keyboard.press('Control+Enter');
    await page.getByText('Created /typed/app.yml').first().waitFor();
    expect((await writer().data('/typed/app.yml')).text).toBe('名称: [a, b]');
    expect(faults).toEqual([]);
    await close();
  });

  test('a missing path is created from its own not-found page', async () => {
    const { page, faults, close } = await scene.open({}, [/404/]);
    await page.goto(pageUrl(scene.console.url, kind, 'tree', '/nowhere/at/all'));
    await page.getByRole('button', { name: 'Create znode' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByText('The missing parents /nowhere and /nowhere/at will').waitFor();
    await dialog.getByRole('button', { name: 'Create', exact: true }).click();
    await until('made', async () => ((await writer().exists('/nowhere/at/all')) ? true : undefined));
    expect(faults).toEqual([]);
    await close();
  });
});
