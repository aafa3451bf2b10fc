import type { Page } from 'playwright-core';
import { describe, expect, test } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import { axeFaultsLightAndDark } from './axe';
import { providerPath, settingsOf, springConfig } from './everyday-data';
import { everydayStage, laptop, phone } from './everyday-stage';
import { overflowOf } from './pages';
import { chooseAction, menuItem, treeRow } from './znode-menu';

// Each test does one daily task in the tree, with no more steps than a file manager needs.
const { stage, create, exists, valueOf, open } = everydayStage();

const pane = (page: Page, path: string) => page.getByRole('region', { name: path, exact: true });
const dialog = (page: Page) =>
  page.getByRole('dialog').filter({ has: page.getByRole('button', { name: 'Cancel' }) });
const clipboardOf = (page: Page) => page.evaluate(() => navigator.clipboard.readText());
const withClipboard = { screen: { ...laptop, permissions: ['clipboard-read', 'clipboard-write'] } };

/** Opens the page on a znode, and clicks its row. */
async function select(path: string, options?: Parameters<typeof open>[1]): Promise<Page> {
  const page = await open(path, options);
  await page.getByRole('treeitem', { selected: true }).click();
  return page;
}

async function confirmByEnter(page: Page): Promise<void> {
  await dialog(page).waitFor();
  await page.keyboard.press('Enter');
}

