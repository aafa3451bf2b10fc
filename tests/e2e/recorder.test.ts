import { execFile } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { promisify } from 'node:util';
import { unzipSync } from 'fflate';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ChangesResponse } from '@/lib/api/changes';
import type { RecorderView } from '@/lib/api/recorder';
import { MixedEnsemble } from '../support/ensemble-members';
import { apacheCliCommand } from '../support/member';
import { until } from '../support/wait';
import { Writer } from '../support/writer';
import { axeFaultsLightAndDark } from './axe';
import { pageUrl, valueText } from './pages';
import { setStage, type Stage } from './scene';

// Tests the recorder in the browser. Another user changes znodes on three Apache members with Apache's zkCli.

const run = promisify(execFile);
let ensemble: MixedEnsemble;
let stage: Stage;
let writer: Writer;

beforeAll(async () => {
  ensemble = await MixedEnsemble.start({ kinds: ['apache', 'apache', 'apache'], isSteady: true });
  const connect = ensemble.members.map(({ address }) => address).join();
  stage = await setStage([], { config: `clusters:\n  - { id: prod, connect: "${connect}" }\n` });
  writer = new Writer(ensemble.member(1).port);
});
afterAll(async () => {
  await stage?.stop();
  await ensemble?.stop();
});

const shells = new Set<string>();

/**
 * Types the lines into one zkCli shell, so that they share a session. Like a real user, it leaves the shell open for a
 * moment.
 */
async function zkCli(...lines: string[]): Promise<void> {
  const [program, ...args] = apacheCliCommand(ensemble.member(2).address, []);
  const shell = run(program, args);
  shell.child.stdin!.write(`${lines.join('\n')}\n`);
  const session = await until('the console knows where the shell is', async () => {
    const reply = await fetch(`${stage.console.url}/api/clusters/prod/changes?by=others`);
    const { changes } = (await reply.json()) as ChangesResponse;
    // The last change may be another's: zkCli exits without closing its session, so its ephemerals are deleted later.
    const sessions = changes.flatMap(
      ({ session = null, client = null }) => (client === null ? null : session) ?? [],
    );
    return sessions.find((one) => !shells.has(one));
  });
  shells.add(session);
  shell.child.stdin!.end();
  await shell;
}

async function inPage(work: (page: Page) => Promise<void>): Promise<void> {
  const { page, faults, close } = await stage.open({}, [/404/]);
  await work(page);
  expect(faults).toEqual([]);
  await close();
}

const rowOf = (page: Page, what: string, path: string) =>
  page
    .getByRole('row')
    .filter({ hasText: what })
    .filter({ has: page.getByText(path, { exact: true }) })
    .first();

/** Clicks the path, because other parts of a row are links and buttons. */
const openRow = (page: Page, what: string, path: string) =>
  rowOf(page, what, path).getByText(path, { exact: true }).click();

test('one click starts recording all clients’ changes, after the page explains the cost', async () => {
  await inPage(async (page) => {
    await page.goto(pageUrl(stage.console.url, 'prod', 'changes'));
    const offer = page.getByRole('region', {
      name: 'Changes by other clients are recorded only for watches',
    });
    await offer.getByText(/^The leader sends its whole tree once/).waitFor();
    await offer.getByText(/regardless of their ACLs/).waitFor();
    expect(await axeFaultsLightAndDark(page)).toEqual([]);
    await offer.getByRole('button', { name: 'Start recording' }).click();
    await page.getByRole('button', { name: 'Recording', exact: true }).waitFor();
  });
  const reply = await fetch(`${stage.console.url}/api/clusters/prod/recorder`);
  expect(((await reply.json()) as RecorderView).state).toBe('level');
});

