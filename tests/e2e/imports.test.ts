import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Browser, Route } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { JobView } from '@/lib/api/jobs';
import { closePages, openPage, sharedBrowser } from '../support/browser';
import { startConsole, type RunningConsole } from '../support/console';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';
import { Writer } from '../support/writer';
import { pageUrl } from './pages';
import { chooseAction } from './znode-menu';

/** Tests importing exports back to their original path, and importing users' own files. */

let running: RunningConsole;
let browser: Browser;
beforeAll(async () => {
  [running, browser] = await Promise.all([startConsole(), sharedBrowser()]);
});
afterAll(() => Promise.all([closePages(), running?.stop()]));

const acl = [{ scheme: 'world', id: 'anyone', permissions: ['READ', 'WRITE', 'CREATE', 'DELETE', 'ADMIN'] }];
/** Builds an export of /big in the console's format. */
function exportOf(values: Readonly<Record<string, Buffer>>): Buffer {
  const nodes = Object.entries({ '': Buffer.alloc(0), ...values }).map(([path, data]) => ({
    path,
    data: data.toString('base64'),
    acl,
  }));
  const head = {
    format: 'zoodeck',
    version: 1,
    cluster: 'local',
    root: '/big',
    at: '2026-01-01T00:00:00.000Z',
  };
  const end = { end: true, nodes: nodes.length, unreadable: 0, unreadablePaths: [] };
  return Buffer.from([head, ...nodes, end].map((line) => `${JSON.stringify(line)}\n`).join(''));
}

test('a large export is imported to its original path, and a plan names its only change', async () => {
  const writer = new Writer(running.serverPort);
  const { page, faults, close } = await openPage(browser);
  const dialog = page.getByRole('dialog');
  const choose = async (buffer: Buffer) => {
    await page.goto(pageUrl(running.url, 'local', 'tree', '/'));
    await chooseAction(page, 'Import…');
    const file = { name: 'big.jsonl', mimeType: 'application/x-ndjson', buffer };
    await dialog.getByLabel('File', { exact: true }).setInputFiles(file);
    const to = dialog.getByLabel('Into path');
    await until('its own path is offered', async () => (await to.inputValue()) === '/big' || undefined);
    await dialog.getByRole('button', { name: 'Review changes' }).click();
  };
  const values = Object.fromEntries(
    Array.from({ length: 12 }, (_, index) => [`/n${index}`, Buffer.alloc(900_000, `value ${index} `)]),
  );
  await choose(exportOf(values));
  await dialog.getByText('13 znodes to create').waitFor();
  await dialog.getByRole('button', { name: 'Import', exact: true }).click();
  await page.getByText('Imported with 13 changes').waitFor();
  expect((await writer.data('/big/n11')).text).toHaveLength(900_000);
  await choose(exportOf({ '/n3': Buffer.from('changed') }));
  await dialog.getByText('1 value to set').waitFor();
  await dialog.getByText('/big/n3').waitFor();
  expect(faults).toEqual([]);
  await close();
});

test('a click on a button of a dialog counts, even if the dialog grows while the button is pressed', async () => {
  const { page, faults, close } = await openPage(browser, { viewport: { width: 1280, height: 1600 } });
  const dialog = page.getByRole('dialog');
  const itemsAsked = new Promise<Route>(
    (resolve) => void page.route('**/jobs/*/items?*', resolve, { times: 1 }),
  );
  await page.goto(pageUrl(running.url, 'local', 'tree', '/'));
  await chooseAction(page, 'Import…');
  await dialog.getByLabel('Into path').fill('/pressed');
  const buffer = Buffer.from(JSON.stringify({ a: 1, b: 2, c: 3, d: 4, e: 5, f: 6, g: 7 }));
  await dialog
    .getByLabel('File', { exact: true })
    .setInputFiles({ name: 'seven.json', mimeType: 'text/plain', buffer });
  await dialog.getByRole('button', { name: 'Review changes' }).click();
  await dialog.getByRole('button', { name: 'Details' }).click();
  await dialog.getByText('zkCli.sh needs its own').waitFor();
  await dialog.getByRole('button', { name: 'Import', exact: true }).hover();
  await page.mouse.down();
  await (await itemsAsked).continue();
  await dialog.getByRole('button', { name: '/pressed/g' }).waitFor();
  await page.mouse.up();
  await page.getByText('Imported with 8 changes').waitFor();
  expect(faults).toEqual([]);
  await close();
});