describe('by keyboard and mouse', () => {
  test('F2, the name and Enter rename a znode', async () => {
    await create(springConfig('/renamed', ['orders']));
    const page = await select('/renamed/orders/server.port');
    await page.keyboard.press('F2');
    await page.keyboard.type('management.port');
    await page.keyboard.press('Enter');
    await pane(page, '/renamed/orders/management.port').waitFor();
    expect(await valueOf('/renamed/orders/management.port')).toBe('8080');
    expect(await exists('/renamed/orders/server.port')).toBe(false);
    await page.locator('[role=tree]:focus').waitFor();
  });

  test('a name that is taken or invalid is refused in place, and Escape keeps the old one', async () => {
    const page = await select('/config/payment/server.port');
    await page.keyboard.press('F2');
    const field = page.getByRole('textbox', { name: 'New name' });
    for (const [name, reason] of [
      ['logging.level.root', 'already taken'],
      ['a/b', 'cannot contain'],
      ['..', 'does not allow'],
      ['', 'Enter a name'],
    ] as const) {
      await field.fill(name);
      await page.keyboard.press('Enter');
      await page.getByRole('alert').getByText(reason).waitFor();
    }
    expect(await axeFaultsLightAndDark(page)).toEqual([]);
    await page.keyboard.press('Escape');
    await page.locator('[role=tree]:focus').waitFor();
    expect(await field.count()).toBe(0);
    expect(await exists('/config/payment/server.port')).toBe(true);
  });

  test('Delete and Enter remove a Dubbo provider, and the toast undoes it', async () => {
    const path = providerPath('Coupon', '10.20.3.14');
    await create({ [path]: '10.20.3.14' });
    const page = await select(path);
    await page.keyboard.press('Delete');
    // Once Dubbo is recognized, the plan has a warning, and an Enter from before it was shown does not count.
    await dialog(page).getByRole('button', { name: 'Delete 1 znode' }).and(page.locator(':focus')).waitFor();
    await page.keyboard.press('Enter');
    await expect.poll(() => exists(path)).toBe(false);
    await page.getByRole('button', { name: 'Undo', exact: true }).click();
    await expect.poll(() => exists(path)).toBe(true);
    expect(await valueOf(path)).toBe('10.20.3.14');
  });

  test('after a deletion the next row is selected, and Ctrl+Z undoes the last one', async () => {
    await create({ '/queue/qa': '', '/queue/qb': '', '/queue/qc': '', '/queue/qd': '' });
    const names = async () => (await stage.dev.getChildren('/queue')).value.children.sort();
    const page = await select('/queue/qb');
    for (const next of ['/queue/qc', '/queue/qd']) {
      await page.keyboard.press('Delete');
      await confirmByEnter(page);
      await pane(page, next).waitFor();
      await page.locator('[role=tree]:focus').waitFor();
    }
    expect(await names()).toEqual(['qa', 'qd']);
    await page.keyboard.press('Control+z');
    await expect.poll(names).toEqual(['qa', 'qc', 'qd']);
  });

  test('a large move that meets another client’s write says that it is incomplete, and can be undone', async () => {
    // This value keeps the move from being one transaction.
    const large = '1'.repeat(300_000);
    await create({ '/raced/from/kept': large, '/raced/from/written': '1', '/raced/to': '' });
    const page = await select('/raced/from');
    await page.keyboard.press('Control+x');
    await treeRow(page, 'to').click();
    await page.keyboard.press('Control+v');
    await page.getByText(/^3 znodes, /).waitFor();
    await stage.dev.setData('/raced/from/written', Buffer.from('2'), -1);
    await page.keyboard.press('Enter');
    await page.getByText('its copies are still at the destination').waitFor();
    await page.getByText('2 of 6 changes were made').waitFor();
    expect(await page.getByRole('button', { name: 'Plan again' }).count()).toBe(0);
    await page.getByRole('button', { name: 'Undo', exact: true }).click();
    await expect.poll(() => exists('/raced/to/from')).toBe(false);
    expect([await valueOf('/raced/from/kept'), await valueOf('/raced/from/written')]).toEqual([large, '2']);
  });

  test('a rename does not claim to have moved ephemerals', async () => {
    await create({ '/split/brokers/ids': '', '/split/brokers/topics': '' });
    await stage.dev.create('/split/brokers/ids/17', null, openAcl, 'ephemeral');
    const page = await select('/split/brokers/ids/17');
    await treeRow(page, '17').getByText('ephemeral').waitFor();
    await page.keyboard.press('F2');
    await page.getByText('An ephemeral cannot be renamed').waitFor();
    await treeRow(page, 'brokers').click();
    await page.keyboard.press('F2');
    await page.keyboard.type('servers');
    await page.keyboard.press('Enter');
    await dialog(page).getByText('they and their parents would stay at the old path').waitFor();
    await page.keyboard.press('Enter');
    await page.getByText('Partly moved brokers → servers').waitFor();
    expect([await exists('/split/brokers/ids/17'), await exists('/split/servers/topics')]).toEqual([
      true,
      true,
    ]);
  });

  test('a move out of a mask needs a confirmation, and the audit log of its source has it', async () => {
    await create({ '/secrets/token': 'hunter2' });
    const page = await select('/secrets/token');
    await page.keyboard.press('Control+x');
    await create({ '/staging/plain': '' }, stage.other);
    await page.goto(page.url().replace(/\/c\/dev\/.*/, '/c/staging/tree?path=/plain'));
    await page.getByRole('treeitem', { selected: true }).waitFor();
    await page.keyboard.press('Control+v');
    await dialog(page).getByText('1 masked value will not be masked at the new path').waitFor();
    await dialog(page).getByText('Write the masked values to a path without a mask').click();
    await dialog(page).getByRole('button', { name: /^Move/ }).click();
    await pane(page, '/plain/token').waitFor();
    const audit = await page.request.get(`${stage.running.url}/api/audit?cluster=dev&path=/secrets/token`);
    expect(await audit.text()).toMatch(/^(?=.*"act":"moveTree")(?=.*"act":"unmask")/s);
  });

  test('Ctrl+C, Ctrl+V and Enter duplicate a Kafka topic’s configuration', async () => {
    const page = await select('/kafka/config/topics/orders');
    await page.keyboard.press('Control+c');
    await page.keyboard.press('Control+v');
    await confirmByEnter(page);
    await pane(page, '/kafka/config/topics/orders-copy').waitFor();
    expect(await valueOf('/kafka/config/topics/orders-copy')).toBe(
      await valueOf('/kafka/config/topics/orders'),
    );
  });

  test('Ctrl+C, Ctrl+V and Enter copy a subtree to the same path of a cluster that lacks its parent', async () => {
    const page = await select('/config/payment');
    await page.keyboard.press('Control+c');
    await page.goto(page.url().replace(/\/c\/dev\/.*/, '/c/staging/tree?path=/'));
    await page.getByRole('treeitem', { selected: true }).waitFor();
    await page.keyboard.press('Control+v');
    await confirmByEnter(page);
    await pane(page, '/config/payment').waitFor();
    for (const [key, value] of Object.entries(settingsOf('payment')))
      expect(await valueOf(`/staging/config/payment/${key}`, stage.other)).toBe(value);
  });

  test('Ctrl+X, Ctrl+V and one confirmation move a subtree', async () => {
    await create({ ...springConfig('/cut', ['legacy']), '/cut/archive': '' });
    const page = await select('/cut/legacy');
    await page.keyboard.press('Control+x');
    await treeRow(page, 'archive').click();
    await page.keyboard.press('Control+v');
    await confirmByEnter(page);
    await pane(page, '/cut/archive/legacy').waitFor();
    expect(await valueOf('/cut/archive/legacy/server.port')).toBe('8080');
    expect(await exists('/cut/legacy')).toBe(false);
    // The cut is used up.
    await page.keyboard.press('Control+v');
    await page.getByText('Copy or cut a znode first').waitFor();
  });

  test('a drag and one confirmation move all selected znodes', async () => {
    await create({ '/dragged/one': '1', '/dragged/two': '2', '/dragged/target': '' });
    const page = await select('/dragged/one');
    await treeRow(page, 'two').click({ modifiers: ['Control'] });
    await treeRow(page, 'two').dragTo(treeRow(page, 'target'));
    await confirmByEnter(page);
    await pane(page, '/dragged/target').waitFor();
    expect((await stage.dev.getChildren('/dragged')).value.children).toEqual(['target']);
    expect([await valueOf('/dragged/target/one'), await valueOf('/dragged/target/two')]).toEqual(['1', '2']);
  });

  test('a reader’s keys change nothing, and say why', async () => {
    const page = await select('/config/payment/server.port', { user: 'rita' });
    await page.keyboard.press('Delete');
    await page.getByText('You don’t have permission to change this cluster').waitFor();
    await page.keyboard.press('F2');
    expect(await page.getByRole('textbox', { name: 'New name' }).count()).toBe(0);
    expect(await dialog(page).count()).toBe(0);
  });

  test('the row and the header have the same menu, which fits a laptop’s screen', async () => {
    const page = await select('/config/payment/server.port');
    await page.keyboard.press('Control+c');
    const items = async () => {
      await menuItem(page, 'Paste').waitFor();
      expect(await page.getByRole('menu').evaluate((menu) => menu.scrollHeight - menu.clientHeight)).toBe(0);
      const texts = await page.getByRole('menuitem').allInnerTexts();
      await page.keyboard.press('Escape');
      await page.getByRole('menu').waitFor({ state: 'detached' });
      return texts;
    };
    await treeRow(page, 'server.port').click({ button: 'right' });
    const ofRow = await items();
    await page.getByRole('button', { name: 'More actions' }).click();
    await menuItem(page, 'Tools').click();
    await menuItem(page, 'Quota…').waitFor();
    expect(await axeFaultsLightAndDark(page)).toEqual([]);
    await page.keyboard.press('ArrowRight');
    // The focus enters the submenu with the next frame.
    await menuItem(page, 'Search below').and(page.locator(':focus')).waitFor();
    await page.keyboard.press('ArrowLeft');
    await menuItem(page, 'Quota…').waitFor({ state: 'detached' });
    expect(await items()).toEqual(ofRow);
  });

  test('Copy value copies text as it is stored and bytes as Base64, but no masked value', async () => {
    await create({ '/secrets/copied': 'hunter2', '/secrets/other': '' });
    await stage.dev.create('/bytes', Buffer.from([0xff, 0, 1]), openAcl, 'persistent');
    const page = await select('/secrets/other', withClipboard);
    const copy = async (name: string, toast: string) => {
      await treeRow(page, name).click({ button: 'right' });
      await menuItem(page, 'Copy value').click();
      await page.getByText(toast).first().waitFor();
      return clipboardOf(page);
    };
    expect(await copy('bytes', 'Binary value copied as Base64')).toBe('/wAB');
    expect(await copy('copied', 'This value is masked')).toBe('/wAB');
    await create({ '/text': '{"a": 1}\n' });
    expect(await copy('text', 'Value copied')).toBe('{"a": 1}\n');
    await page.locator('[role=tree]:focus').waitFor();
  });

  test('Ctrl+F goes to the tree’s field, and the search keeps the keys typed while it loads', async () => {
    const page = await select('/config/payment/server.port');
    await page.keyboard.press('Control+f');
    await page.getByLabel('Find a name or /path').and(page.locator(':focus')).waitFor();
    await page.getByRole('button', { name: /^Search and replace/ }).click();
    await page.keyboard.type('db-1.shop');
    await expect.poll(() => page.getByLabel('Text to find').inputValue()).toBe('db-1.shop');
  });

  test('a click opens a folder, and a second click closes it', async () => {
    const page = await open('/');
    await treeRow(page, 'kafka').click();
    await treeRow(page, 'brokers').dblclick();
    await treeRow(page, 'topics').waitFor();
    // Going back to a folder that is open leaves it open.
    await treeRow(page, 'kafka').click();
    await pane(page, '/kafka').waitFor();
    expect(await treeRow(page, 'kafka').getAttribute('aria-expanded')).toBe('true');
    await treeRow(page, 'kafka').click();
    await treeRow(page, 'brokers').waitFor({ state: 'detached' });
  });

  test('the splitter follows the mouse and the arrow keys, and its place survives a reload', async () => {
    const page = await open('/config');
    const splitter = page.getByRole('separator', { name: 'Width of the tree' });
    const edge = async () => (await splitter.boundingBox())!.x;
    const start = await edge();
    await splitter.hover();
    await page.mouse.down();
    await page.mouse.move(800, 300);
    await page.mouse.up();
    await page.reload();
    await expect.poll(async () => Math.abs((await edge()) - 800)).toBeLessThan(6);
    await splitter.press('ArrowLeft');
    expect(await edge()).toBeLessThan(790);
    await splitter.dblclick();
    expect(await edge()).toBe(start);
  });
});

