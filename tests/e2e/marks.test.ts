import { readFile } from 'node:fs/promises';
import { gunzipSync } from 'node:zlib';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { MemberKind } from '../support/member';
import { until } from '../support/wait';
import { axeFaultsLightAndDark } from './axe';
import { screens, overflowOf } from './pages';
import { inTree as workInTree, readOnlyCluster, sharedScene, type Scene } from './scene';
import { menuItem, treeRow as row } from './znode-menu';

// Tests selecting many znodes in the tree, by pointer and by keyboard, and bulk actions on them.
let scene: Scene;
beforeAll(async () => {
  scene = await sharedScene();
});
afterAll(async () => {
  await scene?.stop();
});

const inTree = (
  cluster: string,
  path: string,
  work: (page: Page) => Promise<void>,
  expected: readonly RegExp[] = [],
) => workInTree(scene, cluster, path, work, {}, expected);

const bar = (page: Page, count: number) => page.getByRole('toolbar', { name: `${count} selected` });
async function chooseForSelection(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: 'Actions on the selection' }).click();
  await menuItem(page, name).click();
}
/** Returns only the names, because the rest of a row loads later. */
const selected = async (page: Page) =>
  (await page.getByRole('treeitem', { selected: true }).allInnerTexts()).map((text) => text.split('\n')[0]);

async function family(kind: MemberKind, root: string, names: readonly string[]) {
  await scene.writers[kind].create(root, 'x');
  for (const name of names) await scene.writers[kind].create(`${root}/${name}`, 'x');
}