test('a deletion by zkCli is explained and undone in three clicks', async () => {
  await zkCli(
    'create /config',
    'create /config/prod',
    'create /config/prod/limits 100',
    'create /config/prod/db jdbc:mysql://primary/orders',
    'create /config/prod/db/user app',
    'create /config/prod/db/pool 20',
  );
  await zkCli('set /config/prod/limits 0', 'deleteall /config/prod/db');
  await inPage(async (page) => {
    const dialog = page.getByRole('dialog');
    await page.goto(pageUrl(stage.console.url, 'prod', 'overview'));
    await page.getByRole('navigation').getByRole('link', { name: 'Changes', exact: true }).click();
    await openRow(page, 'Deleted subtree', '/config/prod/db');
    // The dialog shows the time, client address, session, old value and the client's other changes.
    await dialog
      .getByText(/\d\d:\d\d:\d\d\.\d{3}$/)
      .first()
      .waitFor();
    await dialog
      .getByText(/^127\.0\.0\.1/)
      .first()
      .waitFor();
    await dialog.getByText(/^0x[0-9a-f]{13,16}$/).waitFor();
    await dialog.getByText('jdbc:mysql://primary/orders').waitFor();
    await dialog.getByRole('button', { name: 'Updated: /config/prod/limits' }).waitFor();
    expect(await axeFaultsLightAndDark(page)).toEqual([]);
    await dialog.getByRole('button', { name: 'Restore 3 znodes…' }).click();
    await dialog.getByText('3 znodes to create').waitFor();
    await dialog.getByRole('button', { name: 'Restore', exact: true }).click();
    await page.getByText('Restored 3 znodes').waitFor();
    await rowOf(page, 'Deleted subtree', '/config/prod/db')
      .getByRole('link', { name: /^Undone at / })
      .waitFor();
    await openRow(page, 'Deleted subtree', '/config/prod/db');
    await dialog.getByText('jdbc:mysql://primary/orders').waitFor();
    // The dialog shows the cached details until it has loaded them again.
    await dialog.getByRole('button', { name: /^Undo (change|deletion)/ }).waitFor({ state: 'detached' });
  });
  expect((await writer.data('/config/prod/db')).text).toBe('jdbc:mysql://primary/orders');
  expect((await writer.data('/config/prod/db/pool')).text).toBe('20');
  expect((await writer.data('/config/prod/limits')).text).toBe('0');
});

test('all changes of one session are undone as one plan', async () => {
  await zkCli('create /shop a', 'create /shop/cart b', 'create /shop/old c');
  await zkCli('set /shop x', 'create /shop/new y', 'delete /shop/old');
  await inPage(async (page) => {
    const dialog = page.getByRole('dialog');
    await page.goto(pageUrl(stage.console.url, 'prod', 'changes'));
    await openRow(page, 'Deleted', '/shop/old');
    await dialog.getByRole('link', { name: 'Show all', exact: true }).click();
    await page.waitForURL(/session=0x/);
    await page.getByText('3 changes', { exact: true }).waitFor();
    await page.getByRole('button', { name: 'Undo these changes…' }).click();
    await dialog.getByText('1 znode to create · 1 value to set · 1 znode to delete').waitFor();
    const session = new URL(page.url()).searchParams.get('session')!;
    await dialog.getByRole('heading', { name: `Undo 3 changes by session ${session}` }).waitFor();
    await dialog.getByRole('button', { name: 'Undo 3 changes', exact: true }).click();
    await page.getByText('Undid 3 changes').waitFor();
  });
  expect((await writer.data('/shop')).text).toBe('a');
  expect((await writer.data('/shop/old')).text).toBe('c');
  expect(await writer.exists('/shop/new')).toBe(false);
  expect((await writer.data('/shop/cart')).text).toBe('b');
});

test('a list and a plan warn if they start before the history does', async () => {
  await inPage(async (page) => {
    const missing = /Changes from before the start of the history are missing/;
    await page.goto(`${pageUrl(stage.console.url, 'prod', 'changes')}?path=/shop&kinds=set&from=1000`);
    await page.getByRole('note').getByText(missing).waitFor();
    await page.getByRole('button', { name: 'Undo these changes…' }).click();
    await page.getByRole('dialog').getByRole('note').getByText(missing).waitFor();
    expect(await axeFaultsLightAndDark(page)).toEqual([]);
  });
});

test('a value that its ACL hides from the console stays hidden in the history', async () => {
  await zkCli('addauth digest alice:x', 'create /closed hunter2 auth::cdrwa', 'delete /closed');
  await inPage(async (page) => {
    const dialog = page.getByRole('dialog');
    await page.goto(pageUrl(stage.console.url, 'prod', 'changes'));
    await openRow(page, 'Deleted', '/closed');
    await dialog.getByText('The console has no permission to read it.').waitFor();
    expect(await page.getByText('hunter2').count()).toBe(0);
  });
});