test('imports a folder and a CSV file, and reports a parse error with its file and line', async () => {
  const writer = new Writer(running.serverPort);
  const folder = path.join(await tempDir('folder'), 'conf');
  mkdirSync(path.join(folder, 'lang'), { recursive: true });
  writeFileSync(path.join(folder, 'solrconfig.xml'), '<config/>');
  writeFileSync(path.join(folder, 'lang', 'stopwords.txt'), 'the');
  writeFileSync(path.join(folder, '.DS_Store'), 'x');
  const { page, faults, close } = await openPage(browser, {}, [/400 \(Bad Request\)/]);
  const dialog = page.getByRole('dialog');
  const open = async (to: string) => {
    await page.goto(pageUrl(running.url, 'local', 'tree', '/'));
    await chooseAction(page, 'Import…');
    await dialog.getByLabel('Into path').fill(to);
  };
  const plan = () => dialog.getByRole('button', { name: 'Review changes' }).click();
  await open('/books');
  await dialog.locator('input[webkitdirectory]').setInputFiles(folder);
  await dialog
    .getByText(/2 files become znodes, such as \/books\/(solrconfig.xml|lang\/stopwords.txt)/)
    .waitFor();
  await dialog.getByRole('switch', { name: 'Also create a znode for the folder conf' }).click();
  await dialog.getByText(/such as \/books\/conf\//).waitFor();
  await plan();
  await dialog.getByText('/books/conf/.DS_Store').waitFor();
  await dialog.getByText('The file has no ACLs').waitFor();
  await dialog.getByRole('button', { name: 'Import', exact: true }).click();
  await page.getByText('Imported with 5 changes').waitFor();
  expect((await writer.data('/books/conf/lang/stopwords.txt')).text).toBe('the');

  const file = (name: string, text: string) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });
  await open('/');
  const csv =
    'path;value;bytes;version;modified;note;root /books/conf\r\n/books/conf/solrconfig.xml;<new/>;9;0;;;\r\n';
  await dialog.getByLabel('File', { exact: true }).setInputFiles(file('books.csv', csv));
  const to = dialog.getByLabel('Into path');
  await until('its own path is offered', async () => (await to.inputValue()) === '/books/conf' || undefined);
  await plan();
  await dialog.getByText('1 value to set').waitFor();

  await open('/settings');
  const field = dialog.getByLabel('File', { exact: true });
  await field.setInputFiles(file('settings.yml', 'a: 1\nb: [1\n'));
  await plan();
  await dialog.getByText(/settings\.yml has an error in line \d/).waitFor();
  await open('/settings');
  await field.setInputFiles(file('rules.yml', 'a: 1\nb: !vault x\n'));
  await plan();
  await dialog.getByText(/rules\.yml has an error in line 2: .*!vault/).waitFor();
  await dialog.getByRole('button', { name: 'Store file as one znode' }).click();
  await dialog.getByText('/settings/rules.yml').waitFor();
  await open('/settings');
  await field.setInputFiles(file('settings.yml', 'a: 1\nb: [1\n'));
  await dialog.getByRole('switch', { name: 'Store the file as it is, as one znode' }).click();
  await dialog.getByText('The file becomes the znode /settings/settings.yml').waitFor();
  await plan();
  await dialog.getByText('2 znodes to create').waitFor();
  expect(faults).toEqual([]);
  await close();
  await removeDir(path.dirname(folder));
});

test('a file that is not UTF-8 is imported in the encoding that the user chooses', async () => {
  const { page, faults, close } = await openPage(browser);
  const dialog = page.getByRole('dialog');
  const review = dialog.getByRole('button', { name: 'Review changes' });
  const file = (text: string) => ({
    name: 'app.properties',
    mimeType: 'text/plain',
    buffer: Buffer.from(text, 'latin1'),
  });
  const beijing = file('port=1\ncity=\xb1\xb1\xbe\xa9\n');
  await page.goto(pageUrl(running.url, 'local', 'tree', '/'));
  await chooseAction(page, 'Import…');
  await dialog.getByLabel('Into path').fill('/chosen');
  // These bytes are valid UTF-8 too.
  await dialog.getByLabel('File', { exact: true }).setInputFiles(file('channel=\xc6\xbd\xcc\xa8\n'));
  await dialog.getByText('Read as UTF-8:').waitFor();
  await dialog.getByRole('button', { name: 'Change encoding' }).click();
  await dialog.getByRole('button', { name: 'GBK channel=平台' }).click();
  await dialog.getByText('Read as GBK:').waitFor();

  await dialog.getByLabel('File', { exact: true }).setInputFiles(beijing);
  await dialog.getByText('The file is not UTF-8.').waitFor();
  expect(await review.isDisabled()).toBe(true);
  await dialog.getByRole('button', { name: 'GBK city=北京' }).press('Enter');
  await dialog.locator(':focus', { hasText: 'Change encoding' }).waitFor();
  await review.click();
  await dialog.getByText('The file was read as GBK.').waitFor();
  await dialog.getByText('北京').waitFor();
  await dialog.getByText('1 value is converted to UTF-8.').waitFor();
  await dialog.getByRole('button', { name: 'Import', exact: true }).click();
  await page.getByText('Imported with 3 changes').waitFor();
  expect((await new Writer(running.serverPort).data('/chosen/city')).text).toBe('北京');
  expect(faults).toEqual([]);
  await close();
});

// The bundler once dropped the decoders' tables, which only a built console shows.
test('the built console imports and exports text in a multi-byte encoding', async () => {
  const api = `${running.url}/api/clusters/local`;
  const send = async (method: string, route: string, body?: object) => {
    const headers = { 'content-type': 'application/json' };
    const reply = await fetch(`${api}/${route}`, { method, headers, body: JSON.stringify(body) });
    return (await reply.json()) as JobView;
  };
  const reaches = (id: string, state: JobView['state']) =>
    until(state, async () => (await send('GET', `jobs/${id}`)).state === state || undefined);
  await send('PUT', 'encodings', { path: '/legacy', encoding: 'gbk' });
  const file = Buffer.from('city=北京').toString('base64');
  const { id } = await send('POST', 'jobs', { kind: 'import', path: '/legacy', file, overwrite: true });
  await reaches(id, 'planned');
  await send('POST', `jobs/${id}`, {});
  await reaches(id, 'done');
  const exported = async (format: string) =>
    (await fetch(`${api}/export?path=/legacy&format=${format}`)).text();
  expect(await exported('jsonl')).toContain(Buffer.from('b1b1bea9', 'hex').toString('base64'));
  expect(await exported('properties')).toContain('city=北京');
});