// This browser behaviour does not depend on the server, so one server is enough.
describe('against Apache’s server', () => {
  const kind = 'apache';

  const writer = () => scene.writers[kind];

  test('Ctrl-click and Shift-click select znodes, and one job deletes the selection', async () => {
    await family(kind, '/clicked', ['ca', 'cb', 'cc', 'cd', 'ce']);
    await inTree(
      kind,
      '/clicked/ca',
      async (page) => {
        const before = await row(page, 'cb').boundingBox();
        await row(page, 'cb').click({ modifiers: ['Control'] });
        await bar(page, 2).waitFor();
        expect(await selected(page)).toEqual(['ca', 'cb']);
        expect(await row(page, 'cb').boundingBox()).toEqual(before);
        // The open znode does not change.
        expect(await row(page, 'ca').getAttribute('aria-current')).toBe('true');
        await row(page, 'cd').click({ modifiers: ['Shift'] });
        await bar(page, 3).waitFor();
        await row(page, 'cc').click({ modifiers: ['Control'] });
        expect(await selected(page)).toEqual(['cb', 'cd']);
        // The selection survives a refresh, and drops a znode that another client deletes.
        await writer().create('/clicked/cf', 'x');
        await row(page, 'cf').waitFor();
        await row(page, 'cf').click({ modifiers: ['Control'] });
        await writer().create('/clicked/cg', 'x');
        await row(page, 'cg').waitFor();
        await writer().remove('/clicked/cg');
        await bar(page, 3).waitFor();
        await writer().remove('/clicked/cf');
        await bar(page, 2).waitFor();

        await row(page, 'cd').click({ button: 'right' });
        await menuItem(page, 'Delete…').click();
        await page.getByText('This deletes 2 znodes').waitFor();
        await page.getByRole('button', { name: 'Delete 2 znodes' }).click();
        await until('deleted', async () =>
          (await writer().exists('/clicked/cb')) || (await writer().exists('/clicked/cd')) ? undefined : true,
        );
        await bar(page, 2).waitFor({ state: 'detached' });
        expect(await writer().exists('/clicked/cc')).toBe(true);
      },
      [/404/],
    );
  });

  test('Space, Shift with arrows and Ctrl+A select by keyboard, and Escape clears', async () => {
    await family(kind, '/keyed', ['ka', 'kb', 'kc', 'kd']);
    await inTree(kind, '/keyed/ka', async (page) => {
      await page.getByRole('tree').focus();
      await page.keyboard.press('Space');
      await bar(page, 1).waitFor();
      await page.keyboard.press('Space');
      await bar(page, 1).waitFor({ state: 'detached' });
      await page.keyboard.press('Shift+ArrowDown');
      await page.keyboard.press('Shift+ArrowDown');
      await page.keyboard.press('Shift+ArrowDown');
      await page.keyboard.press('Shift+ArrowUp');
      await bar(page, 3).waitFor();
      expect(await selected(page)).toEqual(['ka', 'kb', 'kc']);
      await page.keyboard.press('Control+a');
      await bar(page, 4).waitFor();
      await page.keyboard.press('Escape');
      await bar(page, 4).waitFor({ state: 'detached' });
      expect(await selected(page)).toEqual(['kc']);
      for (const key of ['Space', 'ArrowUp', 'ArrowUp', 'Space']) await page.keyboard.press(key);
      await page.getByRole('region', { name: '/keyed/ka' }).waitFor();
      expect(await selected(page)).toEqual(['ka', 'kc']);
    });
  });

  test('selected znodes are exported as one file, get a new ACL, and are copied below one parent', async () => {
    await family(kind, '/acted', ['ea', 'eb']);
    await writer().create('/acted-target', 'x');
    await inTree(
      kind,
      '/acted/ea',
      async (page) => {
        await row(page, 'eb').click({ modifiers: ['Control'] });

        const download = page.waitForEvent('download');
        await chooseForSelection(page, 'Export…');
        await page.getByRole('button', { name: 'Export', exact: true }).click();
        const file = gunzipSync(await readFile(await (await download).path())).toString();
        const paths = file.split('\n').flatMap((line) => /"path":"([^"]+)"/.exec(line)?.[1] ?? []);
        expect(paths).toEqual(['/ea', '/eb']);

        await chooseForSelection(page, 'Set ACL…');
        const dialog = page.getByRole('dialog');
        await dialog.getByRole('combobox', { name: 'ACL' }).click();
        await page.getByRole('option', { name: 'Read-only for everyone' }).click();
        await dialog.getByRole('button', { name: 'Review changes' }).click();
        await page.getByText('2 ACLs to set').waitFor();
        await page.getByRole('switch').click();
        await page.getByRole('button', { name: 'Set 2 ACLs' }).click();
        await until('the ACL', async () =>
          (await writer().acl('/acted/eb'))[0]?.perms === 1 ? true : undefined,
        );

        await chooseForSelection(page, 'Duplicate…');
        await page.getByLabel('Parent path').fill('/acted-target');
        await page.getByRole('button', { name: 'Copy 2 znodes' }).click();
        await until('copied', async () => ((await writer().exists('/acted-target/eb')) ? true : undefined));
        await page.getByRole('region', { name: '/acted-target' }).waitFor();
      },
      [/404/],
    );
  });
});

test('a read-only cluster allows export, but disables changes', async () => {
  await family('apache', '/only-read', ['ra', 'rb']);
  await inTree(readOnlyCluster, '/only-read/ra', async (page) => {
    await row(page, 'rb').click({ modifiers: ['Control'] });
    await page.getByRole('button', { name: 'Actions on the selection' }).click();
    for (const [name, disabled] of [
      [/^Delete…/, 'true'],
      [/^Move to…/, 'true'],
      [/^Set ACL…/, 'true'],
      [/^Export…/, null],
      [/^Copy$/, null],
    ] as const) {
      expect([name, await menuItem(page, name).getAttribute('aria-disabled')]).toEqual([name, disabled]);
    }
    await menuItem(page, /^Delete…/).click({ force: true });
    expect(await page.getByRole('dialog').count()).toBe(0);
  });
});

test.each(screens)('the selection is accessible in $locale at $viewport.width pixels', async (screen) => {
  const { page, faults, close } = await scene.open(screen);
  await page.goto(`${scene.console.url}/c/zoodeck/tree`);
  // Skip status rows (loading, no children), which are not znodes.
  await page
    .locator('[role=treeitem][aria-level="2"][aria-posinset]')
    .first()
    .click({ modifiers: ['Control'] });
  await page.getByRole('toolbar').waitFor();
  expect(await axeFaultsLightAndDark(page)).toEqual([]);
  expect(await overflowOf(page)).toBe(0);
  expect(faults).toEqual([]);
  await close();
});