test('shows the tree as it was before a change, and restores a subtree from there', async () => {
  await zkCli('create /site one', 'create /site/page two');
  await zkCli('set /site/page broken', 'create /site/extra');
  await inPage(async (page) => {
    const dialog = page.getByRole('dialog');
    await page.goto(pageUrl(stage.console.url, 'prod', 'changes'));
    await openRow(page, 'Updated', '/site/page');
    await dialog.getByRole('button', { name: 'More', exact: true }).click();
    await page.getByRole('menuitem', { name: 'Show the tree before this change' }).click();
    const past = page.getByRole('region', { name: 'The tree at' });
    await past.getByText(/read-only/).waitFor();
    await valueText(page, '/site/page').getByText('two').waitFor();
    await page.getByRole('treeitem', { name: /^site/ }).click();
    await page.getByRole('region', { name: '/site', exact: true }).waitFor();
    expect(await page.getByRole('treeitem', { name: /^extra/ }).count()).toBe(0);
    expect(await axeFaultsLightAndDark(page)).toEqual([]);
    await past.getByRole('button', { name: 'Restore…' }).click();
    await dialog.getByText('1 value to set · 1 znode to delete').waitFor();
    await dialog.getByRole('button', { name: 'Restore', exact: true }).click();
    await past.waitFor({ state: 'detached' });
  });
  await until('the old value', async () =>
    (await writer.data('/site/page')).text === 'two' ? true : undefined,
  );
  expect(await writer.exists('/site/extra')).toBe(false);
});

test('repeats are one row that the keyboard expands, and a path and ephemerals can be hidden', async () => {
  const writes = [1, 2, 3, 4].map((count) => `set /busy/count {"count":${count}}`);
  await zkCli('create /busy', 'create /busy/count {"count":0}', 'create -e /busy/lock', ...writes);
  await inPage(async (page) => {
    await page.goto(`${pageUrl(stage.console.url, 'prod', 'changes')}?path=/busy`);
    const rows = page.getByRole('row');
    const repeats = rows.filter({ hasText: '×4' });
    await repeats.getByTitle('count: 3 → 4').waitFor();
    await rowOf(page, 'Created', '/busy/lock').waitFor();
    await page.getByRole('button', { name: 'Hide', exact: true }).click();
    await page.getByRole('switch', { name: 'Hide ephemeral znodes' }).click();
    await page.keyboard.press('Escape');
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    await page.getByText('6 changes', { exact: true }).waitFor();
    expect(await rows.count()).toBe(3);

    const grid = page.getByRole('grid', { name: 'Changes' });
    for (const key of ['Home', 'ArrowRight', 'ArrowDown', 'ArrowDown']) await grid.press(key);
    await rows.getByTitle('count: 0 → 1').waitFor();
    expect(await axeFaultsLightAndDark(page)).toEqual([]);
    await grid.press('Enter');
    await page.getByRole('dialog').getByText('{"count":2}').waitFor();
    await page.getByRole('button', { name: 'More', exact: true }).click();
    await page.getByRole('menuitem', { name: 'Hide this path from the list' }).click();
    await page.waitForURL(({ searchParams }) => searchParams.get('hide') === '/busy/count');
    await page.reload();
    await page.getByText('1 change', { exact: true }).waitFor();
    await rowOf(page, 'Created', '/busy').waitFor();
  });
});

test('downloads data folders from before a change, after listing the changes they lack', async () => {
  await zkCli('create /wanted', 'create /unwanted', 'create /unwanted/too');
  await inPage(async (page) => {
    await page.goto(`${pageUrl(stage.console.url, 'prod', 'changes')}?path=/unwanted`);
    await openRow(page, 'Created', '/unwanted');
    await page.getByRole('button', { name: 'More', exact: true }).click();
    await page.getByRole('menuitem', { name: 'Download data folders from before this change' }).click();
    const dialog = page.getByRole('dialog', { name: 'Download data folders' });
    await dialog.getByRole('button', { name: 'Build folders' }).click();
    const link = dialog.getByRole('link', { name: /^Download ZIP/ });
    await link.and(page.locator(':focus')).waitFor();
    await dialog.getByRole('link', { name: 'Open the steps to install these folders' }).waitFor();
    const lost = await dialog.getByRole('region', { name: 'Lost changes by subtree' }).innerText();
    expect(lost.match(/\/\w*wanted\S*/g)).toEqual(['/unwanted', '/unwanted/too']);
    expect(await axeFaultsLightAndDark(page)).toEqual([]);
    const [download] = await Promise.all([page.waitForEvent('download'), link.click()]);
    const files = unzipSync(await readFile(await download.path()));
    expect(Object.keys(files).filter((name) => name.endsWith('myid'))).toEqual([
      '1/myid',
      '2/myid',
      '3/myid',
    ]);
    const snapshot = Object.entries(files).find(([name]) => name.startsWith('3/version-2/snapshot.'))![1];
    expect(
      Buffer.from(snapshot)
        .toString('latin1')
        .match(/\/(un)?wanted/g),
    ).toEqual(['/wanted']);
  });
});