describe('by menu on a phone', () => {
  const onPhone = { screen: phone };
  const confirm = (page: Page) => dialog(page).locator('footer button').last().tap();

  test('a znode is renamed, duplicated, moved and deleted', async () => {
    await create({ '/phone/port': '8080', '/phone/old': '' });
    const page = await open('/phone/port', onPhone);
    await chooseAction(page, 'Rename');
    await page.getByRole('textbox', { name: 'New name' }).fill('http-port');
    await confirm(page);
    await pane(page, '/phone/http-port').waitFor();
    await chooseAction(page, 'Duplicate…');
    await confirm(page);
    await pane(page, '/phone/http-port-copy').waitFor();
    await chooseAction(page, 'Move to…');
    await dialog(page).getByRole('textbox').first().fill('/phone/old/port');
    await confirm(page);
    await pane(page, '/phone/old/port').waitFor();
    expect(await valueOf('/phone/old/port')).toBe('8080');
    await chooseAction(page, 'Delete…');
    await confirm(page);
    await pane(page, '/phone/old').waitFor();
    expect((await stage.dev.getChildren('/phone/old')).value.children).toEqual([]);
    expect((await stage.dev.getChildren('/phone')).value.children.sort()).toEqual(['http-port', 'old']);
  });

  test('rows are selected by taps, and deleted together', async () => {
    await create({ '/a-tapped': '1', '/b-tapped': '2' });
    const page = await open(undefined, onPhone);
    await treeRow(page, 'a-tapped').locator('[data-menu]').tap();
    await menuItem(page, 'Tools').tap();
    await menuItem(page, 'Quota…').waitFor();
    expect(await overflowOf(page)).toBe(0);
    await page.keyboard.press('Escape');
    await menuItem(page, 'Select').tap();
    await treeRow(page, 'b-tapped').tap();
    await page.getByRole('button', { name: 'Actions on the selection' }).tap();
    await menuItem(page, 'Delete…').tap();
    await confirm(page);
    await expect
      .poll(async () => [await exists('/a-tapped'), await exists('/b-tapped')])
      .toEqual([false, false]);
    // Their parent still exists, so the history must not say that it was deleted.
    await page.goto(`${stage.running.url}/c/dev/changes`);
    await page.getByRole('row', { name: /\/ Deleted children\W+2 znodes/ }).waitFor();
  });
});
