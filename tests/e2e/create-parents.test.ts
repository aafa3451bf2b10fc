import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { until } from '../support/wait';
import { axeFaults } from './axe';
import { pageUrl } from './pages';
import { sharedScene, type Scene } from './scene';

// Tests creating a znode together with its missing parents.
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

  test('missing parents are listed, created only after confirmation, and undone with the znode', async () => {
    await writer().create('/lacks');
    const { page, faults, close } = await scene.open({}, [/404/]);
    await page.goto(pageUrl(scene.console.url, kind, 'tree', '/lacks'));
    await page.getByRole('button', { name: 'Create child' }).first().click();
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel('Name').fill('x/y/leaf');
    await dialog.getByText('2 parents do not exist').waitFor();
    expect(await dialog.locator('[data-note] li').allInnerTexts()).toEqual(['/lacks/x', '/lacks/x/y']);
    const submit = dialog.getByRole('button', { name: 'Create', exact: true });
    expect(await submit.isDisabled()).toBe(true);
    await dialog.getByRole('switch', { name: 'Create them too' }).click();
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

  test('a missing path is created from its own not-found page', async () => {
    const { page, faults, close } = await scene.open({}, [/404/]);
    await page.goto(pageUrl(scene.console.url, kind, 'tree', '/nowhere/at/all'));
    await page.getByRole('button', { name: 'Create znode' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByText('2 parents do not exist').waitFor();
    await dialog.getByRole('switch', { name: 'Create them too' }).click();
    await dialog.getByRole('button', { name: 'Create', exact: true }).click();
    await until('made', async () => ((await writer().exists('/nowhere/at/all')) ? true : undefined));
    expect(faults).toEqual([]);
    await close();
  });
});
